package io.mpreg.jcache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.cache.Cache;
import javax.cache.configuration.MutableCacheEntryListenerConfiguration;
import javax.cache.event.CacheEntryCreatedListener;
import javax.cache.event.CacheEntryEvent;
import javax.cache.event.CacheEntryExpiredListener;
import javax.cache.event.CacheEntryRemovedListener;
import javax.cache.event.CacheEntryUpdatedListener;

/** A listener that notes each event as {@code TYPE key old>new}. */
final class SeenEvents
        implements CacheEntryCreatedListener<Object, Object>,
                CacheEntryUpdatedListener<Object, Object>,
                CacheEntryRemovedListener<Object, Object>,
                CacheEntryExpiredListener<Object, Object> {
    final List<String> lines = new CopyOnWriteArrayList<>();

    static SeenEvents of(Cache<Object, Object> cache, boolean synchronous) {
        SeenEvents events = new SeenEvents();
        cache.registerCacheEntryListener(
                new MutableCacheEntryListenerConfiguration<>(
                        () -> events, null, true, synchronous));
        return events;
    }

    void awaitExactly(String... expected) {
        await().pollInterval(Duration.ofMillis(5))
                .untilAsserted(() -> assertThat(lines).containsExactly(expected));
    }

    private void note(Iterable<CacheEntryEvent<?, ?>> events) {
        events.forEach(
                e ->
                        lines.add(
                                e.getEventType()
                                        + " "
                                        + e.getKey()
                                        + " "
                                        + e.getOldValue()
                                        + ">"
                                        + e.getValue()));
    }

    @Override
    public void onCreated(Iterable<CacheEntryEvent<?, ?>> events) {
        note(events);
    }

    @Override
    public void onUpdated(Iterable<CacheEntryEvent<?, ?>> events) {
        note(events);
    }

    @Override
    public void onRemoved(Iterable<CacheEntryEvent<?, ?>> events) {
        note(events);
    }

    @Override
    public void onExpired(Iterable<CacheEntryEvent<?, ?>> events) {
        note(events);
    }
}
