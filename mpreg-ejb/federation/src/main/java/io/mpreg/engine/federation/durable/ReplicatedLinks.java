package io.mpreg.engine.federation.durable;

import io.mpreg.api.Payload;
import io.mpreg.api.queue.Delivery;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.federation.core.FederationHost;
import io.mpreg.engine.federation.relay.Relay;
import io.mpreg.engine.federation.rule.ClusterDirectory;
import io.mpreg.engine.time.SerialLoop;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The replicated link queues of the cluster, one for each target. The leader of a queue sends its
 * messages, whichever node has stored them.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. The senders have a loop of their own,
 * because the start of a consumer waits for other nodes.
 */
final class ReplicatedLinks {

    /** The end of the name of a replicated link queue. No id of a cluster has a dot. */
    static final String SUFFIX = ".replicated";

    private record Led(Object term, ReliableSender sender) {}

    private final FederationHost host;
    private final ClusterDirectory directory;
    private final Relay relay;
    private final FederationQueues queues;
    private final Quorums quorums;
    private final SerialLoop loop;
    private final Runnable followLater;
    private final Set<String> targets = ConcurrentHashMap.newKeySet();
    private final Set<String> counting = ConcurrentHashMap.newKeySet();
    private final Map<String, Long> depths = new ConcurrentHashMap<>();
    private final Map<String, Led> led = new ConcurrentHashMap<>();

    ReplicatedLinks(
            FederationHost host,
            ClusterDirectory directory,
            Relay relay,
            FederationQueues queues,
            Quorums quorums) {
        this.host = host;
        this.directory = directory;
        this.relay = relay;
        this.queues = queues;
        this.quorums = quorums;
        loop = host.newLoop();
        followLater = loop.coalescing(this::follow);
        host.node.cluster().ifPresent(this::join);
    }

    private void join(Cluster cluster) {
        cluster.onFrame(
                FrameType.FEDERATION_ACKNOWLEDGED,
                (from, bytes, offset, length) -> {
                    BinaryReader in = BinaryReader.record(bytes, offset, length);
                    quorums.acknowledged(in.ulid(), in.text());
                });
        queues.leaders.watch(this::found);
        queues.client.list().forEach(this::found);
        directory.onChange(loop.coalescing(() -> senders().forEach(ReliableSender::send)));
        loop.every(host.settings.heartbeat(), this::heartbeat);
    }

    static String name(String target) {
        return LinkQueues.PREFIX + target + SUFFIX;
    }

    private void found(String queue) {
        if (queue.startsWith(LinkQueues.PREFIX) && queue.endsWith(SUFFIX)) {
            targets.add(LinkQueues.target(queue));
            followLater.run();
        }
    }

    private void follow() {
        for (String target : targets) {
            Object term = queues.leaders.term(name(target)).orElse(null);
            Led before = led.get(target);
            if (before != null && !Objects.equals(before.term, term)) {
                led.remove(target);
                before.sender.close();
            }
            if (term != null && !led.containsKey(target)) {
                ReliableSender sender =
                        new ReliableSender(
                                host,
                                target,
                                directory,
                                relay,
                                new ReliableSender.Source(
                                        name(target),
                                        Relay.REPLICAS,
                                        loop,
                                        message -> acknowledged(target, message),
                                        followLater,
                                        Optional.empty()));
                led.put(target, new Led(term, sender));
                sender.heartbeat();
            }
        }
    }

    private void heartbeat() {
        follow();
        senders().forEach(ReliableSender::heartbeat);
        for (String target : targets) {
            if (counting.add(target)) {
                queues.ordered
                        .depth(name(target))
                        .thenAccept(depth -> depths.put(target, depth))
                        .whenComplete((counted, unknown) -> counting.remove(target));
            }
        }
    }

    /* The publisher that waits for a quorum may be on any node; without this frame it times out. */
    private void acknowledged(String target, Delivery<Payload> message) {
        if (message.headers().get(LinkQueues.QUORUM).isEmpty()) {
            return;
        }
        quorums.acknowledged(message.messageId(), target);
        Cluster cluster = host.node.cluster().orElseThrow();
        byte[] frame = BinaryWriter.record(out -> out.ulid(message.messageId()).text(target));
        cluster.members().stream()
                .filter(member -> !member.equals(cluster.self()))
                .forEach(
                        member ->
                                cluster.sendBestEffort(
                                        member,
                                        Lane.CALLS,
                                        FrameType.FEDERATION_ACKNOWLEDGED,
                                        frame));
    }

    /** Returns the senders of the queues that this node leads. */
    Stream<ReliableSender> senders() {
        return led.values().stream().map(Led::sender);
    }

    /** Passes an answer to each sender, on its loop. */
    void tell(Consumer<ReliableSender> answer) {
        if (!led.isEmpty()) {
            loop.execute(() -> senders().forEach(answer));
        }
    }

    /** Returns the number of unacknowledged messages for a target at the last heartbeat. */
    long depth(String target) {
        return depths.getOrDefault(target, 0L);
    }

    /** Returns the number of unacknowledged messages in the queues that this node leads. */
    long ledDepth() {
        return led.keySet().stream().mapToLong(this::depth).sum();
    }

    void close() {
        loop.close();
    }
}
