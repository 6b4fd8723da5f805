package io.mpreg.engine.rpc.workflow;

import io.mpreg.concurrent.Futures;
import io.mpreg.engine.declaration.ApplicationOutboxes;
import io.mpreg.engine.declaration.ApplicationOutboxes.Outbox;
import io.mpreg.engine.rpc.graph.EventPlan;
import io.mpreg.wire.monitor.OutboxBacklog;
import io.mpreg.wire.monitor.OutboxSearch;
import io.mpreg.wire.monitor.OutboxSearch.Wait;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;

/**
 * The hold of the applications' outboxes on one time-out, or on the end of one delay. An outbox
 * holds it while it has a row for the wait that was sent in time, or has not been read since the
 * wait's end.
 *
 * <p><b>Threads.</b> One question at a time.
 */
final class OutboxHold {
    private static final Logger LOG = System.getLogger(OutboxHold.class.getName());

    /** The time that a report may have been under way, which makes its rows seem younger. */
    private static final long TRANSIT_MS = 1_000;

    /**
     * The time to connect for an application that was stopped, but may have run while this node did
     * not.
     */
    private static final long RECONNECT_MS = 45_000;

    /**
     * The rows that could change the end of a wait.
     *
     * @param rows makes the question for those of a least age
     * @param onlyCancellations true if only outboxes with cancellations can have such rows
     */
    record Awaited(LongFunction<Wait> rows, boolean onlyCancellations) {
        static Awaited of(String workflow, EventPlan wait) {
            return new Awaited(
                    ageMs ->
                            wait.isSignal()
                                    ? Wait.forSignal(workflow, ageMs)
                                    : Wait.forEvent(wait.pattern().value(), ageMs),
                    false);
        }

        /* A cancellation has the destination of a signal. */
        static Awaited cancellationOf(String workflow) {
            return new Awaited(ageMs -> Wait.forSignal(workflow, ageMs), true);
        }
    }

    private final ApplicationOutboxes outboxes;
    private final Duration limit;
    private final String workflow;
    private final Awaited awaited;
    private final LongSupplier overdueMs;
    private final boolean strict;

    /** The node's uptime since which only outboxes have held the time-out. */
    private long since = Long.MAX_VALUE;

    /**
     * Creates the hold.
     *
     * @param strict false to go by the latest reports, unless the wait has ended before the node's
     *     start
     */
    OutboxHold(
            ApplicationOutboxes outboxes,
            Duration limit,
            String workflow,
            Awaited awaited,
            LongSupplier overdueMs,
            boolean strict) {
        this.outboxes = outboxes;
        this.limit = limit;
        this.workflow = workflow;
        this.awaited = awaited;
        this.overdueMs = overdueMs;
        this.strict = strict;
    }

    boolean isNeeded() {
        return !limit.isZero() && !outboxes.isEmpty();
    }

    /** Lets the limit begin anew, because an absent node may return with its applications. */
    void restart() {
        since = Long.MAX_VALUE;
    }

    /** Yields the reason for the hold; empty if there is none, or if it has reached its limit. */
    CompletableFuture<Optional<String>> obstacle() {
        since = Math.min(since, outboxes.uptimeMs());
        return outboxes.all()
                .thenCompose(
                        all ->
                                first(
                                        all.stream()
                                                .filter(
                                                        one ->
                                                                one.cancels()
                                                                        || !awaited.onlyCancellations)
                                                .map(this::obstacle)
                                                .toList()));
    }

    private static CompletableFuture<Optional<String>> first(
            List<CompletableFuture<Optional<String>>> reasons) {
        return Futures.allOf(reasons)
                .thenApply(
                        done -> reasons.stream().flatMap(one -> one.join().stream()).findFirst());
    }

    private CompletableFuture<Optional<String>> obstacle(Outbox outbox) {
        long overdue = overdueMs.getAsLong();
        boolean missedEnd = overdue > outboxes.uptimeMs();
        boolean unread = outbox.backlogs().values().stream().allMatch(one -> one.ageMs() > overdue);
        boolean awaitsReport = unread && (missedEnd || (strict && !outbox.stopped()));
        Wait rows = awaited.rows.apply(overdue - TRANSIT_MS);
        if (awaitsReport && outbox.searchers().isEmpty()) {
            return CompletableFuture.completedFuture(reason(outbox, true));
        }
        CompletableFuture<Boolean> holds =
                awaitsReport
                        ? outboxes.mayHaveRow(outbox, rows)
                        : outbox.stopped()
                                ? CompletableFuture.completedFuture(false)
                                : hasRow(outbox, rows);
        return holds.thenApply(
                held -> held ? reason(outbox, unread && !awaitsReport) : Optional.empty());
    }

    /** Returns the reason for a hold; empty if the hold has reached its limit. */
    private Optional<String> reason(Outbox outbox, boolean unread) {
        long held = outboxes.uptimeMs() - since;
        String reason =
                "the outbox of application '"
                        + LogText.of(outbox.application())
                        + (unread
                                ? "' has not reported since then, and may have a row for it. Start that application and its database"
                                : "' has yet to relay a row that may be for it. See that application's log");
        if (held < limit.toMillis() && (!outbox.stopped() || held < RECONNECT_MS)) {
            return Optional.of(
                    reason + "; the wait ends anyway after " + limit + " (mpreg.rpc.outbox-wait)");
        }
        if (unread) {
            outboxes.forget(outbox.key());
        }
        if (!outbox.stopped()) {
            LOG.log(
                    Logger.Level.WARNING,
                    "MPREG-1408: a wait of workflow ''{0}'' has been over for {1} (mpreg.rpc.outbox-wait), and times out although {2}",
                    LogText.of(workflow),
                    limit,
                    reason);
        }
        return Optional.empty();
    }

    /* A list that is full of rows which were sent in time may lack the row, so its outbox is asked. */
    private CompletableFuture<Boolean> hasRow(Outbox outbox, Wait overdue) {
        boolean full = false;
        for (OutboxBacklog backlog : outbox.backlogs().values()) {
            List<String> inTime =
                    backlog.rows().stream()
                            .filter(row -> backlog.ageMs() + row.ageMs() >= overdue.ageMs())
                            .map(OutboxBacklog.Row::destination)
                            .toList();
            if (inTime.stream().anyMatch(row -> OutboxSearch.matches(overdue.awaited(), row))) {
                return CompletableFuture.completedFuture(true);
            }
            full |= inTime.size() == OutboxBacklog.MAX_ROWS;
        }
        return full
                ? outboxes.mayHaveRow(outbox, overdue)
                : CompletableFuture.completedFuture(false);
    }
}
