package io.mpreg.engine.rpc;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.spi.Backoff;
import io.mpreg.engine.rpc.workflow.WorkflowServices;
import io.mpreg.engine.time.Scheduler;
import io.mpreg.wire.text.LogText;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * One cancellation that has found nothing to cancel. It is repeated when its workflow has arrived,
 * or when no start of it can be on its way.
 *
 * <p><b>Threads.</b> No method blocks. It needs no worker, because its callers may occupy them all.
 */
final class CancelBehindStart {

    private static final Backoff PAUSES = new Backoff(5, 250);

    /** Longer than a takeover of an outbox's rows, and shorter than a client's patience. */
    private static final long PATIENCE_S = 8;

    private final ClientWorkflows node;
    private final WorkflowServices services;
    private final String id;
    private final Supplier<CompletableFuture<Boolean>> cancel;
    private final Scheduler scheduler;
    private final long begun;

    /**
     * Creates the cancellation.
     *
     * @param node the workflows as the node sees them, since the caller may only cancel
     */
    CancelBehindStart(
            ClientWorkflows node, String id, Supplier<CompletableFuture<Boolean>> cancel) {
        this.node = node;
        this.services = node.durable().services().workflows();
        this.id = id;
        this.cancel = cancel;
        this.scheduler = new Scheduler(Runnable::run, services.host().platform(), () -> false);
        this.begun = nanos();
    }

    /** Yields as the repeated cancellation does. */
    CompletableFuture<Boolean> run() {
        return awaitStart(0).thenCompose(over -> cancel.get());
    }

    private CompletableFuture<Boolean> awaitStart(int pauses) {
        return node.watch(id)
                .thenCompose(
                        known ->
                                known.isPresent()
                                        ? CompletableFuture.completedFuture(true)
                                        : search(pauses));
    }

    private CompletableFuture<Boolean> search(int pauses) {
        return services.unarrivedStart(id)
                .thenCompose(
                        place ->
                                place.isEmpty()
                                        ? CompletableFuture.completedFuture(false)
                                        : repeat(place.get(), pauses));
    }

    private CompletableFuture<Boolean> repeat(String place, int pauses) {
        if (nanos() - begun >= TimeUnit.SECONDS.toNanos(PATIENCE_S)) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE,
                    "workflow '"
                            + LogText.of(id)
                            + "' is not cancelled yet, so ask again later. Its start may be in "
                            + place,
                    Map.of("requestId", id));
        }
        return scheduler
                .pause(Duration.ofMillis(PAUSES.millis(pauses)))
                .thenCompose(over -> awaitStart(pauses + 1));
    }

    private long nanos() {
        return services.host().platform().clock().nanos();
    }
}
