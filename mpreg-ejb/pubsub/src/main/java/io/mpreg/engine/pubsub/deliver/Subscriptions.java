package io.mpreg.engine.pubsub.deliver;

import io.mpreg.api.MpregLimitException;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.pubsub.backlog.BacklogReplay;
import io.mpreg.engine.pubsub.spi.SubscriptionTerms;
import io.mpreg.engine.topic.TopicPattern;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The subscriptions of a node: enforces their limit, and registers them in the router.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class Subscriptions {

    private final ExchangeContext shared;
    private final SubscriberSet all = new SubscriberSet();

    /** Subscriptions that exist or are being opened. */
    private final AtomicInteger slots = new AtomicInteger();

    private final Consumer<Subscriber> closing = this::close;
    private final BiPredicate<Subscriber, ListenerAdapter> leaving = this::leave;

    public Subscriptions(ExchangeContext shared) {
        this.shared = shared;
    }

    /** Returns the callback that ends a subscription; all subscriptions share it. */
    public Consumer<Subscriber> closing() {
        return closing;
    }

    /** Returns the callback that unsubscribes a listener; all subscriptions share it. */
    public BiPredicate<Subscriber, ListenerAdapter> leaving() {
        return leaving;
    }

    private boolean leave(Subscriber subscriber, ListenerAdapter from) {
        return subscriber.lifecycle().stop(from) && close(subscriber);
    }

    /**
     * Reserves a slot for a subscription, or refuses it at the node's limit.
     *
     * @param before the subscription being replaced, which may pass on its slot; null for none
     */
    public void reserveSlot(@Nullable SubscriptionHandle before) {
        int limit = shared.settings.maxSubscriptions();
        Subscriber leaving = before == null ? null : before.nonDurable();
        int max = limit + (leaving != null && all.contains(leaving) ? 1 : 0);
        if (slots.incrementAndGet() > max) {
            releaseSlot();
            throw MpregLimitException.of(
                    "the node has " + limit + " subscriptions, which is its limit", limit);
        }
    }

    public void releaseSlot() {
        slots.decrementAndGet();
    }

    /** Reserves a slot regardless of the limit, when it is too late to refuse. */
    public void forceSlot() {
        slots.incrementAndGet();
    }

    /**
     * Registers a subscription that has a slot, and starts its delivery.
     *
     * @param before a replaced subscriber whose pending messages are taken over; null for none
     * @return the number of replayed messages
     */
    public int open(
            Subscriber subscriber,
            SubscriptionSpec spec,
            BacklogReplay replay,
            @Nullable Subscriber before) {
        SubscriptionTerms terms = subscriber.terms();
        all.add(subscriber);
        int replayed;
        if (terms.group().isPresent()) {
            replayed = shared.groups.join(terms.group().get(), spec, subscriber, replay);
        } else {
            Set<TopicPattern> patterns = terms.patterns().patterns();
            replay.register(() -> patterns.forEach(p -> shared.router.add(p, subscriber)));
            closeInto(before, subscriber, terms);
            replayed = subscriber.open(replay);
        }
        if (subscriber.isEnded()) {
            // It was replaced or disconnected during its registration.
            close(subscriber);
        } else {
            shared.events.controlEvents.created(subscriber.id(), terms, subscriber.owner().user());
        }
        return replayed;
    }

    /**
     * Changes the terms and listener of a subscription, keeping the pending messages that still
     * match. The subscription stays registered, so it misses no message.
     *
     * @return the number of replayed messages; empty if the subscription has ended meanwhile
     */
    public OptionalInt replace(
            Subscriber known,
            ListenerAdapter from,
            SubscriptionSpec spec,
            SubscriptionTerms terms,
            ListenerAdapter to,
            BacklogReplay replay) {
        if (!known.lifecycle().detachForReplacement(from)) {
            return OptionalInt.empty();
        }
        SubscriptionTerms before = known.terms();
        Runnable applyTerms = () -> known.lifecycle().prepare(terms, to, replay.isWanted());

        if (before.group().isPresent() || terms.group().isPresent()) {
            shared.groups.move(known, terms, spec, replay, applyTerms);
        } else {

            replay.register(
                    () -> {
                        reregister(known, before, terms);
                        applyTerms.run();
                    });
        }
        int replayed = known.open(replay);
        from.end(null);
        shared.events.controlEvents.deleted(from.id(), before, from.owner().user());
        if (known.isEnded()) {
            close(known);
        } else {
            shared.events.controlEvents.created(to.id(), terms, to.owner().user());
        }
        return OptionalInt.of(replayed);
    }

    /** Registers a subscription that has a slot and no listener. */
    public void adopt(Subscriber subscriber) {
        all.add(subscriber);
        subscriber.open(List.of());
        subscriber
                .terms()
                .patterns()
                .patterns()
                .forEach(pattern -> shared.router.add(pattern, subscriber));
    }

    /** Updates the router after a change of patterns. */
    public void reregister(
            Subscriber subscriber, SubscriptionTerms before, SubscriptionTerms after) {
        Set<TopicPattern> old = before.patterns().patterns();
        Set<TopicPattern> now = after.patterns().patterns();
        now.stream().filter(p -> !old.contains(p)).forEach(p -> shared.router.add(p, subscriber));
        old.stream()
                .filter(p -> !now.contains(p))
                .forEach(p -> shared.router.remove(p, subscriber));
    }

    /**
     * Ends a detached subscription, and passes its pending messages to a successor that is
     * registered but not yet delivering.
     *
     * @param before the subscription to end; null for none
     * @param terms the successor's terms
     */
    public void closeInto(
            @Nullable Subscriber before, Subscriber successor, SubscriptionTerms terms) {
        if (before != null) {
            before.lifecycle().handOverTo(left -> successor.inherit(left, terms));
            close(before);
        }
    }

    /**
     * Ends a subscription and waits for a running listener.
     *
     * @return false if it had already ended
     */
    public boolean close(Subscriber subscriber) {
        boolean first = all.remove(subscriber);
        SubscriptionTerms terms = subscriber.terms();
        if (terms.group().isPresent()) {
            shared.groups.leave(terms.group().get(), subscriber);
        } else {
            terms.patterns().patterns().forEach(p -> shared.router.remove(p, subscriber));
        }
        subscriber.lifecycle().drain();
        shared.others().changed(subscriber);
        ListenerAdapter to = subscriber.listener();
        if (to != null) {
            to.end(subscriber.lifecycle().tooSlow());
        }
        if (first) {
            releaseSlot();
            shared.events.controlEvents.deleted(subscriber.id(), terms, subscriber.owner().user());
        }
        return first;
    }

    public Stream<Subscriber> stream() {
        return all.snapshot().stream();
    }

    public int size() {
        return all.size();
    }

    public void closeAll() {
        all.snapshot().forEach(this::close);
    }
}
