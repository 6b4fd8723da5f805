package io.mpreg.engine.session.core;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.stream.StreamPage;
import io.mpreg.api.transaction.TransactionClient;
import io.mpreg.engine.transport.Outgoing;
import io.mpreg.engine.transport.ReadyFrame;
import io.mpreg.engine.transport.SizeEstimate;
import io.mpreg.wire.bin.BinaryWriter;
import io.mpreg.wire.bin.CallCodec;
import io.mpreg.wire.bin.Feature;
import io.mpreg.wire.bin.PageCodec;
import io.mpreg.wire.form.Operation;
import io.mpreg.wire.json.JsonWriter;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReferenceFieldUpdater;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The reply to one request, from the request's arrival until the reply is written.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads; the first reply counts.
 */
public final class PendingReply implements Outgoing {

    private static final int ENVELOPE = 40;
    private static final AtomicReferenceFieldUpdater<PendingReply, Object> REPLY =
            AtomicReferenceFieldUpdater.newUpdater(PendingReply.class, Object.class, "reply");

    private final SessionCore session;
    private final String id;
    private final String op;
    private final long started;
    private boolean affectsBreaker = true;
    private boolean announces;
    private int size;
    private volatile @Nullable Object reply;
    private volatile @Nullable Runnable onAbandon;

    /** Creates the reply to a request that arrived at {@code started}, in monotonic nanoseconds. */
    public PendingReply(SessionCore session, String id, String op, long started) {
        this.session = session;
        this.id = id;
        this.op = op;
        this.started = started;
    }

    /** Creates the reply to a compact request, whose id is a number. */
    public static PendingReply compact(SessionCore session, long number, String op, long started) {
        return new PendingReply(session, Long.toString(number, Character.MAX_RADIX), op, started);
    }

    public String id() {
        return id;
    }

    void excludeFromBreaker() {
        affectsBreaker = false;
    }

    public SessionCore session() {
        return session;
    }

    /** Marks the reply as the start of a receiver, whose pushes must follow it. */
    public void announcesReceiver() {
        announces = true;
    }

    @Override
    public boolean precedesPushes() {
        return announces;
    }

    String op() {
        return op;
    }

    long started() {
        return started;
    }

    /**
     * Returns the fields of a reply, with {@code provisional: true} if its definition is
     * provisional.
     */
    public static @Nullable Object[] marked(boolean provisional, @Nullable Object... fields) {
        if (!provisional) {
            return fields;
        }
        @Nullable Object[] more = Arrays.copyOf(fields, fields.length + 2);
        more[fields.length] = "provisional";
        more[fields.length + 1] = true;
        return more;
    }

    /** Replies with success. The fields alternate between names and values. */
    public void ok(@Nullable Object... fields) {
        if (REPLY.compareAndSet(this, null, fields)) {
            long sum = (long) ENVELOPE + id.length();
            for (Object field : fields) {
                sum += SizeEstimate.of(field);
            }
            size = SizeEstimate.bounded(sum);
            session.answered(this, null, affectsBreaker);
        }
    }

    /** Replies with success to an operation that has forms. */
    public <R> void okWith(Operation<?, R> operation, R value) {
        ok(fields(operation, value, false));
    }

    /** Returns the fields of the reply to an operation that has forms, as {@link #marked} does. */
    public static <R> @Nullable Object[] fields(
            Operation<?, R> operation, R value, boolean provisional) {
        return marked(provisional, WireValues.fields(operation.reply().json(value)));
    }

    /**
     * Replies to a compact call.
     *
     * @param number the request id
     * @param result a result with exactly one command
     */
    public void callResult(long number, RpcResult result) {
        CallResult called =
                new CallResult(number, result, result.outcomes().values().iterator().next());
        if (REPLY.compareAndSet(this, null, called)) {
            size = called.size();
            session.answered(this, null, affectsBreaker);
        }
    }

    /** Replies with a page in its binary form, which the session's client must be able to read. */
    public void page(StreamPage page) {
        if (REPLY.compareAndSet(this, null, page)) {
            size = SizeEstimate.bounded(PageCodec.size(id, page));
            session.answered(this, null, affectsBreaker);
        }
    }

    /** Sends a binary message ahead of the reply; returns false if there is no room for it. */
    public boolean offerAhead(byte[] frame) {
        return session.replies().offerAhead(new ReadyFrame(frame));
    }

    /** Replies with a binary message that has the id of the request. */
    public void ready(byte[] frame) {
        ReadyFrame message = new ReadyFrame(frame);
        if (REPLY.compareAndSet(this, null, message)) {
            size = message.size();
            session.answered(this, null, affectsBreaker);
        }
    }

