package io.mpreg.config;

import io.mpreg.api.MpregSystem;
import io.mpreg.api.topic.SlowConsumerPolicy;
import io.mpreg.engine.cache.spi.CacheEvent;
import io.mpreg.engine.cache.spi.CacheSettings;
import io.mpreg.engine.cache.spi.CoordinationSettings;
import io.mpreg.engine.lock.LockSettings;
import io.mpreg.engine.monitor.MonitorLevel;
import io.mpreg.engine.monitor.MonitorSettings;
import io.mpreg.engine.pubsub.spi.PubSubSettings;
import io.mpreg.engine.route.RouterSettings;
import io.mpreg.engine.rpc.spi.DurableSettings;
import io.mpreg.engine.rpc.spi.RpcSettings;
import io.mpreg.engine.schedule.ScheduleSettings;
import io.mpreg.wire.DurationText;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/** The keys of the systems, each read into the settings of its system. */
final class SystemKeys {

    private static final Duration INSTANT = Duration.ZERO;
    private static final Duration SHORT = Duration.ofMillis(1);
    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration YEAR = Duration.ofDays(365);
    private static final int MANY = 100_000_000;
    private static final long LARGE = 1L << 50;

    private final ConfigReader keys;

    SystemKeys(ConfigReader keys) {
        this.keys = keys;
    }

    RouterSettings router(Iterable<String> names) {
        RouterSettings preset = RouterSettings.defaults();

        return new RouterSettings(
                keys.flag("mpreg.router.topic-rpc", preset.topicRpc()),
                keys.flag("mpreg.router.queue-topics", preset.queueTopics()),
                keys.duration(
                        "mpreg.router.federation-timeout", preset.federationTimeout(), SHORT, DAY),
                keys.number("mpreg.router.max-hops", preset.maxHops(), 0, 1000),
                keys.duration("mpreg.router.cache-ttl", preset.cacheTtl(), INSTANT, DAY),
                keys.number("mpreg.router.cache-routes", preset.cacheRoutes(), 0, MANY),
                RoutePolicyKeys.read(keys, names));
    }

    RpcSettings rpc() {
        RpcSettings preset = RpcSettings.defaults();
        return new RpcSettings(
                keys.number("mpreg.rpc.max-parallel", preset.maxParallel(), 1, MANY),
                keys.number("mpreg.rpc.max-commands", preset.maxCommands(), 1, 100_000),
                keys.number("mpreg.rpc.max-requests", preset.maxRequests(), 1, MANY),
                keys.duration("mpreg.rpc.request-timeout", preset.requestTimeout(), SHORT, YEAR),
                keys.duration("mpreg.rpc.command-timeout", preset.commandTimeout(), SHORT, YEAR),
                keys.number("mpreg.rpc.max-attempts", preset.maxAttempts(), 1, 100),
                keys.number("mpreg.rpc.concurrency", preset.concurrency(), 1, MANY),
                keys.number("mpreg.rpc.max-waiting", preset.maxWaiting(), 0, MANY),
                keys.number("mpreg.rpc.key-window", preset.keyWindow(), 0, MANY),
                keys.duration("mpreg.rpc.key-time", preset.keyTime(), SHORT, YEAR),
                keys.duration("mpreg.rpc.progress-interval", preset.progressInterval(), SHORT, DAY),
                keys.number("mpreg.rpc.max-event-waits", preset.maxEventWaits(), 0, MANY),
                keys.duration("mpreg.rpc.event-timeout", preset.eventTimeout(), SHORT, YEAR),
                durable(preset.durable()),
                keys.number("mpreg.rpc.trigger-buffer", preset.triggerBuffer(), 0, MANY));
    }

