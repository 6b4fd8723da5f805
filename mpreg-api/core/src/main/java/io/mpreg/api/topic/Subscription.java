package io.mpreg.api.topic;

import io.mpreg.api.Registration;
import java.util.concurrent.CompletionStage;

/**
 * An active subscription.
 *
 * @since 0.1
 */
public interface Subscription extends Registration {

    /** Returns the number of backlog messages that precede the live ones. */
    int replayed();

    /**
     * Returns whether the replay that {@code backlog} or {@code since} has asked for may lack
     * messages: the nodes no longer keep all of them, or one has not answered. It also becomes true
     * if that happens to the replay after a reconnection. Use a stream to keep the past.
     *
     * <p>Under a persistent name it is also true if the name may have missed guaranteed messages
     * since its last subscriber, because it had expired, or was full as an orphan or while its node
     * was away.
     *
     * @since 0.3
     */
    default boolean truncated() {
        return false;
    }

    /**
     * Grants more credit to a subscription that was created with credit.
     *
     * @param messages at least 1
     */
    void request(int messages);

    /**
     * Returns a stage that completes when the subscription ends. It completes normally if the
     * subscriber ends or replaces the subscription, or if the client or node stops.
     *
     * <p>If the node ends the subscription, the stage fails after the last message with an {@link
     * io.mpreg.api.MpregException} that gives cause and remedy: {@link
     * io.mpreg.api.ErrorCode#LIMIT_REACHED} if the listener was too slow for {@link
     * SlowConsumerPolicy#DISCONNECT}, {@link io.mpreg.api.ErrorCode#CONFLICT} if another subscriber
     * took over the durable name. Such a subscription is not restored, not even by a reconnection.
     *
     * <p>Dependent actions run on a listener thread, or on the thread that ends the subscription.
     */
    CompletionStage<Void> ended();

    /**
     * Ends the subscription; nothing is delivered after this returns. If the listener itself calls
     * this, its current call is the last. A durable name continues to collect messages.
     *
     * @return false if the subscription had already ended
     */
    boolean unsubscribe();

    @Override
    default void close() {
        unsubscribe();
    }
}
