package io.mpreg.engine.rpc.workflow;

import io.mpreg.engine.pubsub.spi.Moment;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.rpc.await.EventMatcher;
import io.mpreg.engine.rpc.graph.EventPlan;
import io.mpreg.engine.rpc.spi.AwaitedTopics;
import io.mpreg.engine.topic.TopicPattern;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The wait of a resident request for one event. It brings the request onto the heap only for a
 * message that it may want.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class Watch implements AwaitedTopics.Waiter {

    /** The approximate heap size with its place in the index, and that of a filter. */
    private static final int BYTES = 200;

    private static final int FILTER_BYTES = 640;

    /** The way of a message to a workflow. All watches of a store share one. */
    interface Inlet {
        CompletableFuture<Boolean> offer(WorkflowHandle to, int event, UnifiedMessage message);
    }

    final int event;

    private final Inlet inlet;
    private final WorkflowHandle resident;
    private final String pattern;

    /** The parts of the request's moment, which save an object; the run is 0 without one. */
    private final long run;

    private final long number;
    private final @Nullable EventMatcher filter;

    /** The workflow that has taken the events of this listener over. */
    volatile @Nullable WorkflowHandle heir;

    Watch(
            Inlet inlet,
            WorkflowHandle resident,
            EventPlan plan,
            TopicPattern pattern,
            @Nullable Moment moment) {
        this.inlet = inlet;
        this.resident = resident;
        this.event = plan.index();
        this.run = moment == null ? 0 : moment.run();
        this.number = moment == null ? 0 : moment.number();
        this.pattern = pattern.value();
        EventMatcher matcher = new EventMatcher(plan);
        this.filter = matcher.isSelective() ? matcher : null;
    }

    long bytes() {
        return (long) BYTES + pattern.length() + (filter == null ? 0 : FILTER_BYTES);
    }

    @Override
    public String pattern() {
        return pattern;
    }

    @Override
    public long since() {
        return resident.since;
    }

    @Override
    public @Nullable Moment moment() {
        return run == 0 ? null : new Moment(run, number);
    }

    @Override
    public @Nullable CompletionStage<?> offer(UnifiedMessage message) {
        if (filter != null && !filter.matches(message)) {
            return null;
        }
        Function<WorkflowHandle, CompletableFuture<Boolean>> offer =
                to -> inlet.offer(to, event, message);
        return offer.apply(resident)
                .thenCompose(
                        taken ->
                                Optional.ofNullable(heir)
                                        .map(offer)
                                        .orElseGet(() -> CompletableFuture.completedFuture(taken)));
    }
}
