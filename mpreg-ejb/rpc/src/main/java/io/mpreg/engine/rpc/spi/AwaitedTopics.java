package io.mpreg.engine.rpc.spi;

import io.mpreg.engine.pubsub.spi.Moment;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The events that the requests of one store wait for. It belongs to one period in which this node
 * runs these requests.
 *
 * <p><b>Threads.</b> Thread-safe; no method blocks.
 */
public interface AwaitedTopics {

    /** A wait for the messages of one pattern. */
    interface Waiter {

        /** Returns the pattern, which never changes. */
        String pattern();

        /**
         * Returns the time of its request, in milliseconds since 1970. Older messages are not
         * offered.
         */
        long since();

        /**
         * Returns the moment of its request on the submitter's node; null if a release has stored
         * it without.
         */
        @Nullable Moment moment();

        /**
         * Takes a message that matches the pattern; it must not block. A message may come twice.
         *
         * @return null if it does not want the message. Otherwise a stage that completes when the
         *     message has had its effect in storage, and fails if it has to come again in the next
         *     period
         */
        @Nullable CompletionStage<?> offer(UnifiedMessage message);
    }

    /**
     * Adds a wait. The future completes when every later publication, on any node, will reach it,
     * which may take until after {@link #start}. It fails if that cannot be had now; the wait stays
     * all the same.
     */
    CompletableFuture<?> add(Waiter waiter);

    /** Removes a wait, if it is there. */
    void remove(Waiter waiter);

    /** Stops collecting now what has no wait, because no further one will come. */
    CompletableFuture<?> dropUnused();

    /** Begins the offers, after the waits of all stored requests have been added. */
    void start();

    /**
     * Returns a future that completes when the messages that were published until now have been
     * offered, so that no wait times out although its event came in time. It never fails, and stays
     * open while they cannot be read.
     */
    CompletableFuture<?> caughtUp();

    /** Ends the offers. The waits go on in storage. */
    void close();
}
