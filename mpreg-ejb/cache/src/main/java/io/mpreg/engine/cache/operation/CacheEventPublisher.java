package io.mpreg.engine.cache.operation;

import io.mpreg.api.Headers;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.cache.EntryEvent;
import io.mpreg.api.cache.GuardedRegions;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.api.monitor.TraceContext;
import io.mpreg.engine.cache.region.CacheTopic;
import io.mpreg.engine.cache.region.Region;
import io.mpreg.engine.cache.region.RegionEventFilter;
import io.mpreg.engine.cache.region.RegionTopics;
import io.mpreg.engine.cache.spi.CacheEvent;
import io.mpreg.engine.cache.spi.CacheMessageClass;
import io.mpreg.engine.cache.spi.KeyRef;
import io.mpreg.engine.cache.store.PendingChanges;
import io.mpreg.engine.cache.store.RegionEntry;
import io.mpreg.engine.cache.store.RemovalReason;
import io.mpreg.engine.event.EventSource;
import io.mpreg.engine.monitor.Event;
import io.mpreg.engine.monitor.Monitor;
import io.mpreg.engine.monitor.Spans;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.Router;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.wire.Payloads;
import io.mpreg.wire.json.Json;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reports cache events to the router and the monitor. It builds a message only if the topic has a
 * receiver. The keys of a guarded region reach neither.
 *
 * <p><b>Threads.</b> Thread-safe. Called without locks held, because receivers run on the calling
 * thread.
 */
public final class CacheEventPublisher {

    /** The header with the comma-separated ids of the rules that caused a message. */
    static final String RULES_HEADER = "cacheRules";

    private final Clock clock;
    private final UlidSource ulids;
    private final Router router;
    private final Monitor monitor;
    private final EventSource source;
    private final Ulid base;
    private final InvalidationLog log = new InvalidationLog();
    private final ChangeFeed changes;

    public CacheEventPublisher(
            NodeInfo node, Clock clock, UlidSource ulids, Router router, Monitor monitor) {
        this.clock = clock;
        this.changes = new ChangeFeed(clock);
        this.ulids = ulids;
        this.router = router;
        this.monitor = monitor;
        this.base = ulids.next();
        this.source = new EventSource(MpregSystem.CACHE, node, router, ulids, clock);
    }

    public InvalidationLog log() {
        return log;
    }

    public ChangeFeed changes() {
        return changes;
    }

    /** Returns whether the changes of a region's entries have a receiver on this node. */
    public boolean watches(Region region) {
        return region.topics().changes().hasReceivers(router)
                && !GuardedRegions.isGuarded(region.name());
    }

    void changed(PendingChanges.Change change) {
        EntryEvent event = change.event();
        KeyRef id = new KeyRef(event.region(), event.key());
        Map<String, @Nullable Object> body =
                body(event.kind().name().toLowerCase(Locale.ROOT), id, null);
        event.oldValue().ifPresent(old -> body.put("oldValue", Payloads.toFrame(old)));
        event.value().ifPresent(value -> body.put("value", Payloads.toFrame(value)));
        send(
                ((Region) change.region()).topics().changes().topic(),
                id,
                body,
                CacheMessageClass.MONITORING,
                ChangeCause.of(change.correlation()));
    }

    void written(RegionEntry entry, ChangeCause cause) {
        Region.of(entry).countWrite();
        trace("cache.put", cause);
        if (isMonitored(entry.owner().name())) {
            monitor.remember(
                    Event.of(
                            MpregSystem.CACHE,
                            "cache.put",
                            entry.id(),
                            cause.correlation().isPresent()
                                    ? cause.correlation().get()
                                    : writeId(entry),
                            null),
                    entry.createdMillis());
        }
        Region region = Region.of(entry);
        if (region.spec().mode() != RegionSpec.Mode.LOCAL) {
            CacheTopic topic = region.topics().writes();
            if (topic.hasReceivers(router)) {
                send(
                        topic.topic(),
                        entry.id(),
                        body("put", entry.id(), entry),
                        CacheMessageClass.COORDINATION,
                        cause);
            }
        }
        publish(region, CacheEvent.PUT, entry.key(), entry, cause);
    }

