package io.mpreg.engine.cache.cluster.protocol;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.wire.Fields;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.json.Json;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;

/**
 * The encoding of peer messages. Writes and invalidations have binary fields, and the rare messages
 * travel as forms.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class PeerMessageCodec {

    /** The media type of these payloads. */
    public static final String TYPE = "application/vnd.mpreg.cache";

    private static final int INVALIDATE = 0;
    private static final int SWEEP = 1;
    private static final int WRITE = 2;
    private static final int STATE = 3;
    private static final int TOUCHES = 4;
    private static final int FIRST_RARE = 16;
    private static final List<PeerMessage.Purpose> PURPOSES = List.of(PeerMessage.Purpose.values());

    /** The settings of a defined region, in which no choice is left open. */
    private static final Form<RegionSpec> SPEC =
            Form.exact(RegionSpec.class)
                    .constant("chosen", EnumSet.allOf(RegionSpec.Choice.class))
                    .build();

    /** The rare messages, in the order of their numbers in the protocol. */
    private static final List<Rare<?>> RARE =
            List.of(
                    Rare.of(PeerMessage.Missed.class),
                    Rare.of(PeerMessage.Digest.class),
                    Rare.of(PeerMessage.Ask.class),
                    Rare.of(PeerMessage.Check.class),
                    Rare.of(PeerMessage.Checked.class),
                    Rare.of(PeerMessage.Definitions.class));

    private record Rare<T extends Record & PeerMessage>(Class<T> type, Form<T> form) {
        static <T extends Record & PeerMessage> Rare<T> of(Class<T> type) {
            return new Rare<>(type, Form.exact(type).with(RegionSpec.class, SPEC).build());
        }

        byte[] write(PeerMessage message) {
            return form.toBytes(type.cast(message));
        }
    }

    private PeerMessageCodec() {}

    /**
     * Encodes a message.
     *
     * @param now the monotonic clock in nanoseconds
     */
    public static Payload write(PeerMessage message, long now) {
        BinaryWriter out = new BinaryWriter();
        switch (message) {
            case PeerMessage.Invalidate one -> {
                out.begin(INVALIDATE)
                        .text(one.region())
                        .number(one.previous())
                        .number(one.sequence());
                WriteRecordCodec.writeKey(out.text(one.by()), one.value()).fixed(one.issued());
            }
            case PeerMessage.Sweep one -> {
                out.begin(SWEEP).text(one.region()).number(one.sequence());
                WriteRecordCodec.writeKey(out.text(one.by()), one.value()).fixed(one.issued());
            }
            case PeerMessage.Write one -> {
                WriteRecordCodec.write(out.begin(WRITE).text(one.region()), one.record(), now);
                WriteRecordCodec.write(out, one.known());
                if (one.purpose() != PeerMessage.Purpose.CHANGE) {
                    out.octet(one.purpose().ordinal());
                }
            }
            case PeerMessage.Touches one ->
                    out.begin(TOUCHES)
                            .text(one.region())
                            .list(one.touches(), (touch, to) -> touch.write(to, now));
            case PeerMessage.State one -> {
                out.begin(STATE).text(one.region()).fixed(one.round());
                WriteRecordCodec.write(out, one.held());
                WriteRecordCodec.write(out, one.left());
                out.fixed(one.complete()).number(one.part()).number(one.parts());
                WriteRecordCodec.write(out, one.records(), now);
            }
            default -> {
                int index = 0;
                while (!RARE.get(index).type().isInstance(message)) {
                    index++;
                }
                out.begin(FIRST_RARE + index).sized(RARE.get(index).write(message));
            }
        }
        return new Payload(TYPE, out.end().toBytes());
    }

    /**
     * Decodes a message.
     *
     * @throws MpregException {@link ErrorCode#PROTOCOL} if the payload is malformed
     */
    public static PeerMessage read(Payload payload, long now) {
        try {
            BinaryReader in = new BinaryReader(payload.bytes(), 0, payload.size(), null);
            return read(in.next(), in, now);
        } catch (RuntimeException e) {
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

    private static PeerMessage read(int type, BinaryReader in, long now) {
        return switch (type) {
            case INVALIDATE ->
                    new PeerMessage.Invalidate(
                            in.text(),
                            in.number(),
                            in.number(),
                            in.text(),
                            WriteRecordCodec.key(in),
                            in.fixed());
            case SWEEP ->
                    new PeerMessage.Sweep(
                            in.text(),
                            in.number(),
                            in.text(),
                            WriteRecordCodec.key(in),
                            in.fixed());
            case WRITE ->
                    new PeerMessage.Write(
                            in.text(),
                            WriteRecordCodec.record(in, now),
                            WriteRecordCodec.clock(in),
                            purpose(in));
            case TOUCHES ->
                    new PeerMessage.Touches(in.text(), in.list(from -> Touch.read(from, now)));
            case STATE ->
                    new PeerMessage.State(
                            in.text(),
                            in.fixed(),
                            WriteRecordCodec.clock(in),
                            WriteRecordCodec.clock(in),
                            in.fixed(),
                            (int) in.number(),
                            (int) in.number(),
                            WriteRecordCodec.records(in, now));
            default -> RARE.get(type - FIRST_RARE).form().read(Fields.of(Json.parse(in.sized())));
        };
    }

    /** Reads a field that earlier releases do not write, and to which later ones may add values. */
    private static PeerMessage.Purpose purpose(BinaryReader in) {
        int number = in.hasMoreFields() ? in.octet() : 0;
        return PURPOSES.get(number < PURPOSES.size() ? number : 0);
    }
}
