package io.mpreg.engine.transaction;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.queue.spi.StoredNote;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The formats of the notes that transactions keep in the journal of the queues. The first byte is
 * the kind of note; a changed format gets a new kind, other than {@link StoredNote#LOG}.
 */
final class TransactionNotes {
    private static final byte PREPARED = 1;
    private static final byte COMMITTED = 2;
    private static final byte QUEUED = 3;
    private static final byte DELIVERED = 4;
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

    /** Receives decoded notes. */
    interface Visitor {
        void prepared(long ref, Prepared note, int size);

        /**
         * Receives the decision to commit, which with {@code queued} was stored together with the
         * messages.
         */
        void committed(long ref, Ulid transaction, boolean queued);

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

    static byte[] committed(Ulid transaction, boolean queued) {
        return put(ByteBuffer.allocate(1 + ID_BYTES).put(queued ? QUEUED : COMMITTED), transaction)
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
            case COMMITTED, QUEUED -> visitor.committed(note.ref(), id(in), kind == QUEUED);
            case DELIVERED -> {
                String source = new String(bytes(in, in.getInt()), StandardCharsets.UTF_8);
                List<Ulid> ids = new ArrayList<>();
                while (in.hasRemaining()) {
                    ids.add(id(in));
                }
                visitor.delivered(note.ref(), source, ids);
            }
            default ->
                    throw MpregException.of(
                            ErrorCode.STORAGE_CORRUPT,
                            "a transaction record is of kind "
                                    + kind
                                    + ", which this node does not know; start the version of MPREG that wrote it");
        }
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

    private static byte[] bytes(ByteBuffer in, int length) {
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }
}
