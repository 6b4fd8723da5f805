package io.mpreg.engine.pubsub.deliver;

import io.mpreg.api.MpregLimitException;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.pubsub.backlog.BacklogReplay;
import io.mpreg.engine.pubsub.spi.SubscriptionTerms;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.topic.TopicPattern;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The subscriptions of a node: files them in the router, and takes them out again.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class Subscriptions {

    private final ExchangeContext hub;
    private final Set<Subscriber> all = ConcurrentHashMap.newKeySet();

    /** How many have or get a place. */
    private final AtomicInteger slots = new AtomicInteger();

    private final Consumer<Subscriber> closing = this::close;
    private final BiPredicate<Subscriber, ListenerAdapter> leaving = this::leave;

    public Subscriptions(ExchangeContext hub) {
        this.hub = hub;
    }

    /** Ends a subscription; the same for all. */
    public Consumer<Subscriber> closing() {
        return closing;
    }

    /** Ends a subscription whose subscriber leaves; the same for all. */
    public BiPredicate<Subscriber, ListenerAdapter> leaving() {
        return leaving;
    }

    private boolean leave(Subscriber subscriber, ListenerAdapter from) {
        return subscriber.stop(from) && close(subscriber);
    }

    /**
     * Takes room for one more, or refuses it when there are as many as may be.
     *
     * @param before the one whose place it takes, and which may leave its room to it; null if none
     */
    public void reserveSlot(@Nullable SubscriptionHandle before) {
        int limit = hub.settings.maxSubscriptions();
        Subscriber leaving = before == null ? null : before.nonDurable();
        int most = limit + (leaving != null && all.contains(leaving) ? 1 : 0);
        if (slots.incrementAndGet() > most) {
            releaseSlot();
            throw MpregLimitException.of(
                    "the node has " + limit + " subscriptions, which is its limit", limit);
        }
    }

    /** Gives room back that was taken. */
    public void releaseSlot() {
        slots.decrementAndGet();
    }

    /** Takes room for what cannot be refused any more. */
    public void forceSlot() {
        slots.incrementAndGet();
    }

    /**
     * Files a subscription for which room was taken, and begins to deliver.
     *
     * @param before one that leaves its place, and what waits for it, to this one; null if none
     * @return how many messages are replayed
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
            replayed = hub.groups.join(terms.group().get(), spec, subscriber, replay);
        } else {
            Set<TopicPattern> patterns = terms.patterns().patterns();
            replay.register(() -> patterns.forEach(p -> hub.router.add(p, subscriber)));
            closeInto(before, subscriber, terms);
            replayed = subscriber.open(replay.messages());
        }
        if (subscriber.isEnded()) {
            // Replaced or disconnected before it was in place.
            close(subscriber);
        } else {
            hub.events.notices.created(subscriber.id(), terms, subscriber.owner().user());
        }
        return replayed;
    }

    /**
     * Has a subscription go on under other terms and for another listener, with everything that
     * waits for it and is still wanted. It stays in place meanwhile, so that nothing passes it.
     *
     * @return how many messages are replayed; empty if it has ended meanwhile
     */
    public OptionalInt replace(
            Subscriber known,
            ListenerAdapter from,
            SubscriptionSpec spec,
            SubscriptionTerms terms,
            ListenerAdapter to,
            BacklogReplay replay) {
        if (!known.detachForReplacement(from)) {
            return OptionalInt.empty();
        }
        SubscriptionTerms before = known.terms();
        Runnable turning = () -> known.prepare(terms, to, replay.isWanted());
        boolean founds;
        if (before.group().isPresent() || terms.group().isPresent()) {
            founds = hub.groups.move(known, terms, spec, replay, turning);
        } else {
            founds = true;
            replay.register(
                    () -> {
                        reregister(known, before, terms);
                        turning.run();
                    });
        }
        int replayed = known.open(founds ? replay.messages() : List.of());
        from.end(null);
        hub.events.notices.deleted(from.id(), before, from.owner().user());
        if (known.isEnded()) {
            close(known);
        } else {
            hub.events.notices.created(to.id(), terms, to.owner().user());
        }
        return OptionalInt.of(replayed);
    }

    /** Files a subscription that was there before the node stopped; its listener is to come. */
    public void restore(Subscriber subscriber, List<UnifiedMessage> messages) {
        SubscriptionTerms terms = subscriber.terms();
        forceSlot();
        all.add(subscriber);
        subscriber.restore(messages);
        terms.patterns().patterns().forEach(pattern -> hub.router.add(pattern, subscriber));
    }

    /** Files a subscription that goes on under other terms. */
    public void reregister(
            Subscriber subscriber, SubscriptionTerms before, SubscriptionTerms after) {
        Set<TopicPattern> old = before.patterns().patterns();
        Set<TopicPattern> now = after.patterns().patterns();
        now.stream().filter(p -> !old.contains(p)).forEach(p -> hub.router.add(p, subscriber));
        old.stream().filter(p -> !now.contains(p)).forEach(p -> hub.router.remove(p, subscriber));
    }

    /**
     * Ends a subscription whose listener was taken away, and gives what waits for it to another one
     * that is in place and delivers nothing yet.
     *
     * @param before null if there is none
     * @param terms what the other one wants
     */
    public void closeInto(@Nullable Subscriber before, Subscriber heir, SubscriptionTerms terms) {
        if (before != null) {
            before.handOverTo(left -> heir.inherit(left, terms));
            close(before);
        }
    }

    /**
     * Ends a subscription; its listener is quiet when this returns.
     *
     * @return false if it had ended before
     */
    public boolean close(Subscriber subscriber) {
        boolean first = all.remove(subscriber);
        SubscriptionTerms terms = subscriber.terms();
        if (terms.group().isPresent()) {
            hub.groups.leave(terms.group().get(), subscriber);
        } else {
            terms.patterns().patterns().forEach(p -> hub.router.remove(p, subscriber));
        }
        List<UnifiedMessage> left = subscriber.end();
        subscriber.handOver(left);
        ListenerAdapter to = subscriber.listener();
        if (to != null) {
            to.end(subscriber.tooSlow());
        }
        if (first) {
            releaseSlot();
            hub.events.notices.deleted(subscriber.id(), terms, subscriber.owner().user());
        }
        return first;
    }

    /** All that there are. */
    public Stream<Subscriber> stream() {
        return all.stream();
    }

    public int size() {
        return all.size();
    }

    public void closeAll() {
        all.forEach(this::close);
    }
}