    private DurableSettings durable(DurableSettings preset) {
        Optional<Duration> lifetime =
                DroppingLimits.duration(
                        keys,
                        "mpreg.rpc.durable-time",
                        SHORT,
                        DurableSettings.MAX_LIFETIME,
                        "drops a confirmed call by topic that has waited that long for a provider");
        return new DurableSettings(
                keys.number("mpreg.rpc.durable-calls", preset.maxCalls(), 1, MANY),
                keys.number("mpreg.rpc.durable-results", preset.maxResults(), 1, MANY),
                keys.number("mpreg.rpc.durable-parallel", preset.parallel(), 1, MANY),
                lifetime.orElse(preset.lifetime()),
                keys.duration("mpreg.rpc.durable-result-time", preset.resultTime(), SHORT, YEAR),
                lifetime.isPresent(),
                keys.duration("mpreg.rpc.outbox-wait", preset.outboxWait(), Duration.ZERO, YEAR),
                keys.flag("mpreg.rpc.await-absent-nodes", preset.awaitsAbsentNodes()),
                keys.flag("mpreg.rpc.await-late-values", preset.awaitsLateValues()),
                keys.flag("mpreg.rpc.list-topic-calls", preset.listsTopicCalls()));
    }

    PubSubSettings pubSub() {
        PubSubSettings preset = PubSubSettings.defaults();
        Optional<Duration> nameTime =
                DroppingLimits.duration(
                        keys,
                        "mpreg.pubsub.durable-time",
                        INSTANT,
                        YEAR,
                        "deletes a persistent name that has had no listener for that time, with its confirmed messages");
        return new PubSubSettings(
                keys.number("mpreg.pubsub.max-subscriptions", preset.maxSubscriptions(), 1, MANY),
                keys.number("mpreg.pubsub.max-patterns", preset.maxPatterns(), 1, 100_000),
                keys.number("mpreg.pubsub.buffer", preset.buffer(), 1, MANY),
                keys.size("mpreg.pubsub.buffer-bytes", preset.bufferBytes(), 1, LARGE),
                keys.duration("mpreg.pubsub.block-time", preset.blockTime(), INSTANT, DAY),
                keys.duration("mpreg.pubsub.backlog-time", preset.backlogTime(), INSTANT, YEAR),
                keys.number("mpreg.pubsub.backlog-messages", preset.backlogMessages(), 0, MANY),
                keys.size("mpreg.pubsub.backlog-bytes", preset.backlogBytes(), 0, LARGE),
                keys.number("mpreg.pubsub.durable-messages", preset.durableMessages(), 1, MANY),
                keys.size("mpreg.pubsub.durable-bytes", preset.durableBytes(), 1, LARGE),
                nameTime.orElse(preset.durableTime()),
                nameTime.isPresent(),
                keys.choice("mpreg.pubsub.durability", preset.durability()),
                keys.number("mpreg.pubsub.drop-ledger", preset.dropLedger(), 1, 1_000_000),
                keys.duration("mpreg.pubsub.quiet-time", preset.quietTime(), INSTANT, DAY),
                keys.duration("mpreg.pubsub.dedupe-window", preset.dedupeWindow(), INSTANT, DAY),
                onSlow(preset.onSlow()),
                keys.flag("mpreg.pubsub.log-unmatched", preset.logUnmatched()));
    }

    private SlowConsumerPolicy onSlow(SlowConsumerPolicy preset) {
        SlowConsumerPolicy policy = keys.choice("mpreg.pubsub.on-slow", preset);
        if (policy == SlowConsumerPolicy.BLOCK || policy == SlowConsumerPolicy.COALESCE) {
            keys.problem(
                    "mpreg.pubsub.on-slow = '"
                            + policy
                            + "' does not suit every subscription, it takes DROP_OLDEST, DROP_NEWEST or DISCONNECT");
        }
        return policy;
    }

