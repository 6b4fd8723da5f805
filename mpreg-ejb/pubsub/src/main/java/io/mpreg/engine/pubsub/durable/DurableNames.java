package io.mpreg.engine.pubsub.durable;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.alert.ExpiryNotice;
import io.mpreg.engine.memory.RecentMap;
import io.mpreg.engine.pubsub.backlog.BacklogReplay;
import io.mpreg.engine.pubsub.deliver.ExchangeContext;
import io.mpreg.engine.pubsub.deliver.ListenerAdapter;
import io.mpreg.engine.pubsub.deliver.Subscriber;
import io.mpreg.engine.pubsub.deliver.SubscriptionHandle;
import io.mpreg.engine.pubsub.deliver.Subscriptions;
import io.mpreg.engine.pubsub.spi.SubscriptionTerms;
import io.mpreg.engine.time.Deadlines;
import io.mpreg.engine.time.Timers;
import io.mpreg.wire.text.LogText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The durable names that are not persistent. They stay registered without a listener and collect
 * messages, up to a capacity and a timeout.
 *
 * <p>A name is scoped to its user or, without a user, to its application.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class DurableNames {
    private static final int MAX_EXPIRED = 10_000;

    /** The timer of a name without a listener, and the monotonic time at which that has left. */
    private record Expiry(Timers.Timer timer, long sinceNanos) {}

    private final ExchangeContext shared;
    private final Subscriptions subscriptions;

    /** Changed under its own lock; acknowledgements read it without. */
    private final Map<String, Subscriber> names = new ConcurrentHashMap<>();

    private final Map<String, Expiry> expiries = new HashMap<>();

    /** The names that have expired at this node, until their subscribers return to it. */
    private final Set<String> expired = RecentMap.setOfLastAdded(MAX_EXPIRED);

    private volatile NameWatcher watcher = NameWatcher.NONE;

    public DurableNames(ExchangeContext shared, Subscriptions subscriptions) {
        this.shared = shared;
        this.subscriptions = subscriptions;
    }

    /** Returns the owners that have a name on this node. */
    public Stream<String> owners(String name) {
        String end = scoped("", name);
        return names.keySet().stream()
                .filter(key -> key.endsWith(end))
                .map(key -> key.substring(0, key.length() - end.length()));
    }

    /**
     * Opens a durable subscription, or resumes the one with that name.
     *
     * @param before the subscription to replace unless the request is refused; null for none
     * @param paused whether delivery waits for the messages of another node
     */
    public SubscriptionHandle attach(
            String name,
            SubscriptionSpec spec,
            SubscriptionTerms terms,
            ListenerAdapter listener,
            BacklogReplay replay,
            @Nullable SubscriptionHandle before,
            boolean paused) {
        Subscriber expected = admit(name, before);
        // Outside the lock, because this may wait for a running listener.
        Subscriber leaving = before == null ? null : detachReplaced(before);
        synchronized (names) {
            Subscriber known = active(name);
            if (known != expected) {
                changed(expected, known);
            }
            if (known != null) {
                if (paused) {
                    known.pause(true);
                }
                resume(name, known, spec, terms, leaving);
                return attached(name, known, listener, known.attach(terms, listener));
            }
            Subscriber fresh = new Subscriber(shared, terms, listener, slow -> drop(name, slow));

            names.put(name, fresh);
            fresh.pause(paused);
            int replayed = subscriptions.open(fresh, spec, replay, leaving);
            SubscriptionHandle handle = attached(name, fresh, listener, replayed);
            if (expired.remove(name)) {
                handle.noteGap();
            }
            return handle;
        }
    }

    /*
     * Detaches the listener of a replaced subscription. Returns the subscriber if its pending
     * messages must be taken over; a durable one keeps them.
     */
    private static @Nullable Subscriber detachReplaced(SubscriptionHandle before) {
        Subscriber leaving = before.nonDurable();
        if (leaving == null) {
            before.unsubscribe();
            return null;
        }
        if (!leaving.lifecycle().detachForReplacement(before.listener())) {
            return null;
        }
        before.listener().end(null);
        return leaving;
    }

    private @Nullable Subscriber active(String name) {
        Subscriber known = names.get(name);
        return known == null || known.isEnded() ? null : known;
    }

    /*
     * Runs all checks that may refuse the request. Returns the subscriber to resume, or reserves
     * a slot and returns null.
     */
    private @Nullable Subscriber admit(String name, @Nullable SubscriptionHandle before) {
        synchronized (names) {
            Subscriber known = active(name);
            if (known == null) {
                subscriptions.reserveSlot(before);
            }

            return known;
        }
    }

    /* Corrects slot if the name's subscriber has changed since admit(). */
    private void changed(@Nullable Subscriber expected, @Nullable Subscriber known) {
        if (known == null) {
            subscriptions.forceSlot();
        } else if (expected == null) {
            subscriptions.releaseSlot();
        }
    }

    /* Prepares an existing name for its next listener. */
    private void resume(
            String name,
            Subscriber known,
            SubscriptionSpec spec,
            SubscriptionTerms terms,
            @Nullable Subscriber leaving) {
        ListenerAdapter before = known.listener();
        if (before != null) {
            known.lifecycle().detachAndWait(before);
            before.end(takenOver(shared, spec.durable().orElse(name), before));
        }
        cancel(expiries.remove(name));

        subscriptions.reregister(known, known.terms(), terms);
        subscriptions.closeInto(leaving, known, terms);
    }

    private SubscriptionHandle attached(
            String name, Subscriber subscriber, ListenerAdapter listener, int replayed) {
        watcher.changed(name, NameWatcher.Change.ATTACHED);
        return new SubscriptionHandle(
                listener, subscriber, replayed, true, (left, from) -> detach(name, left, from));
    }

    private boolean detach(String name, Subscriber subscriber, ListenerAdapter listener) {
        if (!subscriber.lifecycle().detach(listener)) {
            return false;
        }
        listener.end(null);
        expireLater(name, subscriber);
        return true;
    }

    /** Returns the error of a listener whose name another has taken. */
    public static MpregException takenOver(
            ExchangeContext shared, String name, ListenerAdapter from) {
        return MpregException.of(
                ErrorCode.CONFLICT,
                "subscription '"
                        + from.id()
                        + "' on node '"
                        + shared.node.node()
                        + "' has ended: another subscription has taken over its durable name '"
                        + name
                        + "', which allows only one at a time. Give each subscriber a name of its"
                        + " own, or have them share the messages as a group",
                Map.of("subscription", from.id(), "durable", name));
    }

    private void expireLater(String name, Subscriber subscriber) {
        Timers.Timer expiry =
                shared.platform
                        .timers()
                        .schedule(
                                shared.settings.durableTime(),
                                () ->
                                        shared.platform
                                                .workers()
                                                .execute(() -> expire(name, subscriber)));
        synchronized (names) {
            cancel(expiries.put(name, new Expiry(expiry, shared.platform.clock().nanos())));
            if (!subscriber.isDetached()) {
                cancel(expiries.remove(name));
            } else if (names.get(name) == subscriber) {
                watcher.changed(name, NameWatcher.Change.DETACHED);
            }
        }
    }

    private static void cancel(@Nullable Expiry expiry) {
        if (expiry != null) {
            Timers.cancel(expiry.timer);
        }
    }

    private void expire(String name, Subscriber subscriber) {
        remove(name, subscriber, () -> expired.add(name));
    }

    /**
     * Returns the names that are about to be deleted.
     *
     * @param subject yields the subject of an alert from the owner of a name
     */
    public List<ExpiryNotice> expiring(UnaryOperator<String> subject) {
        long lifetime = Deadlines.millis(shared.settings.durableTime());
        long now = shared.platform.clock().nanos();
        List<ExpiryNotice> all = new ArrayList<>();
        synchronized (names) {
            expiries.forEach(
                    (name, expiry) -> {
                        long idle = TimeUnit.NANOSECONDS.toMillis(now - expiry.sinceNanos);
                        if (ExpiryNotice.isDue(idle, lifetime) && names.containsKey(name)) {
                            String plain = plain(name);
                            all.add(
                                    new ExpiryNotice(
                                            subject.apply(
                                                    name.substring(
                                                            0, name.length() - plain.length() - 1)),
                                            "durable name '" + LogText.of(plain) + "'",
                                            "make it persistent, and declare it",
                                            lifetime - idle));
                        }
                    });
        }
        return all;
    }

    /** Removes a name with its messages, unless it has a listener. */
    public void remove(String name, Subscriber subscriber) {
        remove(name, subscriber, () -> {});
    }

    private void remove(String name, Subscriber subscriber, Runnable underLock) {
        synchronized (names) {
            if (!subscriber.isDetached() || !names.remove(name, subscriber)) {
                return;
            }
            cancel(expiries.remove(name));
            underLock.run();

            watcher.changed(name, NameWatcher.Change.REMOVED);
        }
        subscriptions.close(subscriber);
    }

    private void drop(String name, Subscriber subscriber) {

        synchronized (names) {
            if (names.remove(name, subscriber)) {

                watcher.changed(name, NameWatcher.Change.REMOVED);
            }
        }
        subscriptions.close(subscriber);
    }

    /** Reports the present names, which have no listeners yet, and then each change. */
    public void watch(NameWatcher cluster) {
        synchronized (names) {
            watcher = cluster;
            names.keySet().forEach(name -> cluster.changed(name, NameWatcher.Change.DETACHED));
        }
    }

    /**
     * Applies a function to the subscriber of a name while nobody can attach; empty if there is
     * none.
     */
    public <T> Optional<T> with(String name, Function<Subscriber, T> action) {
        synchronized (names) {
            return Optional.ofNullable(active(name)).map(action);
        }
    }

    /** Creates a name without a listener, unless it exists. */
    public void adopt(String name, SubscriptionSpec spec) {
        synchronized (names) {
            if (active(name) == null) {
                subscriptions.reserveSlot(null);
                Subscriber subscriber =
                        new Subscriber(
                                shared,
                                plain(name),
                                SubscriptionTerms.of(spec, shared.settings),
                                slow -> drop(name, slow));
                names.put(name, subscriber);
                subscriptions.adopt(subscriber);
                expireLater(name, subscriber);
            }
        }
    }

    /** Ends the listener of a name that a subscriber on another node takes over. */
    public void displace(String name, Subscriber subscriber) {
        ListenerAdapter before = subscriber.listener();
        if (before != null && subscriber.lifecycle().detachAndWait(before)) {
            before.end(takenOver(shared, plain(name), before));
            expireLater(name, subscriber);
        }
    }

    /** Returns the name under which the node knows an owner's name. */
    public static String scoped(String owner, String plain) {
        return owner + '\n' + plain;
    }

    /** Returns a name without its owner. */
    public static String plain(String name) {
        return name.substring(name.indexOf('\n') + 1);
    }
}
