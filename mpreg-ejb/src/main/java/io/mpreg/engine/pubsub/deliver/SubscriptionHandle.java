package io.mpreg.engine.pubsub.deliver;

import io.mpreg.api.MpregRequestException;
import io.mpreg.engine.pubsub.spi.LocalSubscription;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.concurrent.CompletionStage;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** The handle of a subscription. */
public final class SubscriptionHandle implements LocalSubscription {

    private final ListenerAdapter listener;
    private final Subscriber subscriber;
    private final int replayed;
    private final boolean durable;
    private final BiPredicate<Subscriber, ListenerAdapter> leave;

    /**
     * @param lasting whether the subscription goes on when the subscriber leaves
     * @param leave takes the outlet away from the subscription; false if it had gone before
     */
    public SubscriptionHandle(
            ListenerAdapter outlet,
            Subscriber subscriber,
            int replayed,
            boolean lasting,
            BiPredicate<Subscriber, ListenerAdapter> leave) {
        this.listener = outlet;
        this.subscriber = subscriber;
        this.replayed = replayed;
        this.durable = lasting;
        this.leave = leave;
    }

    @Override
    public String id() {
        return listener.id();
    }

    /** Where its messages go, as long as nobody has taken its place. */
    public ListenerAdapter listener() {
        return listener;
    }

    /** The subscription that ends when the subscriber leaves; null if it goes on. */
    public @Nullable Subscriber nonDurable() {
        return durable ? null : subscriber;
    }

    @Override
    public boolean covers(UnifiedMessage message) {
        return subscriber.terms().covers(message);
    }

    /** Whether nothing comes here any more. */
    public boolean isOver() {
        return !subscriber.isFor(listener);
    }

    @Override
    public int replayed() {
        return replayed;
    }

    @Override
    public void request(int messages) {
        if (messages < 1) {
            throw MpregRequestException.field("n", "it must be at least 1, was " + messages);
        }
        subscriber.request(listener, messages);
    }

    @Override
    public CompletionStage<Void> ended() {
        return listener.ended();
    }

    @Override
    public boolean unsubscribe() {
        return leave.test(subscriber, listener);
    }
}
