package io.mpreg.engine.pubsub.durable;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.pubsub.backlog.BacklogReplay;
import io.mpreg.engine.pubsub.buffer.PersistentMessages;
import io.mpreg.engine.pubsub.deliver.ExchangeContext;
import io.mpreg.engine.pubsub.deliver.ListenerAdapter;
import io.mpreg.engine.pubsub.deliver.Subscriber;
import io.mpreg.engine.pubsub.deliver.SubscriptionHandle;
import io.mpreg.engine.pubsub.deliver.Subscriptions;
import io.mpreg.engine.pubsub.spi.DurableStore;
import io.mpreg.engine.pubsub.spi.SubscriptionTerms;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.time.Timers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The subscriptions with durable names. They stay registered without a listener and collect
 * messages, up to a capacity and a timeout. Persistent ones also survive a restart.
 *
 * <p>A name is scoped to its user or, without a user, to its application.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class DurableNames implements AutoCloseable {

    private final ExchangeContext shared;
    private final Subscriptions subscriptions;
    private final DurableStore store;

    /** Changed under its own lock; acknowledgements read it without. */
    private final Map<String, Subscriber> names = new ConcurrentHashMap<>();

    private final Map<String, Timers.Timer> expiries = new HashMap<>();

    private volatile NameWatcher watcher = NameWatcher.NONE;

    public DurableNames(ExchangeContext shared, Subscriptions subscriptions, DurableStore store) {
        this.shared = shared;
        this.subscriptions = subscriptions;
        this.store = store;
    }

    /** Registers the names that are in the store. */
    public void restore() {
        Map<String, Recovered> all = new LinkedHashMap<>();
        store.replay(
                new DurableStore.Visitor() {
                    @Override
                    public void name(String name, SubscriptionSpec spec) {
                        StoredMessages persistence = new StoredMessages(shared, store, name);
                        all.put(name, new Recovered(spec, persistence, new ArrayList<>()));
                    }

                    @Override
                    public void message(
                            String name, UnifiedMessage message, DurableStore.Ticket ticket) {
                        Recovered known = all.get(name);
                        if (known == null) {
                            ticket.release();
                        } else {
                            known.persistence.recover(message, ticket);
                            known.messages.add(message);
                        }
                    }
                });
        all.forEach((name, one) -> restore(name, one.spec, one.persistence, one.messages));
    }

    private void restore(
            String name,
            SubscriptionSpec spec,
            @Nullable PersistentMessages persistence,
            List<UnifiedMessage> messages) {
        SubscriptionTerms terms = SubscriptionTerms.of(spec, shared.settings);
        String id = spec.durable().orElse(name);
        Subscriber subscriber =
                new Subscriber(shared, id, terms, persistence, slow -> drop(name, slow));
        synchronized (names) {
            names.put(name, subscriber);
        }
        subscriptions.restore(subscriber, messages);
        expireLater(name, subscriber);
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
        Subscriber expected = admit(name, spec, before);
        if (before != null && expected != null) {
            expected.lifecycle().bequeath(before.listener(), listener);
        }
        // Outside the lock, because this may wait for a running listener.
        Subscriber leaving = before == null ? null : detachReplaced(before);
        synchronized (names) {
            Subscriber known = active(name);
            if (known != expected) {
                changed(name, spec, expected, known);
            }
            if (known != null) {
                if (paused) {
                    known.pause(true);
                }
                resume(name, known, spec, terms, leaving);
                return attached(name, known, listener, known.attach(terms, listener));
            }
            Subscriber fresh =
                    new Subscriber(
                            shared,
                            terms,
                            listener,
                            persistence(name, spec.persistent()),
                            slow -> drop(name, slow));
            names.put(name, fresh);
            fresh.pause(paused);
            int replayed = subscriptions.open(fresh, spec, replay, leaving);
            return attached(name, fresh, listener, replayed);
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
    private @Nullable Subscriber admit(
            String name, SubscriptionSpec spec, @Nullable SubscriptionHandle before) {
        synchronized (names) {
            Subscriber known = active(name);
            if (known == null) {
                subscriptions.reserveSlot(before);
            }
            try {
                if (spec.persistent()) {
                    store.define(name, spec);
                }
            } catch (RuntimeException e) {
                if (known == null) {
                    subscriptions.releaseSlot();
                }
                throw e;
            }
            return known;
        }
    }

    /* Corrects slot and store if the name's subscriber has changed since admit(). */
    private void changed(
            String name,
            SubscriptionSpec spec,
            @Nullable Subscriber expected,
            @Nullable Subscriber known) {
        if (known == null) {
            subscriptions.forceSlot();
        } else if (expected == null) {
            subscriptions.releaseSlot();
        }
        if (spec.persistent()) {
            store.define(name, spec);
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
            before.end(takenOver(spec.durable().orElse(name), before));
        }
        Timers.cancel(expiries.remove(name));
        if (spec.persistent() != known.isPersistent()) {
            known.persistIn(persistence(name, spec.persistent()));
            if (!spec.persistent()) {
                store.forget(name);
            }
        }
        subscriptions.reregister(known, known.terms(), terms);
        subscriptions.closeInto(leaving, known, terms);
    }

    private @Nullable PersistentMessages persistence(String name, boolean persistent) {
        return persistent ? new StoredMessages(shared, store, name) : null;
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

    private MpregException takenOver(String name, ListenerAdapter from) {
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
                                                .execute(() -> remove(name, subscriber)));
        synchronized (names) {
            Timers.cancel(expiries.put(name, expiry));
            if (!subscriber.isDetached()) {
                Timers.cancel(expiries.remove(name));
            } else if (names.get(name) == subscriber) {
                watcher.changed(name, NameWatcher.Change.DETACHED);
            }
        }
    }

    /** Ends the messages of a name up to a mark, without blocking. Unknown ones have no effect. */
    public void acknowledge(String name, long mark) {
        Subscriber known = active(name);
        if (known != null) {
            known.acknowledge(mark);
        }
    }

    /** Removes a name with its messages, unless it has a listener. */
    public void remove(String name, Subscriber subscriber) {
        synchronized (names) {
            if (!subscriber.isDetached() || !names.remove(name, subscriber)) {
                return;
            }
            Timers.cancel(expiries.remove(name));
            store.forget(name);
            watcher.changed(name, NameWatcher.Change.REMOVED);
        }
        subscriptions.close(subscriber);
    }

    /* A persistent name loses only its slow listener; any other name ends with it. */
    private void drop(String name, Subscriber subscriber) {
        ListenerAdapter slow = subscriber.listener();
        if (subscriber.isPersistent() && slow != null) {
            MpregException why = subscriber.lifecycle().tooSlow();
            if (subscriber.lifecycle().detachAndWait(slow)) {
                slow.end(why);
                expireLater(name, subscriber);
            }
            return;
        }
        synchronized (names) {
            if (names.remove(name, subscriber)) {
                store.forget(name);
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
                admit(name, spec, null);
                restore(name, spec, persistence(name, spec.persistent()), List.of());
                // Both steps have taken a slot.
                subscriptions.releaseSlot();
            }
        }
    }

    /** Ends the listener of a name that a subscriber on another node takes over. */
    public void displace(String name, Subscriber subscriber) {
        ListenerAdapter before = subscriber.listener();
        if (before != null && subscriber.lifecycle().detachAndWait(before)) {
            before.end(takenOver(plain(name), before));
            expireLater(name, subscriber);
        }
    }

    /** Returns a name without its owner. */
    public static String plain(String name) {
        return name.substring(name.indexOf('\n') + 1);
    }

    /** Flushes and closes the store. Call it when no listener is running. */
    @Override
    public void close() {
        store.close();
    }

    /** A name that was read from the store. */
    private record Recovered(
            SubscriptionSpec spec, StoredMessages persistence, List<UnifiedMessage> messages) {}
}
