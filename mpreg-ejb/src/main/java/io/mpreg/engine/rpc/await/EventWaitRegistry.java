package io.mpreg.engine.rpc.await;

import io.mpreg.api.MpregLimitException;
import io.mpreg.api.rpc.EventDependency;
import io.mpreg.engine.rpc.graph.EventPlan;
import io.mpreg.engine.rpc.spi.RpcHost;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Keeps account of the events that commands of this node wait for.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class EventWaitRegistry {

    private final RpcHost host;
    private final AtomicInteger waiting = new AtomicInteger();
    private final AtomicInteger commands = new AtomicInteger();

    public EventWaitRegistry(RpcHost host) {
        this.host = host;
    }

    /**
     * Admits the events of one request; they are waited for once they are opened.
     *
     * @throws MpregLimitException if that were too many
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

    /** Tells the end of every command from now on, as if one was always waited for. */
    public void publishCommandEnds() {
        commands.incrementAndGet();
    }

    /** Whether somebody waits for the ends of commands of other requests. */
    public boolean commandsAwaited() {
        return commands.get() > 0;
    }

    private static boolean isCommand(EventPlan event) {
        return event.spec().type() == EventDependency.Type.RPC_COMMAND;
    }
}
