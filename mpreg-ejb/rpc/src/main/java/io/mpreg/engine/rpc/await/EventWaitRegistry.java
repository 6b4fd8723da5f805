package io.mpreg.engine.rpc.await;

import io.mpreg.api.MpregLimitException;
import io.mpreg.api.rpc.EventDependency;
import io.mpreg.engine.rpc.graph.EventPlan;
import io.mpreg.engine.rpc.spi.RpcHost;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The node-wide count and limit of awaited events.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class EventWaitRegistry {

    private final RpcHost host;
    private final AtomicInteger waiting = new AtomicInteger();
    private final AtomicInteger commands = new AtomicInteger();

    public EventWaitRegistry(RpcHost host) {
        this.host = host;
    }

    /**
     * Reserves capacity for the events of one request. Waiting starts with {@link EventWaits#open}.
     *
     * @throws MpregLimitException if the node's limit would be exceeded
     */
    public EventWaits reserve(List<EventPlan> events, EventWaits.Listener listener) {
        int limit = host.settings().maxEventWaits();
        if (waiting.addAndGet(events.size()) > limit) {
            waiting.addAndGet(-events.size());
            throw MpregLimitException.of(
                    "the node's commands wait for "
                            + limit
                            + " events, no more are admitted (mpreg.rpc.max-event-waits)",
                    limit);
        }
        for (EventPlan event : events) {
            if (isCommand(event)) {
                commands.incrementAndGet();
            }
        }
        return new EventWaits(
                events.stream().map(event -> new EventWait(host, event, this, listener)).toList());
    }

    void closed(EventPlan event) {
        waiting.decrementAndGet();
        if (isCommand(event)) {
            commands.decrementAndGet();
        }
    }

    /**
     * Makes {@link #commandsAwaited} true from now on, so that every command's end is published.
     */
    public void publishCommandEnds() {
        commands.incrementAndGet();
    }

    /** Returns whether any command waits for the end of another request's command. */
    public boolean commandsAwaited() {
        return commands.get() > 0 || host.router().commandsAwaitedElsewhere();
    }

    private static boolean isCommand(EventPlan event) {
        return event.spec().type() == EventDependency.Type.RPC_COMMAND;
    }
}
