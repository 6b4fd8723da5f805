package io.mpreg.engine.cache.cluster.protocol;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.engine.time.VectorClock;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;

/**
 * Binary encoding of peer messages. Values are copied byte for byte. Deadlines are sent as
 * remaining time, because the monotonic clocks of two nodes cannot be compared.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class PeerMessageCodec {

    /** The media type of these payloads. */
    public static final String TYPE = "application/vnd.mpreg.cache";

    private enum Form {
        INVALIDATE,
        SWEEP,
        MISSED,
        WRITE,
        DIGEST,
        ASK,
        STATE,
        CHECK,
        CHECKED,
        DEFINITIONS
    }

    private PeerMessageCodec() {}

    /**
     * Encodes a message.
     *
     * @param now the monotonic clock in nanoseconds
     */
    public static Payload write(PeerMessage message, long now) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(256);
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            if (message instanceof PeerMessage.Invalidate invalidate) {
                begin(out, Form.INVALIDATE, invalidate.region());
                out.writeLong(invalidate.previous());
                out.writeLong(invalidate.sequence());
                out.writeUTF(invalidate.by());
                out.writeUTF(invalidate.value());
                out.writeLong(invalidate.issued());
            } else if (message instanceof PeerMessage.Sweep sweep) {
                begin(out, Form.SWEEP, sweep.region());
                out.writeLong(sweep.sequence());
                out.writeUTF(sweep.by());
                out.writeUTF(sweep.value());
                out.writeLong(sweep.issued());
            } else if (message instanceof PeerMessage.Missed missed) {
                begin(out, Form.MISSED, missed.region());
                out.writeLong(missed.held());
            } else if (message instanceof PeerMessage.Write write) {
                begin(out, Form.WRITE, write.region());
                WriteRecordCodec.write(out, write.record(), now);
                WriteRecordCodec.write(out, write.known());
            } else if (message instanceof PeerMessage.Digest digest) {
                out.writeByte(Form.DIGEST.ordinal());
                out.writeInt(digest.sent().size());
                for (Map.Entry<String, Long> region : digest.sent().entrySet()) {
                    out.writeUTF(region.getKey());
                    out.writeLong(region.getValue());
                }
                out.writeInt(digest.held().size());
                for (Map.Entry<String, VectorClock> region : digest.held().entrySet()) {
                    out.writeUTF(region.getKey());
                    WriteRecordCodec.write(out, region.getValue());
                }
                out.writeInt(digest.fingerprints().size());
                for (Map.Entry<String, Long> region : digest.fingerprints().entrySet()) {
                    out.writeUTF(region.getKey());
                    out.writeLong(region.getValue());
                }
                out.writeLong(digest.definitions());
            } else if (message instanceof PeerMessage.Ask ask) {
                begin(out, Form.ASK, ask.region());
                out.writeLong(ask.round());
                WriteRecordCodec.write(out, ask.held());
                CheckCodec.write(out, ask.fingerprints());
            } else if (message instanceof PeerMessage.State state) {
                begin(out, Form.STATE, state.region());
                write(out, state, now);
            } else if (message instanceof PeerMessage.Check check) {
                begin(out, Form.CHECK, check.region());
                CheckCodec.write(out, check);
            } else if (message instanceof PeerMessage.Checked checked) {
                begin(out, Form.CHECKED, checked.region());
                CheckCodec.write(out, checked);
            } else if (message instanceof PeerMessage.Definitions definitions) {
                begin(out, Form.DEFINITIONS, "");
                DefinitionCodec.write(out, definitions.present());
                DefinitionCodec.write(out, definitions.removed());
                out.writeBoolean(definitions.asks());
            }
        } catch (IOException e) {
            throw new UncheckedIOException("writing to a byte array failed", e);
        }
        return new Payload(TYPE, bytes.toByteArray());
    }

    /**
     * Decodes a message.
     *
     * @throws MpregException {@link ErrorCode#PROTOCOL} if the payload is malformed
     */
    public static PeerMessage read(Payload payload, long now) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(payload.bytes()))) {
            Form form = WriteRecordCodec.constant(in, Form.values());
            if (form == Form.DIGEST) {
                return digest(in);
            }
            String region = in.readUTF();
            return switch (form) {
                case INVALIDATE ->
                        new PeerMessage.Invalidate(
                                region,
                                in.readLong(),
                                in.readLong(),
                                in.readUTF(),
                                in.readUTF(),
                                in.readLong());
                case SWEEP ->
                        new PeerMessage.Sweep(
                                region, in.readLong(), in.readUTF(), in.readUTF(), in.readLong());
                case MISSED -> new PeerMessage.Missed(region, in.readLong());
                case WRITE ->
                        new PeerMessage.Write(
                                region,
                                WriteRecordCodec.record(in, now),
                                WriteRecordCodec.clock(in));
                case ASK ->
                        new PeerMessage.Ask(
                                region,
                                in.readLong(),
                                WriteRecordCodec.clock(in),
                                CheckCodec.fingerprints(in));
                case STATE -> state(in, region, now);
                case CHECK -> CheckCodec.check(in, region);
                case CHECKED -> CheckCodec.checked(in, region);
                case DEFINITIONS ->
                        new PeerMessage.Definitions(
                                DefinitionCodec.read(in),
                                DefinitionCodec.read(in),
                                in.readBoolean());
                case DIGEST -> throw new IOException("a digest has no region");
            };
        } catch (IOException | IllegalArgumentException e) {
            throw MpregException.of(
                    ErrorCode.PROTOCOL,
                    "a coordination message of "
                            + payload.size()
                            + " bytes cannot be read: "
                            + e.getMessage(),
                    Map.of(),
                    e);
        }
    }

    private static void begin(DataOutputStream out, Form form, String region) throws IOException {
        out.writeByte(form.ordinal());
        out.writeUTF(region);
    }

    private static void write(DataOutputStream out, PeerMessage.State state, long now)
            throws IOException {
        out.writeLong(state.round());
        WriteRecordCodec.write(out, state.held());
        WriteRecordCodec.write(out, state.left());
        out.writeLong(state.complete());
        out.writeInt(state.part());
        out.writeInt(state.parts());
        WriteRecordCodec.write(out, state.records(), now);
    }

    private static PeerMessage.State state(DataInputStream in, String region, long now)
            throws IOException {
        long round = in.readLong();
        VectorClock held = WriteRecordCodec.clock(in);
        VectorClock left = WriteRecordCodec.clock(in);
        long complete = in.readLong();
        int part = in.readInt();
        int parts = in.readInt();
        return new PeerMessage.State(
                region,
                round,
                held,
                left,
                complete,
                part,
                parts,
                WriteRecordCodec.records(in, now));
    }

    private static PeerMessage.Digest digest(DataInputStream in) throws IOException {
        Map<String, Long> sent = new HashMap<>();
        for (int i = in.readInt(); i > 0; i--) {
            sent.put(in.readUTF(), in.readLong());
        }
        Map<String, VectorClock> held = new HashMap<>();
        for (int i = in.readInt(); i > 0; i--) {
            held.put(in.readUTF(), WriteRecordCodec.clock(in));
        }
        Map<String, Long> fingerprints = new HashMap<>();
        for (int i = in.readInt(); i > 0; i--) {
            fingerprints.put(in.readUTF(), in.readLong());
        }
        return new PeerMessage.Digest(sent, held, fingerprints, in.readLong());
    }
}
