package io.mpreg.engine.federation.durable;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.federation.FederationKind;
import io.mpreg.api.federation.HopStrategy;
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

/**
 * The durable queues for other clusters: for each target this node's own, and the cluster's
 * replicated one if it is configured. A message leaves its queue when the target has acknowledged
 * it.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class LinkQueues {

    public static final String PREFIX = QueueExport.LINK_QUEUES;

    static final String CONTENT_TYPE = "application/x-mpreg-federation";
    static final String STRATEGY = "strategy";
    static final String SHARED = "shared";

    /** The header of an entry whose publisher waits for acknowledgements. */
    static final String QUORUM = "quorum";

    /** This node's own queue for a target. */
    private record Link(ReliableSender sender, LinkIntake intake) {}

    private final FederationHost host;
    private final ClusterDirectory directory;
    private final Relay relay;
    private final FederationQueues queues;
    private final Quorums quorums;
    private final TargetBacklogs held;
    private final ReplicatedLinks replicated;
    private final Map<String, Link> links = new ConcurrentHashMap<>();

    /** Resumes the stored queues. */
    public LinkQueues(
            FederationHost host, ClusterDirectory directory, Relay relay, FederationQueues queues) {
        this.host = host;
        this.directory = directory;
        this.relay = relay;
        this.queues = queues;
        quorums = new Quorums(host);
        held = new TargetBacklogs(host);
        replicated = new ReplicatedLinks(host, directory, relay, queues, quorums);
        List<String> targets =
                queues.client.list().stream()
                        .filter(
                                name ->
                                        name.startsWith(PREFIX)
                                                && name.equals(PREFIX + target(name)))
                        .map(LinkQueues::target)
                        .filter(name -> !name.equals(host.self))
                        .toList();
        directory.update(targets.stream().map(RemoteCluster::unknown).toList());
        targets.forEach(this::link);
        relay.on(
                Envelope.Type.ACK,
                ack -> {
                    tell(ack, sender -> sender.acknowledged(ack.source(), ack.reference()));
                    if (links.containsKey(ack.source())) {
                        held.note(ack);
                    }
                });
        relay.on(
                Envelope.Type.NACK,
                nack -> {
                    MpregException error = FederationCodec.error(BinaryReader.record(nack.body()));
                    tell(nack, sender -> sender.refused(nack.reference(), error));
                });
        directory.onChange(host.storeLoop.coalescing(this::follow));
        host.storeLoop.every(host.settings.heartbeat(), this::heartbeat);
    }

    /** Returns the target of a link queue. */
    public static String target(String linkQueue) {
        int end = linkQueue.indexOf('.', PREFIX.length());
        return linkQueue.substring(PREFIX.length(), end < 0 ? linkQueue.length() : end);
    }

    private void tell(Envelope answer, Consumer<ReliableSender> action) {
        replicated.tell(action);
        if (answer.reference().node().equals(host.node.info().node())) {
            host.storeLoop.execute(
                    () -> links.values().forEach(link -> action.accept(link.sender)));
        }
    }

    private void heartbeat() {
        for (Link link : links.values()) {
            link.sender.heartbeat();
            link.intake.advance();
        }
    }

    /* The queue of a cluster also records that it was met, so that rules for all clusters include it after a restart. */
    private void follow() {
        ExportTable table = directory.table();
        links.values().forEach(link -> link.sender.send());
        for (RemoteCluster cluster : table.clusters()) {
            if (table.question(cluster.name()).items().stream()
                    .anyMatch(item -> item.kind() != FederationKind.RPC)) {
                try {
                    link(cluster.name());
                } catch (MpregException e) {
                    host.events.warn("a link queue was not created", e);
                }
            }
        }
    }

    /**
     * Returns the name of the queue that takes messages for a cluster, which it creates if it is
     * missing.
     */
    public String open(String cluster) {
        return link(cluster).intake.queue();
    }

    private Link link(String cluster) {
        Link known = links.get(cluster);
        return known != null ? known : create(cluster);
    }

    private synchronized Link create(String cluster) {
        Link known = links.get(cluster);
        if (known != null) {
            return known;
        }
        QueueSpec spec = FederationHost.queue(PREFIX + cluster, host.settings.queueDepth(), 1);
        if (queues.configuredReplicas(spec.name()) > queues.replicas(spec.name())) {
            host.events.warn(
                    "queue '" + spec.name() + "' is not replicated",
                    MpregException.of(
                            ErrorCode.BAD_CONFIGURATION,
                            "this node is in no cluster, so its messages are lost with its disk; to accept that, put "
                                    + PREFIX
                                    + "*=1 first in mpreg.queue.replicas"));
        }
        if (queues.exists(spec.name())) {
            queues.client.configure(spec);
        } else {
            queues.client.create(spec);
        }
        BacklogReplication replication = new BacklogReplication(host, queues, cluster);
        ReliableSender.Source source =
                new ReliableSender.Source(
                        spec.name(),
                        host.node.info().node(),
                        host.storeLoop,
                        message -> quorums.acknowledged(message.messageId(), cluster),
                        () -> deleted(cluster),
                        Optional.of(replication));
        Link link =
                new Link(
                        new ReliableSender(host, cluster, directory, relay, source),
                        new LinkIntake(
                                host,
                                queues,
                                cluster,
                                () ->
                                        replication.applies()
                                                || directory
                                                        .table()
                                                        .cluster(cluster)
                                                        .isReachable()));
        links.put(cluster, link);
        host.storeLoop.execute(link.sender::heartbeat);
        return link;
    }

    private void deleted(String cluster) {
        Optional.ofNullable(links.remove(cluster)).ifPresent(link -> link.intake.close());
        directory.forget(cluster);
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
        if (message.guarantee() == Guarantee.QUORUM) {
            headers.put(QUORUM, "true");
        }
        return QueueMessage.of(new Payload(CONTENT_TYPE, message.toBytes()))
                .messageId(message.id())
                .guarantee(Guarantee.AT_LEAST_ONCE)
                .headers(new Headers(headers))
                .timeToLive(Duration.ofMillis(message.lifeMs()));
    }

    /** Stores a message for a target. The future completes on a storage thread. */
    public CompletableFuture<SendReceipt> store(
            Export export, FederationMessage message, boolean shared, boolean admitted) {
        return store(export.cluster(), entry(message, export.rule().strategy(), shared), admitted);
    }

    /** Stores an entry; an admitted one has passed {@link #checkRoom}, and may exceed the limit. */
    public CompletableFuture<SendReceipt> store(
            String cluster, QueueMessage entry, boolean admitted) {
        return CompletableFuture.completedFuture(cluster)
                .thenCompose(target -> link(target).intake.store(entry, admitted))
                .exceptionally(
                        failure -> {
                            throw refusal(cluster, FederationHost.typed(failure));
                        });
    }

    /** Throws if this node knows that the link queue for a cluster is full. */
    public void checkRoom(String cluster) {
        try {
            link(cluster).intake.checkRoom();
        } catch (MpregException e) {
            throw refusal(cluster, e);
        }
    }

    private MpregException refusal(String cluster, MpregException error) {
        host.events.count(cluster, DropCause.OVERFLOW);
        return MpregException.of(
                error.code() == ErrorCode.NOT_FOUND ? ErrorCode.UNAVAILABLE : error.code(),
                "the link queue for cluster '"
                        + cluster
                        + "' did not take the message; check the link with federation.status, or raise mpreg.federation.queue-depth: "
                        + error.getMessage(),
                error.details());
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
        links.keySet().forEach(cluster -> depths.put(cluster, depth(cluster)));
        return depths;
    }

    /** Returns the number of messages for a cluster that wait here or are held there. */
    public long backlog(String cluster) {
        return depth(cluster) + held.count(cluster);
    }

    private long depth(String cluster) {
        return depth(queues.client, PREFIX + cluster) + replicated.depth(cluster);
    }

    /** Returns the number of unacknowledged messages that this node sends. */
    public long served() {
        return replicated.ledDepth()
                + links.keySet().stream()
                        .mapToLong(cluster -> depth(queues.client, PREFIX + cluster))
                        .sum();
    }

    static long depth(QueueClient queues, String ownQueue) {
        return queues.info(ownQueue)
                .map(info -> info.stats().depth() + info.stats().inFlight())
                .orElse(0L);
    }

    /** Reports the messages that wait for their acknowledgement. */
    public void activities(Consumer<Activity> sink) {
        links.values().forEach(link -> link.sender.activities(sink));
        replicated.senders().forEach(sender -> sender.activities(sink));
    }

    public void close() {
        replicated.close();
        links.values().forEach(link -> link.intake.close());
        quorums.close();
    }
}
