package io.mpreg.engine.queue.cluster.consume;

import io.mpreg.api.MpregException;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.queue.cluster.directory.OwnerContext;
import io.mpreg.engine.queue.cluster.directory.QueueDirectory;
import io.mpreg.engine.queue.spi.client.ConsumerEnd;
import io.mpreg.wire.bin.BinaryReader;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The consumers of this node at the queues of the cluster, and those of other nodes at this node's
 * queues.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class RoamingConsumers {
    final QueueDirectory directory;
    private final OwnerContext context;
    private final Map<String, Set<RoamingConsumer>> byQueue = new HashMap<>();
    private final Map<Member, OwnerLink> owners = new ConcurrentHashMap<>();
    private final Map<Member, ServedMember> served = new ConcurrentHashMap<>();

    /**
     * The source of attachments and tickets. A client may still hold a delivery id from before a
     * restart.
     */
    private final AtomicLong numbers;

    private final LongAdder dropped = new LongAdder();
    private final RollCalls rollCalls;

    public RoamingConsumers(OwnerContext context, QueueDirectory directory) {
        this.context = context;
        this.directory = directory;
        Cluster cluster = context.cluster();
        this.numbers = new AtomicLong(cluster.self().incarnation() >>> 24);
        this.rollCalls = new RollCalls(context, directory, this::seats);
        cluster.onFrame(
                FrameType.QUEUE_TO_OWNER,
                (from, bytes, at, length) ->
                        served(from).received(Arrays.copyOfRange(bytes, at, at + length)));
        cluster.onFrame(
                FrameType.QUEUE_TO_CONSUMERS,
                (from, bytes, at, length) ->
                        context.shared()
                                .batches
                                .during(
                                        () -> {
                                            OwnerLink link = owners.get(from);
                                            if (link != null
                                                    && !link.received(
                                                            new BinaryReader(
                                                                    bytes,
                                                                    at,
                                                                    at + length,
                                                                    null))) {
                                                lose(from);
                                            }
                                        }));
        cluster.onLost(
                member -> {
                    lose(member);
                    // End that member's consumers of this node's queues. A node that stops normally
                    // detaches its consumers first, so those of a departed member have crashed,
                    // which can count against their messages as possible poison messages. If it is
                    // still a member, only frames were lost, and no crash is counted.
                    boolean present = cluster.members().contains(member);
                    Optional.ofNullable(present ? served.get(member) : served.remove(member))
                            .ifPresent(
                                    one ->
                                            one.reset(
                                                    present
                                                            ? ConsumerEnd.LOST
                                                            : ConsumerEnd.CRASHED));
                });
        directory.watch(name -> of(name).forEach(RoamingConsumer::wake));
    }

    /** Starts a consumer. The one that it replaces ends only if it is accepted. */
    public RoamingConsumer start(ConsumerRequest request, @Nullable RoamingConsumer replaced) {
        String key = context.cluster().self().node() + '/' + numbers.incrementAndGet();
        RoamingConsumer consumer = new RoamingConsumer(this, context, request, key);
        synchronized (this) {
            byQueue.computeIfAbsent(consumer.queue(), name -> new LinkedHashSet<>()).add(consumer);
        }
        Optional<RoamingConsumer> rival =
                Optional.ofNullable(replaced).filter(old -> old.queue().equals(consumer.queue()));
        rival.ifPresent(old -> old.suspend(true));
        try {
            consumer.begin();
        } catch (MpregException e) {
            rival.ifPresent(old -> old.suspend(false));
            throw e;
        }
        return consumer;
    }

    /**
     * Returns the number of FIRE_AND_FORGET deliveries that a slow consumer on another node has
     * missed.
     */
    public long dropped() {
        return dropped.sum();
    }

    /** Returns the number of moves after which a queue has given up waiting for its consumers. */
    public long unanswered() {
        return rollCalls.unanswered();
    }

    /** Frees the state of consumers that have ended. */
    public void tidy() {
        rollCalls.tidy();
        served.values().forEach(ServedMember::tidy);
    }

    /**
     * Ends this node's consumers, and gives back their deliveries once the listeners have returned.
     */
    public void close() {
        List<RoamingConsumer> all;
        synchronized (this) {
            all = byQueue.values().stream().flatMap(Set::stream).toList();
        }
        all.forEach(consumer -> consumer.end(ConsumerEnd.STOPPED));
        all.forEach(consumer -> consumer.suspend(true));
        owners.values().forEach(link -> link.channel.flush());
    }

    private ServedMember served(Member member) {
        return served.computeIfAbsent(
                member, key -> new ServedMember(context, directory, member, dropped));
    }

    private void lose(Member owner) {
        Optional.ofNullable(owners.remove(owner)).ifPresent(OwnerLink::lose);
    }

    private List<String> seats(String queue, Member owner) {
        return of(queue).stream()
                .filter(one -> one.isExpectedAt(owner))
                .map(one -> one.key)
                .toList();
    }

    private synchronized List<RoamingConsumer> of(String queue) {
        return List.copyOf(byQueue.getOrDefault(queue, Set.of()));
    }

    synchronized void remove(RoamingConsumer consumer) {
        byQueue.computeIfPresent(
                consumer.queue(),
                (name, all) -> all.remove(consumer) && all.isEmpty() ? null : all);
    }

    RemoteAttachment attachment(Member owner, ConsumerRequest request, ReentrantLock listening) {
        OwnerLink link =
                owners.computeIfAbsent(owner, key -> new OwnerLink(context, owner, numbers));
        if (!context.cluster().members().contains(owner)) {
            lose(owner);
        }
        return new RemoteAttachment(
                context, link, numbers.incrementAndGet(), request, listening, dropped);
    }
}
