package io.mpreg.engine.cache.region;

import io.mpreg.api.cache.RegionSpec;
import io.mpreg.engine.cache.spi.CacheEvent;
import io.mpreg.engine.cache.spi.KeyRef;
import io.mpreg.engine.topic.Taxonomy;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.wire.name.SegmentEscape;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/** The topics that a region publishes on. */
public final class RegionTopics {

    private final String segment;
    private final Map<CacheEvent, CacheTopic> events = new EnumMap<>(CacheEvent.class);

    /** One topic for each of the fixed metrics, which are offered in every interval. */
    private final Map<String, TopicName> analytics = new ConcurrentHashMap<>();

    private final String name;
    private final CacheTopic writes;
    private final CacheTopic changes;

    RegionTopics(String region, RegionSpec.Mode mode) {
        name = region;
        segment = SegmentEscape.bounded(region);
        boolean replicated = mode == RegionSpec.Mode.REPLICATED;
        writes = new CacheTopic(coordination(replicated ? "replication" : "invalidation"));
        changes = new CacheTopic(Taxonomy.CACHE_CHANGES.topic(region));
        for (CacheEvent event : CacheEvent.values()) {
            String topic = "mpreg.cache.events." + segment + '.' + event.word();
            events.put(event, new CacheTopic(TopicName.of(topic)));
        }
    }

    public CacheTopic event(CacheEvent event) {
        return Objects.requireNonNull(events.get(event));
    }

    /** Returns the topic of the changes of entries. */
    public CacheTopic changes() {
        return changes;
    }

    /** Returns the coordination topic for writes. */
    public CacheTopic writes() {
        return writes;
    }

    /** Returns the coordination topic of an operation. */
    public TopicName coordination(String operation) {
        return Taxonomy.CACHE_COORDINATION.topic(operation, name);
    }

    /** Returns a coordination topic for a region that need not exist on this node. */
    public static TopicName coordination(String operation, String region) {
        return Taxonomy.CACHE_COORDINATION.topic(operation, region);
    }

    public TopicName analytics(String metric) {
        return analytics.computeIfAbsent(metric, key -> Taxonomy.CACHE_ANALYTICS.topic(key, name));
    }

    public TopicName invalidation(String key) {
        return invalidation(segment, key);
    }

    /** Returns the topic of an invalidation in a region that this node does not have. */
    public static TopicName invalidation(KeyRef id) {
        return invalidation(SegmentEscape.bounded(id.region()), id.key());
    }

    private static TopicName invalidation(String region, String key) {
        return TopicName.of(
                "mpreg.cache.invalidation." + region + '.' + SegmentEscape.bounded(key));
    }
}
