package io.mpreg.engine.pubsub.spi;

import io.mpreg.engine.route.UnifiedMessage;
import java.util.concurrent.CompletionStage;

/**
 * A member of a group that stores guaranteed messages itself. Such a message passes no buffer, and
 * its receipt waits for the store.
 */
public interface StoringListener extends BatchedListener {

    /**
     * Stores a message without blocking; the stage may fail with an {@code MpregException}, which
     * fails the publication.
     */
    CompletionStage<?> store(UnifiedMessage message);
}
