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
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * The routes of the latest topics. A route that something has changed for is not found any more
 * from that moment on; all others stay.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class RouteCache {

    /** How things stood when a route was looked for, and when that was. */
    record Basis(TopicChanges.Mark mark, long estimates, long millis) {}

    /**
     * A kept route.
     *
     * @param result the route
     * @param disabled those who would be on it if they were not disabled
     */
    record CachedRoute(
            RouteResult result,
            List<Interest> disabled,
            Basis basis,
            RouteMeters.Counters counters) {}

    /** For every so many targets more a route counts as one more, so that memory is bounded. */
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
                        .weigher(
                                (Key key, CachedRoute kept) ->
                                        1 + kept.result.targets().size() / TARGETS)
                        .expireAfterWrite(settings.cacheTtl())
                        .ticker(clock::nanos)
                        .executor(Runnable::run)
                        .build();
    }

    /** Something has changed for the topics that a pattern matches. */
    void changed(TopicPattern pattern) {
        changes.changed(pattern);
        recent.forget();
    }

    /** Lets go of all routes: they hold their targets, also those that have gone. */
    void clear() {
        recent.forget();
        routes.invalidateAll();
    }

    /** What tells whether an answer about a topic still holds. */
    TopicChanges changes() {
        return changes;
    }

    /** Asked before a route is looked for, so that no change is missed. */
    Basis basis(TopicName topic) {
        return new Basis(changes.mark(topic), estimates.version(), clock.millis());
    }

    /** The route of a message whose topic and kind say it all, if one like it came lately. */
    @Nullable CachedRoute recent(UnifiedMessage message) {
        CachedRoute kept = recent.find(message);
        return kept != null && isValid(kept, message.topic()) ? kept : null;
    }

    /** Makes a kept route easy to find for the next message like this one. */
    void remember(UnifiedMessage message, CachedRoute kept) {
        recent.remember(message, kept);
    }

    @Nullable CachedRoute find(Key key, TopicName topic) {
        CachedRoute kept = routes.getIfPresent(key);
        if (kept == null) {
            return null;
        }
        if (!isValid(kept, topic)) {
            routes.asMap().remove(key, kept);
            return null;
        }
        return kept;
    }

    void put(Key key, CachedRoute kept) {
        routes.put(key, kept);
    }

    long size() {
        return routes.estimatedSize();
    }

    private boolean isValid(CachedRoute kept, TopicName topic) {
        if (kept.basis.estimates != estimates.version() || !changes.holds(kept.basis.mark, topic)) {
            return false;
        }
        // Whether someone is disabled is asked anew each time: it changes without notice.
        List<Target> targets = kept.result.targets();
        for (int i = 0; i < targets.size(); i++) {
            if (targets.get(i).interest().disabled().isPresent()) {
                return false;
            }
        }
        for (int i = 0; i < kept.disabled.size(); i++) {
            Optional<String> disabled = kept.disabled.get(i).disabled();
            if (disabled.isEmpty()) {
                return false;
            }
        }
        return true;
    }

    /** What a kept route is found by. */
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
     * The kept routes of the topics that messages went to last, found without asking the clock: a
     * message brings the time with it. All are let go when a pattern changes, so that nobody is
     * held who has left.
     *
     * <p><b>Threads.</b> Safe for use by any number of threads. Two topics may fall on one place;
     * then they take turns.
     */
    private static final class RecentRoutes {

        private static final int SLOTS = 1 << 8;

        private record Recent(TopicName topic, MessageKind kind, CachedRoute kept) {}

        private final long lifeMillis;
        private volatile @Nullable AtomicReferenceArray<@Nullable Recent> slots;

        RecentRoutes(long lifeMillis) {
            this.lifeMillis = lifeMillis;
        }

        /** The route of an earlier message of the same topic and kind; it may hold no longer. */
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
            long age = message.timestamp() - recent.kept.basis().millis();
            return age >= 0 && age < lifeMillis ? recent.kept : null;
        }

        /** Keeps the route of a message. */
        void remember(UnifiedMessage message, CachedRoute kept) {
            AtomicReferenceArray<@Nullable Recent> all = slots;
            if (all == null) {
                all = new AtomicReferenceArray<>(SLOTS);
                slots = all;
            }
            all.setRelease(slot(message), new Recent(message.topic(), message.kind(), kept));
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