    /**
     * Records an entry received from a peer. The peer's event reaches the subscribers of all nodes.
     */
    public void replicated(RegionEntry entry, ChangeCause cause) {
        recordEvent("cache.replicated", entry.id(), cause);
    }

    /** Records a removal received from a peer, which has published it. */
    public void replicatedRemoval(KeyRef id, ChangeCause cause) {
        log.record(id, cause, clock.millis());
        recordEvent("cache.invalidated", id, cause);
    }

    /** Reports concurrent writes of a key, each described as a JSON tree. */
    public void conflict(Region region, String key, List<?> values) {
        KeyRef id = new KeyRef(region.name(), key);
        ChangeCause cause = ChangeCause.current();
        recordEvent("cache.conflict", id, cause);
        boolean manual = region.spec().conflict() == RegionSpec.Conflict.MANUAL;
        if (!manual && !region.eventFilter().publishes(CacheEvent.CONFLICT)) {
            return;
        }
        TopicName topic = region.topics().event(CacheEvent.CONFLICT).topic();
        if (router.reachesAnyone(topic, MessageKind.CACHE)) {
            Map<String, @Nullable Object> body = body("conflict", id, null);
            body.put("values", values);
            send(topic, id, body, CacheMessageClass.MONITORING, cause);
        }
    }

    void removed(RegionEntry entry, ChangeCause cause) {
        log.record(entry.id(), cause, clock.millis());
        recordEvent("cache.removed", entry.id(), cause);
        publish(Region.of(entry), CacheEvent.REMOVE, entry.key(), null, cause);
    }

    /** Reports the removal of a region. Its entries are reported separately. */
    void removed(Region region, ChangeCause cause) {
        KeyRef id = new KeyRef(region.name(), "#");
        recordEvent("cache.region.removed", id, cause);
        TopicName topic = region.topics().coordination("remove");
        if (!cause.remote() && router.reachesAnyone(topic, MessageKind.CACHE)) {
            Map<String, @Nullable Object> body = new LinkedHashMap<>();
            body.put("event", "region.removed");
            body.put("region", region.name());
            send(topic, id, body, CacheMessageClass.COORDINATION, cause);
        }
    }

    /** Reports an invalidated key, whether or not this node had an entry for it. */
    public void invalidated(KeyRef id, @Nullable RegionEntry dropped, ChangeCause cause) {
        log.record(id, cause, clock.millis());
        if (dropped != null) {
            recordEvent("cache.invalidated", id, cause);
        }
        TopicName topic =
                dropped == null
                        ? RegionTopics.invalidation(id)
                        : Region.of(dropped).topics().invalidation(id.key());
        if (router.reachesAnyone(topic, MessageKind.CACHE)) {
            send(topic, id, body("invalidate", id, null), CacheMessageClass.INVALIDATION, cause);
        }
        if (dropped != null) {
            publish(Region.of(dropped), CacheEvent.INVALIDATE, id.key(), null, cause);
        }
    }

    void evicted(RegionEntry entry, RemovalReason reason) {
        CacheEvent event = reason == RemovalReason.EXPIRED ? CacheEvent.EXPIRE : CacheEvent.EVICT;
        publish(
                Region.of(entry),
                event,
                entry.key(),
                null,
                ChangeCause.REQUEST,
                switch (reason) {
                    case EVICTED -> Map.of("cause", "SIZE");
                    case RECLAIMED -> Map.of("cause", "MEMORY");
                    default -> Map.of();
                });
    }

    /*
     * The region counts all reads. The monitor records every read with a correlation id and a sample of the others, so that a timeline shows that reads happened.
     */
    void hit(Region region, RegionEntry entry, long hits, ChangeCause cause) {
        trace("cache.hit", cause);
        if (isMonitored(region.name()) && isRecorded(hits, cause)) {
            long now = clock.millis();
            monitor.remember(event("cache.hit", entry.id(), cause, now), now);
        }
        if (region.eventFilter().publishesReads()) {
            publish(region, CacheEvent.HIT, entry.key(), entry, cause);
        }
    }

