package io.mpreg.engine.federation.durable;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.federation.FederationKind;
import io.mpreg.api.federation.HopStrategy;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.engine.federation.core.DropCause;
import io.mpreg.engine.federation.core.FederationHost;
import io.mpreg.engine.federation.protocol.Envelope;
import io.mpreg.engine.federation.protocol.FederationCodec;
import io.mpreg.engine.federation.protocol.FederationMessage;
import io.mpreg.engine.federation.protocol.RemoteCluster;
import io.mpreg.engine.federation.relay.Relay;
import io.mpreg.engine.federation.rule.ClusterDirectory;
import io.mpreg.engine.federation.rule.Export;
import io.mpreg.engine.federation.rule.ExportTable;
import io.mpreg.engine.monitor.Activity;
import io.mpreg.engine.queue.QueueExport;
import io.mpreg.wire.bin.BinaryReader;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;

/**
 * This node's durable queues for other clusters, one for each target. A message leaves its queue
 * when the target has acknowledged it.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class LinkQueues {

    public static final String PREFIX = QueueExport.LINK_QUEUES;

    static final String CONTENT_TYPE = "application/x-mpreg-federation";
    static final String STRATEGY = "strategy";
    static final String SHARED = "shared";

    private final FederationHost host;
    private final ClusterDirectory directory;
    private final Relay relay;
    private final QueueClient queues;
    private final Quorums quorums;
    private final ToIntFunction<QueueSpec> replicas;
    private final Map<String, StreamSender> senders = new ConcurrentHashMap<>();

    /**
     * Resumes the stored queues.
     *
     * @param replicas gives the configured number of replicas of a queue
     */
    public LinkQueues(
            FederationHost host,
            ClusterDirectory directory,
            Relay relay,
            ToIntFunction<QueueSpec> replicas) {
        this.replicas = replicas;
        this.host = host;
        this.directory = directory;
        this.relay = relay;
        queues = host.ownQueues(Runnable::run);
        quorums = new Quorums(host);
        List<String> targets =
                queues.list().stream()
                        .filter(name -> name.startsWith(PREFIX))
                        .map(name -> name.substring(PREFIX.length()))
                        .filter(name -> !name.equals(host.self))
                        .toList();
        directory.update(targets.stream().map(RemoteCluster::unknown).toList());
        targets.forEach(this::open);
        relay.on(
                Envelope.Type.ACK,
                ack ->
                        host.storeLoop.execute(
                                () ->
                                        Optional.ofNullable(senders.get(ack.source()))
                                                .ifPresent(
                                                        sender ->
                                                                sender.acknowledged(
                                                                        ack.reference()))));
        relay.on(
                Envelope.Type.NACK,
                nack -> {
                    MpregException error = FederationCodec.error(BinaryReader.record(nack.body()));
                    host.storeLoop.execute(
                            () ->
                                    senders.values()
                                            .forEach(
                                                    sender ->
                                                            sender.refused(
                                                                    nack.reference(), error)));
                });
        directory.onChange(host.storeLoop.coalescing(this::follow));
        host.storeLoop.every(
                host.settings.heartbeat(), () -> senders.values().forEach(StreamSender::heartbeat));
    }

    /* The queue of a cluster also records that it was met, so that rules for all clusters include it after a restart. */
    private void follow() {
        ExportTable table = directory.table();
        senders.values().forEach(StreamSender::send);
        for (RemoteCluster cluster : table.clusters()) {
            if (table.question(cluster.name()).items().stream()
                    .anyMatch(item -> item.kind() != FederationKind.RPC)) {
                try {
                    open(cluster.name());
                } catch (MpregException e) {
                    host.events.warn("a link queue was not created", e);
                }
            }
        }
    }

    /** Returns the name of the queue for a cluster, and creates it if it is missing. */
    public String open(String cluster) {
        if (!senders.containsKey(cluster)) {
            create(cluster);
        }
        return PREFIX + cluster;
    }

    private synchronized void create(String cluster) {
        if (senders.containsKey(cluster)) {
            return;
        }
        QueueSpec spec = FederationHost.ownQueue(PREFIX + cluster, host.settings.queueDepth());
        if (replicas.applyAsInt(QueueSpec.builder(spec.name()).durability(Durability.DISK).build())
                > 1) {
            host.events.warn(
                    "queue '" + spec.name() + "' is not replicated",
                    MpregException.of(
                            ErrorCode.BAD_CONFIGURATION,
                            "mpreg.queue.replicas does not apply to link queues, whose messages are lost with this node's disk; to accept that, put "
                                    + PREFIX
                                    + "*=1 first"));
        }
        if (queues.info(spec.name()).isPresent()) {
            queues.configure(spec);
        } else {
            queues.create(spec);
        }
        StreamSender sender =
                new StreamSender(
                        host,
                        cluster,
                        directory,
                        relay,
                        quorums,
                        () -> {
                            senders.remove(cluster);
                            directory.forget(cluster);
                        });
        senders.put(cluster, sender);
        host.storeLoop.execute(sender::heartbeat);
    }

    /**
     * Returns the entry of a link queue for a message.
     *
     * @param shared whether other clusters get the message too
     */
    public static QueueMessage entry(
            FederationMessage message, HopStrategy strategy, boolean shared) {
        Map<String, String> headers =
                new HashMap<>(Map.of("name", message.name(), STRATEGY, strategy.name()));
        message.headers().correlationId().ifPresent(id -> headers.put(Headers.CORRELATION_ID, id));
        if (shared) {
            headers.put(SHARED, "true");
        }
        return QueueMessage.of(new Payload(CONTENT_TYPE, message.toBytes()))
                .messageId(message.id())
                .guarantee(Guarantee.AT_LEAST_ONCE)
                .headers(new Headers(headers))
                .timeToLive(Duration.ofMillis(message.lifeMs()));
    }

    /** Stores a message for a target. The future completes on a storage thread. */
    public CompletableFuture<SendReceipt> store(
            Export export, FederationMessage message, boolean shared) {
        return store(export.cluster(), entry(message, export.rule().strategy(), shared));
    }

    public CompletableFuture<SendReceipt> store(String cluster, QueueMessage entry) {
        return CompletableFuture.completedFuture(cluster)
                .thenCompose(target -> queues.sendAsync(open(target), entry))
                .exceptionally(
                        failure -> {
                            MpregException error = FederationHost.typed(failure);
                            host.events.count(cluster, DropCause.OVERFLOW);
                            throw MpregException.of(
                                    error.code() == ErrorCode.NOT_FOUND
                                            ? ErrorCode.UNAVAILABLE
                                            : error.code(),
                                    "the link queue for cluster '"
                                            + cluster
                                            + "' did not take the message; check the link with federation.status, or raise mpreg.federation.queue-depth: "
                                            + error.getMessage(),
                                    error.details());
                        });
    }

    /**
     * Returns a future that completes when clusters of a total weight have acknowledged a message.
     * Call it before storing.
     */
    public CompletableFuture<Void> quorum(Ulid id, int weight) {
        return quorums.expect(id, weight);
    }

    /** Returns the unacknowledged messages by target. */
    public Map<String, Long> depths() {
        Map<String, Long> depths = new TreeMap<>();
        senders.keySet().forEach(cluster -> depths.put(cluster, depth(cluster)));
        return depths;
    }

    /** Returns the number of unacknowledged messages for a cluster. */
    public long depth(String cluster) {
        return queues.info(PREFIX + cluster)
                .map(info -> info.stats().depth() + info.stats().inFlight())
                .orElse(0L);
    }

    /** Reports the messages that wait for their acknowledgement. */
    public void activities(Consumer<Activity> sink) {
        senders.values().forEach(sender -> sender.activities(sink));
    }

    public void close() {
        quorums.close();
    }
}
