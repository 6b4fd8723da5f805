package io.mpreg.engine.rpc;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.declaration.ApplicationOutboxes;
import io.mpreg.engine.declaration.ApplicationOutboxes.Outbox;
import io.mpreg.engine.time.Scheduler;
import io.mpreg.wire.monitor.OutboxBacklog;
import io.mpreg.wire.monitor.OutboxSearch;
import io.mpreg.wire.text.LogText;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * One cancellation by a caller who cannot look into the applications' outboxes. While the workflow
 * is unknown, it is repeated until each outbox has reported since, without a row for it.
 *
 * <p><b>Threads.</b> No method blocks.
 */
final class CancelBehindOutboxes {
    private static final Duration PAUSE = Duration.ofMillis(100);

    /** Longer than the interval of an outbox's reports, and shorter than a client's patience. */
    private static final long PATIENCE_MS = 8_000;

    private final ClientWorkflows workflows;
    private final ApplicationOutboxes outboxes;
    private final Scheduler scheduler;
    private final long maxSilenceMs;
    private final String id;
    private final long begun;

    /**
     * Creates the cancellation.
     *
     * @param maxSilence the time after which an outbox without reports no longer counts
     */
    CancelBehindOutboxes(
            ClientWorkflows workflows,
            ApplicationOutboxes outboxes,
            Scheduler scheduler,
            Duration maxSilence,
            String id) {
        this.workflows = workflows;
        this.outboxes = outboxes;
        this.scheduler = scheduler;
        this.maxSilenceMs = maxSilence.toMillis();
        this.id = id;
        this.begun = outboxes.uptimeMs();
    }

    /**
     * Yields as a direct cancel does. The outboxes come first, because a row leaves after its
     * workflow is stored.
     */
    CompletableFuture<Boolean> run() {
        return outboxes.all()
                .thenApply(this::firstInDoubt)
                .thenComposeAsync(
                        doubt ->
                                workflows
                                        .status(id)
                                        .thenCompose(
                                                known ->
                                                        known.isPresent() || doubt.isEmpty()
                                                                ? workflows.cancel(id)
                                                                : repeat(doubt.get())),
                        scheduler);
    }

    private CompletableFuture<Boolean> repeat(Outbox doubt) {
        if (elapsedMs() >= PATIENCE_MS) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE,
                    "workflow '"
                            + LogText.of(id)
                            + "' is unknown, but its start may be in the outbox of application '"
                            + LogText.of(doubt.application())
                            + "'; cancel it again later, and see 'mpreg outbox ls'",
                    Map.of("requestId", id));
        }
        return scheduler.pause(PAUSE).thenCompose(over -> run());
    }

    private Optional<Outbox> firstInDoubt(List<Outbox> all) {
        return all.stream().filter(outbox -> !outbox.stopped() && mayHaveStart(outbox)).findFirst();
    }

    private boolean mayHaveStart(Outbox outbox) {
        String awaited = OutboxSearch.Wait.forSignal(id, 0).awaited();
        return outbox.backlogs().values().stream()
                .min(Comparator.comparingLong(OutboxBacklog::ageMs))
                .filter(latest -> latest.ageMs() < maxSilenceMs)
                .filter(
                        latest ->
                                latest.ageMs() >= elapsedMs()
                                        || latest.rows().size() == OutboxBacklog.MAX_ROWS
                                        || latest.rows().stream()
                                                .anyMatch(
                                                        row ->
                                                                OutboxSearch.matches(
                                                                        awaited,
                                                                        row.destination())))
                .isPresent();
    }

    private long elapsedMs() {
        return outboxes.uptimeMs() - begun;
    }
}