    void missed(Region region, String key, long misses, ChangeCause cause) {
        trace("cache.miss", cause);
        if (isMonitored(region.name()) && isRecorded(misses, cause)) {
            KeyRef id = new KeyRef(region.name(), key);
            long now = clock.millis();
            monitor.remember(event("cache.miss", id, cause, now), now);
        }
        if (region.eventFilter().publishesReads()) {
            publish(region, CacheEvent.MISS, key, null, cause);
        }
    }

    private boolean isMonitored(String region) {
        return monitor.watches(MpregSystem.CACHE) && !GuardedRegions.isGuarded(region);
    }

    private static boolean isRecorded(long number, ChangeCause cause) {
        return RegionEventFilter.isSample(number) || cause.correlation().isPresent();
    }

    /*
     * Derives an id for a write without a correlation id. The version is unique within the region, and the name's hash spreads regions apart. An id from UlidSource would be strictly increasing, which is not needed here.
     */
    private Ulid writeId(RegionEntry entry) {
        long region = (long) Region.of(entry).name().hashCode() << Integer.SIZE;
        return new Ulid(
                entry.createdMillis() << Short.SIZE | (base.high() & 0xFFFF),
                base.low() + region + entry.version());
    }

    private void trace(String type, ChangeCause cause) {
        Spans spans = monitor.spans();
        if (spans != null) {
            TraceContext.current()
                    .ifPresent(
                            parent ->
                                    spans.start(
                                                    Spans.Step.CACHE,
                                                    type,
                                                    parent,
                                                    cause.correlation().orElse(""),
                                                    0)
                                            .end(""));
        }
    }

    private void recordEvent(String type, KeyRef id, ChangeCause cause) {
        trace(type, cause);
        if (isMonitored(id.region())) {
            monitor.record(event(type, id, cause, clock.millis()));
        }
    }

    private Event event(String type, KeyRef id, ChangeCause cause, long now) {
        Object correlation =
                cause.correlation().isPresent() ? cause.correlation().get() : ulids.next(now);
        return Event.of(MpregSystem.CACHE, type, id, correlation, null);
    }

    private void publish(
            Region region,
            CacheEvent event,
            String key,
            @Nullable RegionEntry entry,
            ChangeCause cause) {
        publish(region, event, key, entry, cause, Map.of());
    }

    private void publish(
            Region region,
            CacheEvent event,
            String key,
            @Nullable RegionEntry entry,
            ChangeCause cause,
            Map<String, String> details) {
        if (!region.eventFilter().publishes(event)) {
            return;
        }
        CacheTopic topic = region.topics().event(event);
        if (topic.hasReceivers(router)) {
            KeyRef id = new KeyRef(region.name(), key);
            Map<String, @Nullable Object> body = body(event.word(), id, entry);
            body.putAll(details);
            if (region.eventFilter().fulfilledBy(body, entry)) {
                send(topic.topic(), id, body, CacheMessageClass.MONITORING, cause);
            }
        }
    }

    private void send(
            TopicName topic,
            KeyRef id,
            Map<String, @Nullable Object> body,
            CacheMessageClass kind,
            ChangeCause cause) {
        if (GuardedRegions.isGuarded(id.region())) {
            return;
        }
        source.publish(
                topic,
                MessageKind.CACHE,
                kind.guarantee(),
                kind.priority(),
                Payload.json(Json.write(body)),
                headers(String.valueOf(body.get("event")), id, cause));
    }

    private static Headers headers(String event, KeyRef id, ChangeCause cause) {
        Map<String, String> headers = new HashMap<>();
        headers.put("event", event);
        headers.put("region", id.region());
        headers.put("key", id.key());
        TraceContext.current().ifPresent(trace -> headers.putAll(trace.fields()));
        cause.correlation().ifPresent(given -> headers.put(Headers.CORRELATION_ID, given));
        if (!cause.rules().isEmpty()) {
            headers.put(RULES_HEADER, String.join(",", cause.rules()));
        }
        return new Headers(headers);
    }

    private static Map<String, @Nullable Object> body(
            String event, KeyRef id, @Nullable RegionEntry entry) {
        Map<String, @Nullable Object> body = new LinkedHashMap<>();
        body.put("event", event);
        body.put("region", id.region());
        body.put("key", id.key());
        if (entry != null) {
            body.put("version", entry.version());
            body.put("value", Payloads.toFrame(entry.value()));
        }
        return body;
    }
}
