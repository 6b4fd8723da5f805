package io.mpreg.engine.queue.cluster.move;

import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.spi.StoredCopies;
import io.mpreg.engine.queue.spi.StoredMark;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.spi.StoredQueue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Messages of a backup, which enter their queue as a batch of a hand-over does. Used by one thread.
 */
public final class RestoredBatch {
    private final List<TransferBatch.Moved> messages = new ArrayList<>();

    /** Adds a message with the progress of its copies, by the groups of the backup. */
    public void add(StoredMessage message, StoredCopies copies) {
        messages.add(new TransferBatch.Moved(message, copies));
    }

    /**
     * Stores the messages and some marks, and makes them deliverable.
     *
     * @param source the definition in the backup, which names the groups
     */
    public CompletableFuture<Void> storeIn(
            LiveQueue queue, StoredQueue source, List<StoredMark> marks, Executor workers) {
        return new BatchImport(
                        queue,
                        new TransferBatch(
                                source,
                                true,
                                false,
                                false,
                                messages,
                                marks,
                                false,
                                Optional.empty()))
                .run(Set.of(), workers);
    }
}
