package io.mpreg.engine.queue.live;

import io.mpreg.api.MpregException;
import io.mpreg.api.queue.Durability;
import io.mpreg.engine.queue.spi.QueueStore;
import java.util.concurrent.CompletableFuture;

/**
 * The result of a write as a future of the message's reference. It completes on a thread of the
 * store.
 */
public final class WriteResult extends CompletableFuture<Long> implements QueueStore.Progress {
    @Override
    public void reached(long ref, Durability level) {
        complete(ref);
    }

    @Override
    public void failed(MpregException reason) {
        completeExceptionally(reason);
    }
}
