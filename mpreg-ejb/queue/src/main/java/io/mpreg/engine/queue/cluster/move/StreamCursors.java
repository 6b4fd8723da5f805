package io.mpreg.engine.queue.cluster.move;

import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.WriteResult;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Gives the cursors of a closed stream to the stream that takes its place. */
final class StreamCursors {

    private StreamCursors() {}

    /** Places the groups at once; the result completes on a worker when that is stored. */
    static CompletableFuture<Void> adopt(LiveQueue queue, List<byte[]> cursors) {
        WriteResult stored = new WriteResult();
        queue.call(
                stored,
                state -> {
                    state.streamGroups().adopt(cursors);
                    return true;
                });
        queue.shared().store.drive();
        return stored.thenRunAsync(queue::save, queue.shared().workers);
    }
}
