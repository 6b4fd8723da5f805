package io.mpreg.engine.queue.cluster.directory;

import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Catalog;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * The loads of the bound queues on other nodes, which their owners announce once in each gossip
 * interval.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class QueueLoads {
    private static final String KIND = "queue-load";
    private static final double RATE_SCALE = 1_000;
    private final Catalog catalog;
    private final Member self;
    private final Map<String, Load> loads = new ConcurrentHashMap<>();
    private Set<String> announced = new HashSet<>();

    /** The last announcement, whose count also includes this node's sends since. */
    private record Load(Member owner, AtomicLong messages, double perSecond) {}

    public QueueLoads(Cluster cluster) {
        this.catalog = cluster.catalog();
        this.self = cluster.self();
        catalog.watch(
                KIND,
                (owner, name, value) -> {
                    if (value == null) {
                        forget(owner, name);
                    } else {
                        BinaryReader in = BinaryReader.record(value);
                        loads.put(
                                name,
                                new Load(
                                        owner,
                                        new AtomicLong(in.number()),
                                        in.number() / RATE_SCALE));
                    }
                });
    }

    /** Announces the loads of the served queues that have bindings, and withdraws all others. */
    public synchronized void announce(Stream<LiveQueue> served) {
        Set<String> before = announced;
        announced = new HashSet<>();
        served.forEach(this::announceOne);
        before.stream()
                .filter(name -> !announced.contains(name))
                .forEach(
                        name -> {
                            catalog.remove(KIND, name);
                            forget(self, name);
                        });
    }

    /** Announces the load of a queue if it has bindings. */
    public synchronized void announceOne(LiveQueue queue) {
        if (!queue.definition().bindings().isEmpty() && !queue.isClosed()) {
            Load load =
                    new Load(
                            self,
                            new AtomicLong(Math.max(0, queue.load())),
                            queue.rate().perSecond());
            announced.add(queue.name());
            loads.put(queue.name(), load);
            catalog.put(
                    KIND,
                    queue.name(),
                    BinaryWriter.record(
                            out ->
                                    out.number(load.messages.get())
                                            .number((long) (load.perSecond * RATE_SCALE))));
        }
    }

    private void forget(Member owner, String name) {
        loads.computeIfPresent(name, (key, load) -> load.owner.equals(owner) ? null : load);
    }

    /** Counts a send, so that the sends between two announcements do not all choose one queue. */
    public void sent(String name) {
        Load load = loads.get(name);
        if (load != null) {
            load.messages.incrementAndGet();
        }
    }

    /**
     * Returns the estimate of {@link LiveQueue#drainTime} for a queue whose sends are forwarded.
     */
    public double drainTime(String name) {
        Load load = loads.get(name);
        return load == null ? 1 : LiveQueue.drainTime(load.messages.get(), load.perSecond);
    }
}
