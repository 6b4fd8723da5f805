package io.mpreg.engine.route;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.mpreg.api.Priority;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.topic.TopicChanges;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * Caches the routes of recent topics. A change invalidates the affected routes immediately and
 * leaves the others cached.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class RouteCache {

    /** The state of patterns and estimates, and the time, when a route was computed. */
    record Basis(TopicChanges.Mark mark, long estimates, long millis) {}

    /**
     * A cache entry.
     *
     * @param result the route
     * @param disabled the interests that would be targets if they were enabled
     * @param unused whether it was computed ahead of its first message, which then counts as the
     *     miss
     */
    record CachedRoute(
            RouteResult result,
            List<Interest> disabled,
            Basis basis,
            RouteMeters.Counters counters,
            AtomicBoolean unused) {}

    /** Targets that weigh as much as one more route, so that memory stays bounded. */
    private static final int TARGETS = 64;

    private final Cache<Key, CachedRoute> routes;
    private final TopicChanges changes = new TopicChanges();
    private final LatencyEstimates estimates;
    private final Clock clock;
    private final RecentRoutes recent;

    RouteCache(RouterSettings settings, Clock clock, LatencyEstimates estimates) {
        this.estimates = estimates;
        this.clock = clock;
        this.recent = new RecentRoutes(settings.cacheTtl().toMillis());
        this.routes =
                Caffeine.newBuilder()
                        .maximumWeight(settings.cacheRoutes())
                        .weigher((Key key, CachedRoute cached) -> weight(cached.result))
                        .expireAfterWrite(settings.cacheTtl())
                        .ticker(clock::nanos)
                        .executor(Runnable::run)
                        .build();
    }

    /* An index takes several times the space of its targets. */
    private static int weight(RouteResult route) {
        return 1 + route.targets().size() * (route.index().hasFilters() ? 4 : 1) / TARGETS;
    }

    /** Invalidates the routes of the topics that a pattern matches. */
    void changed(TopicPattern pattern) {
        changes.changed(pattern);
        recent.forget();
    }

    /** Evicts all routes, because stale ones still reference removed interests. */
    void clear() {
        recent.forget();
        routes.invalidateAll();
    }

    /** Returns the change log that validates cached answers. */
    TopicChanges changes() {
        return changes;
    }

    /** Returns the current basis. Call it before computing a route, so that no change is missed. */
    Basis basis(TopicName topic) {
        return new Basis(changes.mark(topic), estimates.version(), clock.millis());
    }

    /**
     * Returns a valid route from the front cache, or null. Only for routes that depend on topic and
     * kind alone.
     */
    @Nullable CachedRoute recent(UnifiedMessage message) {
        CachedRoute cached = recent.find(message);
        return cached != null && isValid(cached, message.topic()) ? cached : null;
    }

    /** Puts a route in the front cache. */
    void remember(UnifiedMessage message, CachedRoute cached) {
        recent.remember(message, cached);
    }

    @Nullable CachedRoute find(Key key, TopicName topic) {
        CachedRoute cached = routes.getIfPresent(key);
        if (cached == null) {
            return null;
        }
        if (!isValid(cached, topic)) {
            routes.asMap().remove(key, cached);
            return null;
        }
        return cached;
    }

    void put(Key key, CachedRoute cached) {
        routes.put(key, cached);
    }

    long size() {
        return routes.estimatedSize();
    }

    private boolean isValid(CachedRoute cached, TopicName topic) {
        if (cached.basis.estimates != estimates.version()
                || !changes.holds(cached.basis.mark, topic)) {
            return false;
        }
        // Interests are disabled and enabled without notice, so check them each time.
        List<Target> targets = cached.result.index().unfiltered();
        for (int i = 0; i < targets.size(); i++) {
            if (targets.get(i).interest().disabled().isPresent()) {
                return false;
            }
        }
        for (int i = 0; i < cached.disabled.size(); i++) {
            Optional<String> disabled = cached.disabled.get(i).disabled();
            if (disabled.isEmpty()) {
                return false;
            }
        }
        return true;
    }

    /** The key of a cached route. */
    static final class Key {

        private static final int PRIORITIES = Priority.values().length;

        private final TopicName topic;
        private final int rest;

        Key(TopicName topic, MessageKind kind, Priority priority) {
            this.topic = topic;
            this.rest = kind.ordinal() * PRIORITIES + priority.ordinal();
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Key that && rest == that.rest && topic.equals(that.topic);
        }

        @Override
        public int hashCode() {
            return topic.hashCode() * 31 + rest;
        }
    }

    /**
     * A small front cache that uses a message's timestamp instead of the clock. Any pattern change
     * clears it, so that it holds no removed interest.
     *
     * <p><b>Threads.</b> Safe for use by any number of threads. Topics that share a slot evict each
     * other.
     */
    private static final class RecentRoutes {

        private static final int SLOTS = 1 << 8;

        private record Recent(TopicName topic, MessageKind kind, CachedRoute cached) {}

        private final long lifeMillis;
        private volatile @Nullable AtomicReferenceArray<@Nullable Recent> slots;

        RecentRoutes(long lifeMillis) {
            this.lifeMillis = lifeMillis;
        }

        /**
         * Returns the route of an earlier message with the same topic and kind; it may be stale.
         */
        @SuppressWarnings("ReferenceEquality") // identity is cheaper, and a miss is harmless
        @Nullable CachedRoute find(UnifiedMessage message) {
            AtomicReferenceArray<@Nullable Recent> all = slots;
            if (all == null) {
                return null;
            }
            Recent recent = all.getAcquire(slot(message));
            if (recent == null
                    || recent.topic != message.topic()
                    || recent.kind != message.kind()) {
                return null;
            }
            long age = message.timestamp() - recent.cached.basis().millis();
            return age >= 0 && age < lifeMillis ? recent.cached : null;
        }

        void remember(UnifiedMessage message, CachedRoute cached) {
            AtomicReferenceArray<@Nullable Recent> all = slots;
            if (all == null) {
                all = new AtomicReferenceArray<>(SLOTS);
                slots = all;
            }
            all.setRelease(slot(message), new Recent(message.topic(), message.kind(), cached));
        }

        void forget() {
            if (slots != null) {
                slots = null;
            }
        }

        private static int slot(UnifiedMessage message) {
            int hash = message.topic().hashCode() * 31 + message.kind().ordinal();
            return (hash ^ hash >>> 16) & SLOTS - 1;
        }
    }
}