    CacheSettings cache() {
        CacheSettings preset = CacheSettings.defaults();
        Duration forever = Duration.ZERO;
        Duration lifetime =
                keys.duration(
                        "mpreg.cache.ttl", preset.timeToLive().orElse(forever), INSTANT, YEAR);
        int maxRegions = keys.number("mpreg.cache.max-regions", preset.maxRegions(), 1, MANY);
        return new CacheSettings(
                maxRegions,
                keys.number("mpreg.cache.max-entries", (int) preset.maxEntries(), 1, MANY),
                keys.size("mpreg.cache.max-bytes", preset.maxBytes(), 1, LARGE),
                lifetime.isZero() ? Optional.empty() : Optional.of(lifetime),
                keys.duration("mpreg.cache.load-timeout", preset.loadTimeout(), SHORT, DAY),
                keys.choices("mpreg.cache.events", CacheEvent.class, preset.events()),
                keys.rules(
                        "mpreg.cache.event-rules",
                        preset.rules(),
                        CacheRules.EVENTS,
                        CacheRules::events),
                keys.rules(
                        "mpreg.cache.invalidate-on",
                        preset.triggers(),
                        CacheRules.TRIGGERS,
                        CacheRules::triggers),
                coordination(preset.coordination()),
                keys.choice("mpreg.cache.mode", preset.mode()),
                RegionKeys.defaultPolicy(keys, preset.policy()),
                keys.choice("mpreg.cache.conflict", preset.conflict()),
                RegionKeys.read(keys, maxRegions));
    }

    private CoordinationSettings coordination(CoordinationSettings preset) {
        return new CoordinationSettings(
                keys.choice("mpreg.cache.resolver", preset.resolver()),
                keys.number("mpreg.cache.max-tombstones", preset.maxTombstones(), 1, MANY),
                keys.duration("mpreg.cache.tombstone-time", preset.tombstoneTime(), SHORT, YEAR),
                keys.duration("mpreg.cache.gossip-interval", preset.gossipInterval(), SHORT, DAY),
                keys.duration(
                        "mpreg.cache.analytics-interval", preset.analyticsInterval(), SHORT, DAY),
                keys.duration("mpreg.cache.check-timeout", preset.checkTimeout(), SHORT, DAY),
                keys.optional(
                        "mpreg.cache.quorum-time",
                        "0 or a duration from 1ms to 365d, such as 500ms, 30s or PT1M",
                        text -> ValueParser.within(DurationText.of(text), INSTANT, YEAR)));
    }

    ScheduleSettings schedules() {
        ScheduleSettings preset = ScheduleSettings.defaults();
        return new ScheduleSettings(
                keys.number(
                        "mpreg.schedule.max-schedules",
                        preset.maxSchedules(),
                        0,
                        ScheduleSettings.MOST_SCHEDULES),
                keys.duration(
                        "mpreg.schedule.missed-after",
                        preset.missedAfter(),
                        Duration.ofSeconds(1),
                        Duration.ofDays(365)));
    }

    LockSettings locks() {
        LockSettings preset = LockSettings.defaults();
        return new LockSettings(
                keys.number("mpreg.lock.max-locks", preset.maxLocks(), 1, 1_000_000),
                keys.number("mpreg.lock.max-counters", preset.maxCounters(), 1, 1_000_000));
    }

    MonitorSettings monitor() {
        MonitorSettings preset = MonitorSettings.defaults();
        Map<MpregSystem, MonitorLevel> levels = new EnumMap<>(MpregSystem.class);
        Map<MpregSystem, Double> shares = new EnumMap<>(MpregSystem.class);
        for (MpregSystem system : MpregSystem.values()) {
            levels.put(
                    system, keys.choice("mpreg.monitor.level." + system.label(), MonitorLevel.ALL));
            shares.put(system, keys.fraction("mpreg.monitor.sampling." + system.label(), 1));
        }
        return new MonitorSettings(
                keys.number("mpreg.monitor.capacity", preset.capacity(), 1, MANY),
                keys.size("mpreg.monitor.max-bytes", preset.maxBytes(), 1, LARGE),
                levels,
                shares,
                keys.duration("mpreg.monitor.interval", preset.interval(), SHORT, DAY),
                AlertKeys.read(keys));
    }
}
