package io.mpreg.engine.admin.resource;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.RedriveSpec;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.admin.inquiry.AuditLog;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.admin.spi.RestResponse;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.queue.spi.DeadLetterCause;
import io.mpreg.engine.queue.spi.client.MessageJob;
import io.mpreg.engine.queue.spi.client.MessageState;
import io.mpreg.wire.Fields;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A redrive, move or removal of dead letters, or a move of waiting messages, with its progress.
 * Thread-safe.
 */
final class MessageTask {
    private static final Logger LOG = System.getLogger(MessageTask.class.getName());

    private final Caller caller;
    private final String id;
    private final String action;
    private final String queue;
    private final MessageState from;
    private final Row subject;
    private final MessageJob job;
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private volatile boolean cancelled;
    private volatile @Nullable MpregException crash;

    /** Selects the messages in a state, which checks the caller's permissions. */
    MessageTask(Inquiry in, String action, MessageState from, String id, Instant now) {
        caller = in.caller();
        this.id = id;
        this.action = action;
        this.from = from;
        queue = in.text("queue");
        subject =
                new Row()
                        .with("task", id)
                        .with("node", in.nodeId())
                        .with("action", action)
                        .withFrom(in.given().fields(), "queue", "target")
                        .with("from", from == MessageState.DEAD ? null : from.word())
                        .with("user", caller.principal())
                        .with("startedAt", now);
        Object given = in.given().fields().get("filter");
        Row filter = given instanceof String part ? new Row().with("reason", part) : Row.of(given);
        RedriveSpec spec = spec(in.given(), Fields.of(filter));
        // Null members are left out of the row, and no headers are no condition.
        boolean narrowsNothing =
                given instanceof Map<?, ?> sent
                        && !sent.isEmpty()
                        && filter.values().stream().allMatch(Map.of()::equals);
        if (narrowsNothing || spec.reason().filter(String::isBlank).isPresent()) {
            throw MpregRequestException.field(
                    "filter",
                    "it is empty; leave it out to "
                            + action
                            + (from == MessageState.DEAD ? " all dead letters" : " all messages"));
        }
        // An empty list of ids selects nothing, while an absent one selects all.
        boolean none = filter.containsKey("messageIds") && spec.messageIds().isEmpty();
        Optional<String> cause = Fields.of(filter).optionalText("cause");
        if (from != MessageState.DEAD) {
            if (cause.isPresent() || spec.reason().isPresent()) {
                throw MpregRequestException.field("filter", "only dead letters have a cause");
            }
            job = in.queues().messages().move(queue, from, spec, none);
            return;
        }
        Predicate<DeadLetterCause> causes =
                one ->
                        !none
                                && cause.map(whole -> Causes.fits(Causes.of(one), whole::equals))
                                        .orElse(true)
                                && spec.reason().map(part -> hasReason(one, part)).orElse(true);
        RedriveSpec others =
                new RedriveSpec(
                        spec.messageIds(),
                        spec.to(),
                        Optional.empty(),
                        spec.topic(),
                        spec.headers(),
                        spec.ratePerSecond());
        job =
                action.equals("discard")
                        ? in.queues().discard(queue, others, causes)
                        : in.queues().redrive(queue, others, causes);
    }

    /* A pattern from the list of causes is taken too. */
    private static boolean hasReason(DeadLetterCause one, String part) {
        return one.reason().contains(part)
                || one.lastError().contains(part)
                || Causes.pattern(Causes.of(one)).equals(part);
    }

    private static RedriveSpec spec(Fields given, Fields filter) {
        if (!filter.texts("messageIds").stream().allMatch(Ulid::isValid)) {
            throw MpregRequestException.field("filter.messageIds", "each must be a ULID");
        }
        boolean paced = given.has("perSecond");
        if (paced && given.number("perSecond") <= 0) {
            throw MpregRequestException.field(
                    "perSecond", "it must be more than 0; leave it out for no limit");
        }
        return new RedriveSpec(
                filter.texts("messageIds").stream().map(Ulid::parse).toList(),
                given.optionalText("target"),
                filter.optionalText("reason"),
                filter.optionalText("topic"),
                filter.object("headers").texts(),
                paced ? OptionalDouble.of(given.number("perSecond")) : OptionalDouble.empty());
    }

    /** Starts the work; the result completes at its end, and never fails. */
    CompletableFuture<Boolean> start(Executor workers) {
        var unused =
                CompletableFuture.completedFuture(job)
                        .thenComposeAsync(MessageJob::begin, workers)
                        .thenRunAsync(job::awaitReplicas, workers)
                        .whenComplete((none, failure) -> end(failure));
        return ended.copy();
    }

    private void end(@Nullable Throwable failure) {
        if (failure != null && Futures.unwrap(failure) instanceof MpregException known) {
            crash = known;
        } else if (failure != null) {
            LOG.log(Level.ERROR, "MPREG-1500: task " + id + " failed", LogText.of(failure));
            crash = MpregException.of(ErrorCode.INTERNAL, "the task failed; see the node's log");
        }
        AuditLog.write(
                caller,
                action,
                new Row().withFrom(subject, "task", "queue", "target"),
                "ended after "
                        + job.done()
                        + " of "
                        + job.total()
                        + (from == MessageState.DEAD ? " dead letters" : " messages"));
        ended.complete(true);
    }

    Optional<MpregException> failure() {
        return Optional.ofNullable(crash).or(job::failure);
    }

    int done() {
        return job.done();
    }

    boolean isRunning() {
        return !cancelled && !ended.isDone();
    }

    boolean isVisibleTo(Permissions reader) {
        return reader.seesQueue(queue) && (reader.oversees() || reader.owns(caller.owner()));
    }

    void cancel(Permissions by) {
        by.authorizeOwned(Action.ADMINISTER, queue, caller.owner(), by.usesQueue(queue));
        if (isRunning()) {
            cancelled = true;
            job.cancel();
        }
    }

    Row row() {
        Row row = new Row();
        row.putAll(subject);
        return row.with("state", state())
                .with("total", job.total())
                .with("done", job.done())
                .with("error", failure().map(RestResponse::describe));
    }

    private String state() {
        if (isRunning()) {
            return "RUNNING";
        }
        if (cancelled) {
            return "CANCELLED";
        }
        return failure().isPresent() ? "FAILED" : "DONE";
    }
}
