package io.mpreg.engine.pubsub.deliver;

import io.mpreg.engine.pubsub.backlog.BacklogReplay;
import io.mpreg.engine.pubsub.spi.LocalSubscription;
import io.mpreg.engine.pubsub.spi.SubscriptionTerms;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** The handle of a subscription. */
public final class SubscriptionHandle implements LocalSubscription {

    private final ListenerAdapter listener;
    private final Subscriber subscriber;
    private volatile int replayed;
    private volatile boolean truncated;
    private volatile @Nullable CompletableFuture<Void> ready;
    private final boolean durable;
    private final BiPredicate<Subscriber, ListenerAdapter> leave;

    /**
     * Creates a handle.
     *
     * @param durable whether the subscription continues when the subscriber leaves
     * @param leave detaches the listener; returns false if it was already detached
     */
    public SubscriptionHandle(
            ListenerAdapter listener,
            Subscriber subscriber,
            int replayed,
            boolean durable,
            BiPredicate<Subscriber, ListenerAdapter> leave) {
        this.listener = listener;
        this.subscriber = subscriber;
        this.replayed = replayed;
        this.durable = durable;
        this.leave = leave;
    }

    @Override
    public String id() {
        return listener.id();
    }

    /** Returns the listener that this handle was created for. */
    public ListenerAdapter listener() {
        return listener;
    }

    public Subscriber subscriber() {
        return subscriber;
    }

    /** Suspends delivery until {@link #open}; returns false if the subscription is over. */
    public boolean hold() {
        return subscriber.lifecycle().hold(listener);
    }

    /** Starts a delivery that has waited for the backlogs of other nodes. */
    public void open(List<UnifiedMessage> past) {
        if (durable || !isOver()) {
            replayed = subscriber.open(past.stream().filter(this::covers).toList());
        }
    }

    /** Takes note that its durable name had expired. */
    public void noteGap() {
        truncated = true;
    }

    /** Takes note if a replay is incomplete. */
    public void check(BacklogReplay replay) {
        if (replay.isTruncated()) {
            truncated = true;
        }
    }

    /** Counts the messages that came with a durable name from another node. */
    public void replays(int messages) {
        replayed = Math.max(replayed(), messages);
    }

    /** Sets the future that {@link #pending} returns. */
    public void readyAfter(CompletableFuture<Void> known) {
        ready = known;
    }

    @Override
    public Optional<CompletableFuture<Void>> pending() {
        return Optional.ofNullable(ready);
    }

    /** Returns the subscriber, or null if it is durable and outlives its listener. */
    public @Nullable Subscriber nonDurable() {
        return durable ? null : subscriber;
    }

    @Override
    public boolean covers(UnifiedMessage message) {
        return subscriber.terms().covers(message);
    }

    @Override
    public boolean isOver() {
        return !subscriber.lifecycle().isFor(listener);
    }

    @Override
    public int replayed() {
        return replayed;
    }

    @Override
    public boolean truncated() {
        return truncated;
    }

    @Override
    public void request(int messages) {
        subscriber.request(listener, SubscriptionTerms.checkCredit(messages));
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
