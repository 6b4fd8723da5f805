package io.mpreg.engine.rpc.await;

import io.mpreg.api.Payload;
import io.mpreg.engine.rpc.graph.CommandEnd;
import io.mpreg.engine.rpc.graph.EventPlan;
import java.util.List;

/**
 * The events that one request waits for.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 *
 * @param waits one per event
 */
public record EventWaits(List<EventWait> waits) {

    /** Hears what becomes of the events, each once; on any thread. */
    public interface Listener {
        void arrived(EventPlan event, Payload value);

        void failed(EventPlan event, CommandEnd outcome);
    }

    /** Waits from now on. */
    public void open() {
        waits.forEach(EventWait::open);
    }

    /** Waits for nothing any more. */
    public void close() {
        waits.forEach(EventWait::close);
    }
}
