package io.mpreg.engine.cache.operation;

import io.mpreg.api.Headers;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.Payload;
import io.mpreg.api.cache.CacheStats;
import io.mpreg.engine.cache.region.Region;
import io.mpreg.engine.cache.region.RegionCounters;
import io.mpreg.engine.cache.region.Regions;
import io.mpreg.engine.cache.spi.CacheMessageClass;
import io.mpreg.engine.event.EventSource;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.Router;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.wire.json.Json;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Publishes the metrics of each region periodically.
 *
 * <p><b>Threads.</b> {@link #tick} is called by one thread at a time.
 */
public final class RegionMetricsPublisher {

    private final Regions regions;
    private final Clock clock;
    private final Router router;
    private final EventSource source;
    private final NodeInfo node;
    private final long interval;
    private long last;

    public RegionMetricsPublisher(
            Regions regions,
            Clock clock,
            Router router,
            UlidSource ulids,
            NodeInfo node,
            Duration interval) {
        this.regions = regions;
        this.clock = clock;
        this.router = router;
        this.source = new EventSource(MpregSystem.CACHE, node, router, ulids, clock);
        this.node = node;
        this.interval = interval.toNanos();
        this.last = clock.nanos();
    }

    /** Publishes the metrics that have receivers, if the interval has passed. */
    public void tick() {
        long now = clock.nanos();
        if (now - last < interval) {
            return;
        }
        last = now;
        for (Region region : regions.all()) {
            publish(region);
        }
    }

    private void publish(Region region) {
        CacheStats stats = region.stats();
        RegionCounters counters = region.counters();
        Map<String, Number> metrics = new LinkedHashMap<>();
        metrics.put("hits", stats.hits());
        metrics.put("misses", stats.misses());
        metrics.put("hit_rate", stats.hitRate());
        metrics.put("size", stats.size());
        metrics.put("bytes", stats.bytes());
        metrics.put("loads", stats.loads());
        metrics.put("load_ms", stats.averageLoadMs());
        metrics.put("evictions", stats.evictions());
        metrics.put("memory_evictions", stats.memoryEvictions());
        metrics.put("refusals", stats.refusals());
        metrics.put("expirations", stats.expirations());
        metrics.put("invalidations", stats.invalidations());
        metrics.put("gaps", counters.gaps());
        metrics.put("conflicts", counters.conflicts());
        metrics.put("refreshes", counters.refreshes());
        metrics.forEach((metric, value) -> publish(region, metric, value));
    }

    private void publish(Region region, String metric, Number value) {
        TopicName topic = region.topics().analytics(metric);
        if (!router.reachesAnyone(topic, MessageKind.CACHE)) {
            return;
        }
        CacheMessageClass kind = CacheMessageClass.MONITORING;
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("region", region.name());
        body.put("node", node.node());
        body.put("metric", metric);
        body.put("value", value);
        source.publish(
                topic,
                MessageKind.CACHE,
                kind.guarantee(),
                kind.priority(),
                Payload.json(Json.write(body)),
                new Headers(Map.of("region", region.name(), "metric", metric)));
    }
}
