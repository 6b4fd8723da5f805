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
import org.jspecify.annotations.Nullable;

/**
 * The subscriptions with durable names: they stay in place while their listener is away, and keep
 * what comes, up to a limit and for a limited time; on demand beyond a restart of the node.
 *
 * <p>A name belongs to the user who first used it, or without a user to the application.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class DurableNames implements AutoCloseable {

    private final ExchangeContext hub;
    private final Subscriptions subscriptions;
    private final DurableStore store;
    private final Map<String, Subscriber> names = new HashMap<>();
    private final Map<String, Timers.Timer> expiries = new HashMap<>();

    public DurableNames(ExchangeContext hub, Subscriptions subscriptions, DurableStore store) {
        this.hub = hub;
        this.subscriptions = subscriptions;
        this.store = store;
    }

    /** Puts the names in place that the store has kept. */
    public void restore() {
        Map<String, Recovered> all = new LinkedHashMap<>();
        store.replay(
                new DurableStore.Visitor() {
                    @Override
                    public void name(String name, SubscriptionSpec spec) {
                        StoredMessages custody = new StoredMessages(hub, store, name);
                        all.put(name, new Recovered(spec, custody, new ArrayList<>()));
                    }

                    @Override
                    public void message(
                            String name, UnifiedMessage message, DurableStore.Ticket ticket) {
                        Recovered known = all.get(name);
                        if (known == null) {
                            ticket.release();
                        } else {
                            known.custody.recover(message, ticket);
                            known.messages.add(message);
                        }
                    }
                });
        all.forEach(this::restore);
    }

    private void restore(String name, Recovered recovered) {
        SubscriptionTerms terms = SubscriptionTerms.of(recovered.spec, hub.settings);
        String id = recovered.spec.durable().orElse(name);
        Subscriber subscriber =
                new Subscriber(hub, id, terms, recovered.custody, slow -> drop(name, slow));
        synchronized (names) {
            names.put(name, subscriber);
        }
        subscriptions.restore(subscriber, recovered.messages);
        expireLater(name, subscriber);
    }

    /**
     * Opens a durable subscription, or goes on with the one of that name.
     *
     * @param before whose place it takes, unless it is refused; null if there is none
     */
    public SubscriptionHandle attach(
            String name,
            SubscriptionSpec spec,
            SubscriptionTerms terms,
            ListenerAdapter outlet,
            BacklogReplay replay,
            @Nullable SubscriptionHandle before) {
        Subscriber expected = admit(name, spec, before);
        // Without the lock, since its listener may be at work.
        Subscriber leaving = before == null ? null : detachReplaced(before);
        synchronized (names) {
            Subscriber known = active(name);
            if (known != expected) {
                changed(name, spec, expected, known);
            }
            if (known != null) {
                return resume(name, known, spec, terms, outlet, leaving);
            }
            Subscriber fresh =
                    new Subscriber(
                            hub,
                            terms,
                            outlet,
                            persistence(name, spec.persistent()),
                            slow -> drop(name, slow));
            names.put(name, fresh);
            int replayed = subscriptions.open(fresh, spec, replay, leaving);
            return handle(name, fresh, outlet, replayed);
        }
    }

    /*
     * Takes the listener away from a subscription that leaves its place. One with a durable name
     * goes on; what waits for another one is to be taken over.
     */
    private static @Nullable Subscriber detachReplaced(SubscriptionHandle before) {
        Subscriber leaving = before.nonDurable();
        if (leaving == null) {
            before.unsubscribe();
            return null;
        }
        if (!leaving.detachForReplacement(before.listener())) {
            return null;
        }
        before.listener().end(null);
        return leaving;
    }

    private @Nullable Subscriber active(String name) {
        Subscriber known = names.get(name);
        return known == null || known.isEnded() ? null : known;
    }

    /* All that may refuse it. Returns the one that goes on; if there is none, room is taken. */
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

    /* The one that was to go on has gone since then, or another one has come. */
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

    private SubscriptionHandle resume(
            String name,
            Subscriber known,
            SubscriptionSpec spec,
            SubscriptionTerms terms,
            ListenerAdapter outlet,
            @Nullable Subscriber leaving) {
        ListenerAdapter before = known.listener();
        if (before != null) {
            known.detachAndWait(before);
            before.end(takenOver(spec.durable().orElse(name), before));
        }
        cancel(expiries.remove(name));
        if (spec.persistent() != known.isPersistent()) {
            known.persistIn(persistence(name, spec.persistent()));
            if (!spec.persistent()) {
                store.forget(name);
            }
        }
        subscriptions.reregister(known, known.terms(), terms);
        subscriptions.closeInto(leaving, known, terms);
        int replayed = known.attach(terms, outlet);
        return handle(name, known, outlet, replayed);
    }

    private @Nullable PersistentMessages persistence(String name, boolean persistent) {
        return persistent ? new StoredMessages(hub, store, name) : null;
    }

    private SubscriptionHandle handle(
            String name, Subscriber subscriber, ListenerAdapter outlet, int replayed) {
        return new SubscriptionHandle(
                outlet, subscriber, replayed, true, (left, from) -> detach(name, left, from));
    }

    private boolean detach(String name, Subscriber subscriber, ListenerAdapter outlet) {
        if (!subscriber.detach(outlet)) {
            return false;
        }
        outlet.end(null);
        expireLater(name, subscriber);
        return true;
    }

    private MpregException takenOver(String name, ListenerAdapter from) {
        return MpregException.of(
                ErrorCode.CONFLICT,
                "subscription '"
                        + from.id()
                        + "' on node '"
                        + hub.node.node()
                        + "' has ended: another one has taken over its durable name '"
                        + name
                        + "', which one at a time can have. Give each subscriber a name of its"
                        + " own, or have them share the messages as a group",
                Map.of("subscription", from.id(), "durable", name));
    }

    private void expireLater(String name, Subscriber subscriber) {
        Timers.Timer expiry =
                hub.platform
                        .timers()
                        .schedule(
                                hub.settings.durableTime(),
                                () ->
                                        hub.platform
                                                .workers()
                                                .execute(() -> expire(name, subscriber)));
        synchronized (names) {
            cancel(expiries.put(name, expiry));
            if (!subscriber.isDetached()) {
                cancel(expiries.remove(name));
            }
        }
    }

    private void expire(String name, Subscriber subscriber) {
        synchronized (names) {
            if (!subscriber.isDetached() || !names.remove(name, subscriber)) {
                return;
            }
            expiries.remove(name);
            store.forget(name);
        }
        subscriptions.close(subscriber);
    }

    /* A persistent name goes on without its slow listener; another one goes with it. */
    private void drop(String name, Subscriber subscriber) {
        ListenerAdapter slow = subscriber.listener();
        if (subscriber.isPersistent() && slow != null) {
            MpregException why = subscriber.tooSlow();
            if (subscriber.detachAndWait(slow)) {
                slow.end(why);
                expireLater(name, subscriber);
            }
            return;
        }
        synchronized (names) {
            if (names.remove(name, subscriber)) {
                store.forget(name);
            }
        }
        subscriptions.close(subscriber);
    }

    /** Brings to the store what is still on its way; to be called when everyone is quiet. */
    @Override
    public void close() {
        store.close();
    }

    private static void cancel(Timers.@Nullable Timer timer) {
        if (timer != null) {
            timer.cancel();
        }
    }

    /** A name that the store has kept. */
    private record Recovered(
            SubscriptionSpec spec, StoredMessages custody, List<UnifiedMessage> messages) {}
}
