package io.mpreg.engine.session.cache;

import io.mpreg.api.cache.CacheClient;
import io.mpreg.engine.cache.spi.ClusteredRegion;
import io.mpreg.engine.session.core.PendingReply;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * The replies of a session that wait until the other nodes have the change, so that the client's
 * next request may go to any node.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class ChangeReplies {
    /**
     * The limit of waiting replies. Further ones leave at once, so that a pipeline stays within its
     * open requests.
     */
    private static final int MAX_WAITING = 128;

    private final Semaphore room = new Semaphore(MAX_WAITING);

    void send(CacheClient cache, PendingReply answer, @Nullable Object... fields) {
        if (cache instanceof ClusteredRegion region && room.tryAcquire()) {
            var unused =
                    region.delivered()
                            .thenRun(
                                    () -> {
                                        room.release();
                                        answer.ok(fields);
                                    });
        } else {
            answer.ok(fields);
        }
    }
}
