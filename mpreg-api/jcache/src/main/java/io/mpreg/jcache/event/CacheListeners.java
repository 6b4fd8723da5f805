package io.mpreg.jcache.event;

import io.mpreg.api.Correlation;
import io.mpreg.api.ErrorCode;
import io.mpreg.api.Message;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.cache.EntryEvent;
import io.mpreg.api.cache.GuardedRegions;
import io.mpreg.api.spi.CleanCall;
import io.mpreg.api.topic.Subscription;
import io.mpreg.jcache.codec.EntryCodec;
import io.mpreg.jcache.codec.StoredKey;
import io.mpreg.jcache.link.RegionLink;
import io.mpreg.jcache.link.Warnings;
import io.mpreg.jcache.turn.Claim;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import javax.cache.Cache;
import javax.cache.configuration.CacheEntryListenerConfiguration;
import javax.cache.event.CacheEntryListenerException;
import javax.cache.event.EventType;
import org.jspecify.annotations.Nullable;

/**
 * The listeners of one cache object. Each has a subscription to the region's events, with the
 * node's bounded buffer. A synchronous listener gets this object's own changes on the changing
 * thread instead; they carry a correlation id, by which its subscription skips them.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @param <K> the keys
 * @param <V> the values
 */
public final class CacheListeners<K, V> implements AutoCloseable {
    /** The end of the id of a removal that stands for an expiry. */
    private static final String EXPIRY = "-jcache-expiry";

    private final Cache<K, V> source;
    private final RegionLink link;
    private final EntryCodec<K, V> codec;
    private final Warnings failures;
    private final Warnings gaps;
    private final String mark = "jcache-" + UUID.randomUUID();
    private final List<RegisteredListener<K, V>> all = new CopyOnWriteArrayList<>();
    private volatile List<RegisteredListener<K, V>> synchronous = List.of();

    /** Creates the listeners of a cache, which has none yet. */
    public CacheListeners(
            Cache<K, V> source, String cache, RegionLink link, EntryCodec<K, V> codec) {
        this.source = source;
        this.link = link;
        this.codec = codec;
        this.failures = new Warnings(ErrorCode.EXECUTION_FAILED, cache, "a listener has failed");
        this.gaps =
                new Warnings(
                        ErrorCode.LIMIT_REACHED,
                        cache,
                        "a listener has missed a run of events, and subscribes again");
    }

    /** Adds a listener. It gets the events of a node that comes later. */
    public void add(CacheEntryListenerConfiguration<K, V> configuration) {
        if (GuardedRegions.isGuarded(link.name())) {
            throw MpregException.of(
                    ErrorCode.BAD_CONFIGURATION,
                    "the guarded region '"
                            + link.name()
                            + "' publishes no events, so its cache can have no listener");
        }
        all.add(new RegisteredListener<>(configuration));
        sort();
        try {
            link.subscribe(client -> all.forEach(listener -> follow(listener, client)));
        } catch (RuntimeException refused) {
            remove(configuration);
            throw refused;
        }
    }

    /** Removes and closes a listener, if it is there. */
    public void remove(CacheEntryListenerConfiguration<K, V> configuration) {
        for (RegisteredListener<K, V> listener : List.copyOf(all)) {
            if (listener.configuration.equals(configuration) && all.remove(listener)) {
                sort();
                listener.close();
            }
        }
    }

    private synchronized void sort() {
        synchronous =
                all.stream().filter(listener -> listener.configuration.isSynchronous()).toList();
    }

    private void follow(RegisteredListener<K, V> listener, MpregClient client) {
        listener.follow(client, next -> subscribe(listener, next));
    }

    private Subscription subscribe(RegisteredListener<K, V> listener, MpregClient client) {
        Subscription subscription =
                client.topics()
                        .<Payload>subscribe(
                                EntryEvent.subscription(link.name()),
                                Payload.class,
                                message ->
                                        link.node().inContext(() -> received(listener, message)));
        subscription
                .ended()
                .exceptionally(
                        failure -> {
                            gaps.add(String.valueOf(failure.getMessage()));
                            listener.forget(client);
                            link.resubscribe();
                            return null;
                        });
        return subscription;
    }

    private void received(RegisteredListener<K, V> listener, Message<Payload> message) {
        EntryEvent change = EntryEvent.of(message);
        String cause = message.headers().correlationId().orElse("");
        boolean expired = change.kind() == EntryEvent.Kind.EXPIRED;
        if (change.kind() == EntryEvent.Kind.INVALIDATED
                || change.kind() == EntryEvent.Kind.EVICTED
                || Claim.isClaim(change.key())
                || (!expired && cause.startsWith(mark) && listener.configuration.isSynchronous())) {
            return;
        }
        // The listener's own changes must not pass for those of the event's cause.
        Object before =
                Correlation.enter(cause.startsWith("jcache-") ? null : Correlation.capture());
        try {
            MpregEntryEvent<K, V> event =
                    event(
                            change.key(),
                            change.oldValue().orElse(null),
                            change.value().orElse(null),
                            expired || cause.endsWith(EXPIRY));
            if (event != null) {
                CleanCall.run(() -> listener.tell(event));
            }
        } catch (RuntimeException e) {
            failures.add(e.toString());
        } finally {
            Correlation.leave(before);
        }
    }

    private @Nullable MpregEntryEvent<K, V> event(
            String name, @Nullable Payload before, @Nullable Payload after, boolean expired) {
        Payload either = after != null ? after : before;
        K key = either == null ? null : codec.keyOf(name, either);
        if (key == null) {
            return null;
        }
        StoredKey stored = codec.key(key);
        V old = codec.decode(stored, before);
        V value = codec.decode(stored, after);
        if (value != null) {
            return new MpregEntryEvent<>(
                    source, old == null ? EventType.CREATED : EventType.UPDATED, key, value, old);
        }
        return old == null
                ? null
                : new MpregEntryEvent<>(
                        source, expired ? EventType.EXPIRED : EventType.REMOVED, key, old, old);
    }

    /** Returns whether a change must be told on its own thread. */
    public boolean hasSynchronous() {
        return !synchronous.isEmpty();
    }

    /**
     * Makes a change that {@link #tell} will report.
     *
     * @param expiry whether it removes an entry because its lifetime is over
     */
    public <T> T marked(boolean expiry, Supplier<T> change) {
        return expiry || hasSynchronous()
                ? Correlation.call(expiry ? mark + EXPIRY : mark, change)
                : change.get();
    }

    /**
     * Tells all synchronous listeners of a change.
     *
     * @throws CacheEntryListenerException the first failure, once all have been told
     */
    public void tell(
            String name, @Nullable Payload before, @Nullable Payload after, boolean expiry) {
        CacheEntryListenerException first = null;
        for (RegisteredListener<K, V> listener : synchronous) {
            try {
                MpregEntryEvent<K, V> event = event(name, before, after, expiry);
                if (event != null) {
                    listener.tell(event);
                }
            } catch (RuntimeException e) {
                if (first == null) {
                    first =
                            e instanceof CacheEntryListenerException typed
                                    ? typed
                                    : new CacheEntryListenerException(e);
                } else {
                    failures.add(e.toString());
                }
            }
        }
        if (first != null) {
            throw first;
        }
    }

    @Override
    public void close() {
        all.forEach(listener -> remove(listener.configuration));
    }
}