    /** Replies with an error. */
    public void fail(Throwable failure) {
        MpregException known = session.host().clientError(failure, op);
        if (REPLY.compareAndSet(this, null, known)) {
            size = size(known);
            session.answered(this, known.code(), affectsBreaker && !isPartialAbsence(known));
        }
    }

    /* That one queue, transaction or other node is out of reach is no failure of this node. */
    private static boolean isPartialAbsence(MpregException failure) {
        return failure.code() == ErrorCode.UNAVAILABLE
                && Stream.of("uncertain", "queue", "transaction", TransactionClient.ROLLED_BACK)
                        .anyMatch(failure.details()::containsKey);
    }

    /** Refuses the request without counting it towards the connection's health. */
    void refuse(MpregException refusal) {
        if (REPLY.compareAndSet(this, null, refusal)) {
            size = size(refusal);
            session.requests().refused(op, refusal.code());
            session.refused(this);
        }
    }

    /** Replaces the reply with an error. The reply must not be in the outbox yet. */
    void replace(MpregException with) {
        reply = with;
        size = size(with);
    }

    private int size(MpregException failure) {
        return ENVELOPE
                + id.length()
                + String.valueOf(failure.getMessage()).length()
                + SizeEstimate.of(failure.details());
    }

    /** Replies when the stage ends. */
    public <T> void okWhenDone(CompletionStage<T> stage, Function<T, @Nullable Object[]> fields) {
        stage.whenComplete(
                (value, failure) -> {
                    if (failure != null) {
                        fail(failure);
                        return;
                    }
                    try {
                        ok(fields.apply(value));
                    } catch (RuntimeException e) {
                        fail(e);
                    }
                });
    }

    /** Sets the action to run if the session ends before the reply. */
    public void onAbandon(Runnable action) {
        onAbandon = action;
    }

    /** Gives the request up, unless it has been answered. */
    void abandon() {
        Runnable action = onAbandon;
        if (REPLY.compareAndSet(this, null, this) && action != null) {
            action.run();
        }
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public void write(JsonWriter out) {
        int from = out.size();
        try {
            writeReply(out);
            int written = out.size() - from;
            if (written > session.host().settings().maxReply()) {
                out.truncate(from);
                writeError(out, id, session.replies().tooLong(op, written), op);
            }
        } catch (RuntimeException | OutOfMemoryError | StackOverflowError e) {
            out.truncate(from);
            writeError(out, id, session.host().clientError(e, op), op);
        }
    }

    @Override
    public void write(BinaryWriter out) {
        if (reply instanceof CallResult called) {
            CallCodec.result(
                    out,
                    called.number(),
                    called.result(),
                    called.outcome(),
                    called.outcome().error().isPresent() && session.supports(Feature.WORKFLOWS));
        } else if (reply instanceof StreamPage page) {
            PageCodec.page(out, id, page);
        } else if (reply instanceof ReadyFrame ready) {
            ready.write(out);
        } else {
            out.json(this::write);
        }
    }

    @Override
    public byte @Nullable [] frame() {
        return reply instanceof ReadyFrame ready ? ready.frame() : null;
    }

    /** The result of a compact call. */
    private record CallResult(long number, RpcResult result, CommandOutcome outcome) {

        private static final int SIZE = 80;

        int size() {
            return SIZE
                    + (outcome.value().isPresent() ? SizeEstimate.of(outcome.value().get()) : 0)
                    + (outcome.error().isPresent() ? outcome.error().get().message().length() : 0);
        }
    }

    private void writeReply(JsonWriter out) {
        Object what = reply;
        if (what instanceof MpregException failure) {
            writeError(out, id, failure, op);
            return;
        }
        Object[] fields = (Object[]) what;
        out.begin().field("op", "ok").field("id", id);
        for (int i = 0; fields != null && i < fields.length; i += 2) {
            out.field((String) fields[i], WireValues.value(fields[i + 1]));
        }
        out.end();
    }

    /** Writes an error, with the request id if there is one. */
    static void writeError(JsonWriter out, @Nullable String id, MpregException failure, String op) {
        out.begin().field("op", "error");
        if (id != null) {
            out.field("id", id);
        }
        out.field("code", failure.code().id())
                .field("message", failure.getMessage())
                .field("details", details(failure, op))
                .end();
    }

    /** Returns the details of an error as a client gets them. */
    public static Map<String, Object> details(MpregException failure, String op) {
        Map<String, Object> details = new LinkedHashMap<>(failure.details());
        if (failure.code() == ErrorCode.BAD_REQUEST) {
            details.putIfAbsent("field", "request");
            details.putIfAbsent("reason", String.valueOf(failure.getMessage()));
        }
        if (!op.isEmpty()) {
            details.put("op", op);
        }
        return details;
    }
}
