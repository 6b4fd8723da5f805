package io.mpreg.engine.transaction;

import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.cluster.SimulatedGroup;
import io.mpreg.engine.consensus.HeapDisk;
import io.mpreg.engine.journal.SimJournal;
import io.mpreg.engine.node.SimulatedNodes;
import io.mpreg.engine.system.NodeStores;
import io.mpreg.engine.time.Platform;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/** The nodes a, b and c on virtual time, whose own queues and notes are in simulated journals. */
final class JournalCluster implements AutoCloseable {
    final SimulatedNodes nodes;
    private final Random random;
    private final Map<String, SimJournal> journals = new HashMap<>();
    private final Map<String, HeapDisk> replicas = new HashMap<>();
    private final Map<String, MpregClient> clients = new HashMap<>();

    /** Whether the journals work every 2 ms; long waits are cheaper without that. */
    private boolean hurried = true;

    JournalCluster(long seed) {
        random = new Random(seed);
        nodes = new SimulatedNodes(seed, Path.of("unused"));
        List.of("a", "b", "c").forEach(this::start);
        pass(100);
        nodes.settle();
    }

    void start(String id) {
        SimulatedGroup group = nodes.network().group(id);
        SimJournal journal = new SimJournal(group.platform());
        SimJournal before = journals.put(id, journal);
        if (before != null) {
            journal.disk(before.disk().afterPowerLoss(random));
        }
        HeapDisk replica = replicas.computeIfAbsent(id, any -> new HeapDisk(1 << 20));
        nodes.on(new NodeStores(journal.store(), Optional.of(replica))).start(group);
        clients.put(id, nodes.client(id));
        work(id, journal, group.platform());
    }

    /* A node whose disk has crashed is cut off, as if it had died at that operation. */
    private void work(String id, SimJournal journal, Platform platform) {
        platform.timers()
                .schedule(
                        Duration.ofMillis(hurried ? 2 : 50),
                        () -> {
                            if (journal.crashed()) {
                                nodes.network().isolate(id);
                            } else if (clients.containsKey(id)) {
                                journal.work();
                                work(id, journal, platform);
                            }
                        });
    }

    SimJournal journal(String id) {
        return journals.get(id);
    }

    /** Cuts the power of a node. */
    void kill(String id) {
        journal(id).crashAfter(0);
        clients.remove(id);
        replicas.computeIfPresent(id, (same, disk) -> disk.afterCrash(random));
        nodes.kill(id);
        nodes.network().heal();
    }

    void stop(String id) {
        nodes.stop(id);
        clients.remove(id);
    }

    void pass(long millis) {
        hurried = false;
        nodes.advance(Duration.ofMillis(Math.max(0, millis - 100)));
        hurried = true;
        nodes.advance(Duration.ofMillis(Math.min(millis, 100)));
    }

    /** Lets time pass, 30 seconds at most, until a check passes. */
    void await(Runnable check) {
        for (int i = 0; i < 60; i++) {
            try {
                check.run();
                return;
            } catch (MpregUnavailableException | AssertionError notYet) {
                pass(500);
            }
        }
        check.run();
    }

    MpregClient at(String id) {
        return clients.get(id);
    }

    void create(String id, String queue, int copies) {
        QueueSpec spec = QueueSpec.builder(queue).replicas(copies).build();
        at(id).queues().create(spec);
    }

    /** Returns the deliveries that a new consumer gets. It is closed, and keeps them. */
    List<Delivery<String>> receive(String id, String queue) {
        List<Delivery<String>> got = new ArrayList<>();
        var consumer =
                at(id).queues().<String>consume(ConsumerSpec.of(queue), String.class, got::add);
        pass(100);
        consumer.close();
        return got;
    }

    List<String> waiting(String id, String queue) {
        return at(id).queues().browse(queue, 1_000).stream()
                .map(one -> Codecs.plain().<String>decode(one.payload(), String.class))
                .toList();
    }

    @Override
    public void close() {
        List.copyOf(clients.keySet()).forEach(this::kill);
    }
}
