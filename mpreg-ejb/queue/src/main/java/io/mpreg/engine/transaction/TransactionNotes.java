package io.mpreg.engine.transaction;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.transaction.Acknowledgement;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.queue.spi.StoredNote;
import io.mpreg.engine.queue.spi.client.HoldPart;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The formats of the notes that transactions keep in the journal of the queues. The first byte is
 * the kind of note; a changed format gets a new kind, other than {@link StoredNote#LOG}.
 */
final class TransactionNotes {
    private static final byte PREPARED = 1;
    private static final byte DELIVERED = 4;
    private static final byte HEAD = 16;
    private static final byte DELIVERIES = 17;

    /** The size at which a note of deliveries ends, so that the smallest journal takes it. */
    private static final int DELIVERY_BYTES = 4 << 10;

    private static final int ID_BYTES = 2 * Long.BYTES;

    private TransactionNotes() {}

    /**
     * One prepared operation.
     *
     * @param since the time of the first preparation in milliseconds since 1970
     * @param queues the queues that were chosen for it
     */
    record Prepared(
            Ulid transaction,
            Caller sender,
            long since,
            DeferredOperation operation,
            List<String> queues) {}

    /** The steps of a transaction. The note of one has its kind and the transaction's id. */
    enum Step {
        /** The decision to commit, without the messages. */
        COMMITTED(2),
        /** The decision to commit, stored together with the messages. */
        QUEUED(3),
        /** As QUEUED, for an atomic commit. The owner's name follows the id. */
        EXECUTED(18),
        /** The branch is prepared: its deliveries are held. */
        READY(19),
        ROLLED_BACK(20),
        HEURISTIC_COMMIT(21),
        HEURISTIC_ROLLBACK(22),
        FORGOTTEN(23),
        /** The registry may have a deposit, whose decision counts. */
        DEPOSITED(24),
        /** Another node has prepared it. */
        ADOPTED(25);

        private final byte kind;

        Step(int kind) {
            this.kind = (byte) kind;
        }

        private static Step of(byte kind) {
            for (Step step : values()) {
                if (step.kind == kind) {
                    return step;
                }
            }
            throw MpregException.of(
                    ErrorCode.STORAGE_CORRUPT,
                    "a transaction record is of kind "
                            + kind
                            + ", which this node does not know; start the version of MPREG that wrote it");
        }
    }

    /** Receives decoded notes. */
    interface Visitor {
        void prepared(long ref, Prepared note, int size);

        void head(long ref, TransactionHead head, int size);

        void deliveries(long ref, Ulid transaction, HoldPart some, int size);

        /**
         * Receives a step.
         *
         * @param owner empty unless the step is EXECUTED
         */
        void step(long ref, Ulid transaction, Step step, String owner);

        void delivered(long ref, String source, List<Ulid> ids);
    }

    static byte[] prepared(Prepared note) {
        Map<String, @Nullable Object> fields = Caller.FORM.json(note.sender);
        fields.put("since", note.since);
        fields.put("queues", note.queues);
        byte[] head = Json.write(fields);
        byte[] operation = note.operation.toBytes();
        ByteBuffer out =
                ByteBuffer.allocate(1 + ID_BYTES + Integer.BYTES + head.length + operation.length)
                        .put(PREPARED);
        return put(out, note.transaction).putInt(head.length).put(head).put(operation).array();
    }

    /**
     * Returns the notes that precede the operations of a branch or an atomic commit.
     *
     * @param ready true to add the step READY
     */
    static List<byte[]> head(TransactionHead head, List<HoldPart> parts, boolean ready) {
        List<byte[]> notes = new ArrayList<>();
        notes.add(note(HEAD, head.id(), TransactionHead.FORM.toBytes(head)));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (HoldPart part : parts) {
            for (Iterator<Acknowledgement> all = part.acknowledgements().iterator();
                    all.hasNext(); ) {
                out.reset();
                write(out, part.queue());
                write(out, part.store());
                while (all.hasNext() && out.size() < DELIVERY_BYTES) {
                    Acknowledgement one = all.next();
                    write(out, one.delivery());
                    out.writeBytes(put(ByteBuffer.allocate(ID_BYTES), one.messageId()).array());
                }
                notes.add(note(DELIVERIES, head.id(), out.toByteArray()));
            }
        }
        if (ready) {
            notes.add(step(head.id(), Step.READY));
        }
        return notes;
    }

    private static void write(ByteArrayOutputStream out, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        out.writeBytes(ByteBuffer.allocate(Short.BYTES).putShort((short) bytes.length).array());
        out.writeBytes(bytes);
    }

    private static HoldPart readDeliveries(ByteBuffer in) {
        String queue = text(in, in.getShort());
        String store = text(in, in.getShort());
        List<Acknowledgement> some = new ArrayList<>();
        while (in.hasRemaining()) {
            some.add(new Acknowledgement(queue, text(in, in.getShort()), id(in)));
        }
        return new HoldPart(queue, store, some);
    }

    static byte[] step(Ulid transaction, Step step) {
        return note(step.kind, transaction, new byte[0]);
    }

    static byte[] executed(Ulid transaction, String owner) {
        return note(Step.EXECUTED.kind, transaction, owner.getBytes(StandardCharsets.UTF_8));
    }

    private static byte[] note(byte kind, Ulid transaction, byte[] rest) {
        return put(ByteBuffer.allocate(1 + ID_BYTES + rest.length).put(kind), transaction)
                .put(rest)
                .array();
    }

    static byte[] delivered(String source, List<Ulid> ids) {
        byte[] name = source.getBytes(StandardCharsets.UTF_8);
        ByteBuffer out =
                ByteBuffer.allocate(1 + Integer.BYTES + name.length + ID_BYTES * ids.size())
                        .put(DELIVERED)
                        .putInt(name.length)
                        .put(name);
        ids.forEach(id -> put(out, id));
        return out.array();
    }

    static void read(StoredNote note, Visitor visitor) {
        ByteBuffer in = note.content();
        byte kind = in.get();
        switch (kind) {
            case PREPARED -> visitor.prepared(note.ref(), readPrepared(in), in.limit());
            case HEAD ->
                    visitor.head(note.ref(), readHead(in.position(in.position() - 1)), in.limit());
            case DELIVERIES ->
                    visitor.deliveries(note.ref(), id(in), readDeliveries(in), in.limit());
            case DELIVERED -> {
                String source = text(in, in.getInt());
                List<Ulid> ids = new ArrayList<>();
                while (in.hasRemaining()) {
                    ids.add(id(in));
                }
                visitor.delivered(note.ref(), source, ids);
            }
            default -> {
                Step step = Step.of(kind);
                visitor.step(note.ref(), id(in), step, text(in, in.remaining()));
            }
        }
    }

    /** Returns the operations among some notes. */
    static Stream<Prepared> operations(List<byte[]> notes) {
        return notes.stream()
                .filter(note -> note[0] == PREPARED)
                .map(note -> readPrepared(ByteBuffer.wrap(note).position(1)));
    }

    /** Reads the note of a head from its start. */
    static TransactionHead readHead(ByteBuffer in) {
        in.position(in.position() + 1 + ID_BYTES);
        return TransactionHead.FORM.fromBytes(bytes(in, in.remaining()));
    }

    private static Prepared readPrepared(ByteBuffer in) {
        Ulid transaction = id(in);
        Fields head = Fields.of(Json.parse(bytes(in, in.getInt())));

        return new Prepared(
                transaction,
                Caller.FORM.read(head),
                head.whole("since"),
                DeferredOperation.fromBytes(bytes(in, in.remaining())),
                head.texts("queues"));
    }

    private static ByteBuffer put(ByteBuffer out, Ulid id) {
        return out.putLong(id.high()).putLong(id.low());
    }

    private static Ulid id(ByteBuffer in) {
        return new Ulid(in.getLong(), in.getLong());
    }

    private static String text(ByteBuffer in, int length) {
        return new String(bytes(in, length), StandardCharsets.UTF_8);
    }

    private static byte[] bytes(ByteBuffer in, int length) {
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }
}
