package io.mpreg.engine.cache;

import io.mpreg.api.Headers;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.Payload;
import io.mpreg.api.cache.CacheStats;
import io.mpreg.engine.cache.peer.CoordinationClass;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.Provenance;
import io.mpreg.engine.route.Router;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.wire.json.Json;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The figures of all regions, on request and from time to time as messages.
 *
 * <p><b>Threads.</b> {@link #tick} is called by one thread at a time.
 */
final class Figures {

    private final Regions regions;
    private final Clock clock;
    private final Router router;
    private final UlidSource ulids;
    private final NodeInfo node;
    private final long interval;
    private long last;

    Figures(
            Regions regions,
            Clock clock,
            Router router,
            UlidSource ulids,
            NodeInfo node,
            Duration interval) {
        this.regions = regions;
        this.clock = clock;
        this.router = router;
        this.ulids = ulids;
        this.node = node;
        this.interval = interval.toNanos();
        this.last = clock.nanos();
    }

    /** Publishes figures if it is time and somebody listens. */
    void tick() {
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
        Meters meters = region.meters();
        Map<String, Number> figures = new LinkedHashMap<>();
        figures.put("hits", stats.hits());
        figures.put("misses", stats.misses());
        figures.put("hit_rate", stats.hitRate());
        figures.put("size", stats.size());
        figures.put("bytes", stats.bytes());
        figures.put("loads", stats.loads());
        figures.put("load_ms", stats.averageLoadMs());
        figures.put("evictions", stats.evictions());
        figures.put("memory_evictions", stats.memoryEvictions());
        figures.put("expirations", stats.expirations());
        figures.put("invalidations", stats.invalidations());
        figures.put("gaps", meters.gaps());
        figures.put("conflicts", meters.conflicts());
        figures.put("refreshes", meters.refreshes());
        figures.forEach((metric, value) -> publish(region, metric, value));
    }

    private void publish(Region region, String metric, Number value) {
        TopicName topic = region.topics().analytics(metric);
        if (!router.reachesAnyone(topic, MessageKind.CACHE)) {
            return;
        }
        CoordinationClass kind = CoordinationClass.MONITORING;
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("region", region.name());
        body.put("node", node.node());
        body.put("metric", metric);
        body.put("value", value);
        router.dispatch(
                new UnifiedMessage(
                        ulids.next(),
                        topic,
                        MessageKind.CACHE,
                        kind.guarantee(),
                        kind.priority(),
                        Payload.json(Json.write(body)),
                        new Headers(Map.of("region", region.name(), "metric", metric)),
                        Provenance.local(MpregSystem.CACHE, node.cluster()),
                        clock.millis(),
                        UnifiedMessage.NO_DEADLINE));
    }
}
