package io.mpreg.engine.session;

import io.mpreg.engine.time.WriteBurst;
import org.jspecify.annotations.Nullable;

/**
 * Makes one {@link WriteBurst} of each run of a frame's sends to one queue. It ends at any other
 * request, so no write waits for something that has nothing to do with its queue.
 *
 * <p><b>Threads.</b> Confined to the thread that reads the frame.
 */
final class SendBurst implements AutoCloseable {

    private @Nullable WriteBurst writes;
    private String queue = "";

    /** Prepares a send. */
    void continueWith(String next) {
        if (writes == null || !next.equals(queue)) {
            endRun();
            queue = next;
            writes = WriteBurst.begin();
        }
    }

    @Override
    public void close() {
        endRun();
    }

    /** Ends the present run, if there is one. */
    void endRun() {
        WriteBurst ending = writes;
        writes = null;
        if (ending != null) {
            ending.close();
        }
    }
}
