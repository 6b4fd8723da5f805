package io.mpreg.api.cdi.method;

import io.mpreg.api.cdi.definition.DefinitionErrors;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.cdi.node.TrackedRegistration;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.pull.PullConsumer;
import io.mpreg.api.spi.RootCause;
import io.mpreg.concurrent.Futures;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The consumer of a method that takes batches. It takes from its queue whenever the method has room
 * for a call, so a batch is what waits at that moment, and all other messages stay free for other
 * consumers.
 *
 * <p><b>Threads.</b> Thread-safe. It calls neither the method nor the node under its monitor.
 */
final class BatchConsumer {

    private static final Duration TAKE_TIME = Duration.ofSeconds(20);
    private static final Duration AFTER_FAILED_TAKE = Duration.ofMillis(250);

    private final ConsumerCalls calls;
    private final ConsumerMethod method;
    private final NodeTracker node;
    private final ConsumerSpec spec;
    private final BatchRun.Terms terms;

    // Guarded by this.
    private @Nullable PullConsumer<Object> source;
    private boolean taking;

    /** The batches that run, and the open take. */
    private int places;

    private int pauses;

    /** Whether the receiver shows a failed take. */
    private volatile boolean waiting;

    BatchConsumer(ConsumerCalls calls, ConsumerMethod.Batch list) {
        this.calls = calls;
        this.method = calls.method();
        this.node = calls.node();
        this.spec =
                method.declared()
                        .consumer(method.annotation())
                        .selector(method.selector())
                        .prefetch(0);
        this.terms = new BatchRun.Terms(calls, list, spec);
    }

    TrackedRegistration<PullConsumer<Object>> tracked() {
        return new TrackedRegistration<PullConsumer<Object>>(
                        "consumer "
                                + DefinitionErrors.name(method.signature().method())
                                + " of queue "
                                + spec.queue(),
                        (client, id) ->
                                open(client.queues(), id.orElseGet(() -> method.newId(node))))
                .shownAs(calls.receiver());
    }

    private PullConsumer<Object> open(QueueClient queues, String id) {
        DeclaredQueues declared = method.declared();
        Type type = declared.retrying(spec.queue(), method.input().type());
        declared.apply(spec.queue(), queues);
        PullConsumer<Object> opened =
                declared.creatingIfMissing(
                        spec.queue(), queues, () -> queues.<Object>openPull(spec.id(id), type));
        synchronized (this) {
            source = opened;
        }
        take();
        return opened;
    }

    private void take() {
        if (calls.standby().isDue()) {
            calls.standby().until(() -> true, this::take);
            return;
        }
        PullConsumer<Object> from;
        synchronized (this) {
            from = source;
            if (from == null
                    || taking
                    || pauses > 0
                    || places == calls.concurrency()
                    || calls.running().isStopping()) {
                return;
            }
            taking = true;
            places++;
        }
        // After a failure, only an answer shows that the queue is back.
        from.takeAsync(terms.list().size(), waiting ? Duration.ZERO : TAKE_TIME)
                .whenComplete((deliveries, failure) -> taken(from, deliveries, failure));
    }

    private void taken(
            PullConsumer<Object> from,
            @Nullable List<Delivery<Object>> deliveries,
            @Nullable Throwable failure) {
        boolean ended = from.ended().toCompletableFuture().isDone();
        synchronized (this) {
            taking = false;
            if (ended && from.equals(source)) {
                source = null;
            }
        }
        if (!ended) {
            show(failure);
        }
        if (deliveries == null || deliveries.isEmpty()) {
            free(failure == null || ended ? Duration.ZERO : AFTER_FAILED_TAKE);
        } else {
            new BatchRun(terms, deliveries, this::free).start();
            take();
        }
    }

    private void show(@Nullable Throwable failedTake) {
        if (failedTake != null) {
            calls.receiver().waiting(RootCause.describe(Futures.unwrap(failedTake)));
        } else if (waiting) {
            calls.receiver().registered();
        }
        waiting = failedTake != null;
    }

    /** Frees a place, and takes nothing during a pause. */
    private void free(Duration pause) {
        synchronized (this) {
            places--;
            pauses += pause.isZero() ? 0 : 1;
        }
        if (pause.isZero()) {
            take();
        } else {
            node.executeLater(pause, this::resume);
        }
    }

    private void resume() {
        synchronized (this) {
            pauses--;
        }
        take();
    }
}
