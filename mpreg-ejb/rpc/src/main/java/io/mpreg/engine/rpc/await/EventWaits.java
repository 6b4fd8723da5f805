package io.mpreg.engine.rpc.await;

import io.mpreg.api.Payload;
import io.mpreg.engine.rpc.graph.CommandEnd;
import io.mpreg.engine.rpc.graph.EventPlan;
import java.util.List;

/**
 * The events that one request waits for.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @param waits one per event
 */
public record EventWaits(List<EventWait> waits) {

    /** The receiver of awaited events; called at most once per event, on any thread. */
    public interface Listener {
        void arrived(EventPlan event, Payload value);

        void failed(EventPlan event, CommandEnd outcome);
    }

    /** Starts waiting for all events. */
    public void open() {
        waits.forEach(EventWait::open);
    }

    /** Stops waiting for all events. */
    public void close() {
        waits.forEach(EventWait::close);
    }
}
