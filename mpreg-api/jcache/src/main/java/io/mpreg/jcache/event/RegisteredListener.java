package io.mpreg.jcache.event;

import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.topic.Subscription;
import io.mpreg.jcache.link.Customizations;
import java.util.List;
import java.util.function.Function;
import javax.cache.configuration.CacheEntryListenerConfiguration;
import javax.cache.event.CacheEntryCreatedListener;
import javax.cache.event.CacheEntryEvent;
import javax.cache.event.CacheEntryEventFilter;
import javax.cache.event.CacheEntryExpiredListener;
import javax.cache.event.CacheEntryListener;
import javax.cache.event.CacheEntryRemovedListener;
import javax.cache.event.CacheEntryUpdatedListener;
import javax.cache.event.EventType;
import org.jspecify.annotations.Nullable;

/**
 * One listener with its filter and its subscription.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class RegisteredListener<K, V> {
    final CacheEntryListenerConfiguration<K, V> configuration;
    private final CacheEntryListener<K, V> listener;
    private final @Nullable CacheEntryEventFilter<? super K, ? super V> filter;
    private @Nullable MpregClient client;
    private @Nullable Subscription subscription;
    private boolean closed;

    @SuppressWarnings("unchecked") // a listener only reads keys and values
    RegisteredListener(CacheEntryListenerConfiguration<K, V> configuration) {
        this.configuration = configuration;
        listener = (CacheEntryListener<K, V>) configuration.getCacheEntryListenerFactory().create();
        var filters = configuration.getCacheEntryEventFilterFactory();
        filter = filters == null ? null : filters.create();
    }

    /** Subscribes, unless it has done so with this client. */
    @SuppressWarnings("ReferenceEquality") // the same instance
    synchronized void follow(MpregClient next, Function<MpregClient, Subscription> subscriber) {
        if (!closed && client != next) {
            subscription = subscriber.apply(next);
            client = next;
        }
    }

    /** Notes that the node has ended the subscription of a client. */
    @SuppressWarnings("ReferenceEquality") // the same instance
    synchronized void forget(MpregClient ended) {
        if (client == ended) {
            client = null;
        }
    }

    void tell(MpregEntryEvent<K, V> event) {
        List<CacheEntryEvent<? extends K, ? extends V>> one = List.of(event);
        EventType type = event.getEventType();
        if (type == EventType.CREATED
                && listener instanceof CacheEntryCreatedListener<K, V> created
                && passes(event)) {
            created.onCreated(one);
        } else if (type == EventType.UPDATED
                && listener instanceof CacheEntryUpdatedListener<K, V> updated
                && passes(event)) {
            updated.onUpdated(one);
        } else if (type == EventType.REMOVED
                && listener instanceof CacheEntryRemovedListener<K, V> removed
                && passes(event)) {
            removed.onRemoved(one);
        } else if (type == EventType.EXPIRED
                && listener instanceof CacheEntryExpiredListener<K, V> expired
                && passes(event)) {
            expired.onExpired(one);
        }
    }

    private boolean passes(MpregEntryEvent<K, V> event) {
        return filter == null || filter.evaluate(event);
    }

    void close() {
        Subscription last;
        synchronized (this) {
            closed = true;
            last = subscription;
        }
        try {
            if (last != null) {
                last.close();
            }
        } catch (MpregException nodeIsGone) {
            // The subscription has ended with it.
        }
        Customizations.close(listener);
        Customizations.close(filter);
    }
}
