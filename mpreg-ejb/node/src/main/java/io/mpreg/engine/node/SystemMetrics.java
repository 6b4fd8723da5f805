package io.mpreg.engine.node;

import io.mpreg.api.NodeInfo;
import io.mpreg.api.cache.CacheStats;
import io.mpreg.api.queue.temporary.TemporaryQueue;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.MemberInfo;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Denials;
import io.mpreg.engine.metric.Metric;
import io.mpreg.engine.metric.MetricSink;
import io.mpreg.engine.metric.Metrics;
import io.mpreg.engine.queue.spi.OwnerSettings;
import io.mpreg.engine.queue.spi.QueueGauges;
import io.mpreg.engine.session.Sessions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The sources of the exported metrics that every node has. */
final class SystemMetrics {
    private SystemMetrics() {}

    static void register(Systems systems, Sessions sessions) {
        Metrics metrics = systems.metrics();
        StreamMetrics streams = new StreamMetrics();
        metrics.add(
                out -> {
                    Map<String, QueueGauges> queues = systems.queues().gauges();
                    // Each name would be a series of its own, and there may be one for each
                    // request.
                    queues.keySet().removeIf(SystemMetrics::isTemporaryOrParksForOne);
                    queues.forEach((name, gauges) -> queue(out, name, gauges));
                    streams.report(out, queues);
                });
        metrics.add(systems.exchange()::report);
        metrics.add(systems.rpc()::report);
        metrics.add(systems.monitor()::reportOperations);
        metrics.add(systems.monitor().applications()::report);
        metrics.add(sessions::report);
        metrics.add(
                out ->
                        systems.cache()
                                .regionStats()
                                .forEach((name, stats) -> region(out, name, stats)));
        metrics.add(out -> node(out, systems));
        metrics.add(out -> members(out, systems.cluster()));
        Map<String, String> directions = Map.of("cluster.bytesIn", "in", "cluster.bytesOut", "out");
        BiConsumer<String, Supplier<? extends Number>> traffic =
                (name, count) -> {
                    String direction = directions.get(name);
                    if (direction != null) {
                        metrics.add(
                                out ->
                                        out.value(
                                                Metric.CONNECTION_BYTES,
                                                count.get(),
                                                "cluster",
                                                direction));
                    }
                };
        systems.cluster().ifPresent(cluster -> cluster.metrics(traffic));
        metrics.add(
                out -> {
                    out.value(Metric.TRANSACTIONS_UNDECIDED, systems.transactions().undecided());
                    out.value(Metric.TRANSACTIONS_BRANCHES, systems.transactions().branches());
                    out.value(
                            Metric.TRANSACTIONS_OLDEST_BRANCH_SECONDS,
                            systems.transactions().oldestBranchSeconds());
                });
    }

    private static boolean isTemporaryOrParksForOne(String queue) {
        return TemporaryQueue.isTemporary(queue)
                || queue.startsWith(OwnerSettings.PARKED + TemporaryQueue.PREFIX);
    }

    private static void queue(MetricSink out, String name, QueueGauges queue) {
        out.value(Metric.QUEUE_MESSAGES, queue.ready(), name, "ready");
        out.value(Metric.QUEUE_MESSAGES, queue.unacknowledged(), name, "unacknowledged");
        out.value(Metric.QUEUE_MESSAGES, queue.delayed(), name, "delayed");
        out.value(Metric.QUEUE_MESSAGES, queue.dead(), name, "dead");
        out.value(Metric.QUEUE_OLDEST_SECONDS, queue.oldestMs() / 1e3, name);
        if (queue.held() > 0) {
            out.value(Metric.QUEUE_OLDEST_HOLD_SECONDS, queue.oldestHoldMs() / 1e3, name);
        }
        out.value(Metric.QUEUE_CONSUMERS, queue.consumers(), name);
        out.value(Metric.QUEUE_SENT, queue.counts().sent(), name);
        out.value(Metric.QUEUE_ACKNOWLEDGED, queue.counts().acknowledged(), name);
        out.value(Metric.QUEUE_REDELIVERED, queue.counts().redelivered(), name);
        out.value(Metric.QUEUE_DEAD, queue.counts().dead(), name);
        out.value(Metric.QUEUE_EXPIRED, queue.counts().expired(), name);
        if (queue.counts().examined() > 0 || queue.counts().forgottenKeys() > 0) {
            out.value(Metric.QUEUE_EXAMINED, queue.counts().examined(), name);
            out.value(Metric.QUEUE_RESCANS, queue.counts().rescans(), name);
            out.value(Metric.QUEUE_FORGOTTEN_KEYS, queue.counts().forgottenKeys(), name);
        }
        if (queue.counts().unreadable() > 0) {
            out.value(Metric.QUEUE_UNREADABLE, queue.counts().unreadable(), name);
        }
        out.histogram(Metric.QUEUE_WORK_SECONDS, queue.work(), name);
        queue.throttling()
                .ifPresent(
                        limits -> {
                            out.value(Metric.QUEUE_THROTTLED_SECONDS, limits.heldMs() / 1e3, name);
                            out.value(
                                    Metric.QUEUE_STANDSTILL_SECONDS,
                                    limits.standstillMs() / 1e3,
                                    name);
                        });
    }

    private static void region(MetricSink out, String name, CacheStats stats) {
        out.value(Metric.CACHE_REQUESTS, stats.hits(), name, "hit");
        out.value(Metric.CACHE_REQUESTS, stats.misses(), name, "miss");
        out.value(Metric.CACHE_ENTRIES, stats.size(), name);
        out.value(Metric.CACHE_BYTES, stats.bytes(), name);
        out.value(Metric.CACHE_REFUSED, stats.refusals(), name);
        out.value(Metric.CACHE_INVALIDATED, stats.invalidations(), name);
    }

    private static void node(MetricSink out, Systems systems) {
        NodeInfo info = systems.info();
        out.value(Metric.NODE_INFO, 1, info.node(), info.cluster(), info.version());
        systems.journals()
                .forEach(
                        journal -> {
                            out.value(Metric.JOURNAL_BYTES, journal.bytes());
                            out.histogram(Metric.JOURNAL_FORCE_SECONDS, journal.forceTimes());
                        });
        systems.memory()
                .usedByAccount()
                .forEach(
                        (use, bytes) ->
                                out.value(Metric.MEMORY_BYTES, bytes, use.replace(' ', '_')));
        out.value(Metric.MEMORY_LIMIT_BYTES, systems.memory().limit());
        Stream.concat(Stream.of(Action.values()).map(Action::word), Stream.of(Denials.CONNECT))
                .forEach(
                        action ->
                                out.value(
                                        Metric.DENIED,
                                        systems.gate().denials().count(action),
                                        action));
    }

    private static void members(MetricSink out, Optional<Cluster> cluster) {
        List<MemberInfo> others =
                cluster.stream()
                        .flatMap(
                                all ->
                                        all.members().stream()
                                                .filter(member -> !member.equals(all.self()))
                                                .map(all::describe))
                        .toList();
        long joining = others.stream().filter(member -> member.version().isEmpty()).count();
        out.value(Metric.CLUSTER_MEMBERS, others.size() - joining + 1, "alive");
        out.value(Metric.CLUSTER_MEMBERS, joining, "joining");
        out.value(Metric.CONNECTIONS, others.size(), "cluster");
    }
}
