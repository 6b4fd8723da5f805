package io.mpreg.engine.transaction;

import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.journal.SimJournal;
import io.mpreg.engine.node.NodeDisks;
import io.mpreg.engine.node.SimulatedNodes;
import io.mpreg.engine.time.Platform;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Steps on commits across the nodes a, b and c, whose queues and notes are in journals. */
final class CommitSteps extends SimulatedNodes {

    /** Whether the journals work every 2 ms; long waits are cheaper without that. */
    private boolean hurried = true;

    CommitSteps(long seed) {
        this(seed, SimJournal.SEGMENT);
    }

    CommitSteps(long seed, int segmentBytes) {
        this(seed, segmentBytes, Map.of("mpreg.node.cluster", "lab"));
    }

    CommitSteps(long seed, int segmentBytes, Map<String, String> keys) {
        this(seed, segmentBytes, keys, false);
    }

    /** Starts the three nodes, or a and b with a witness. */
    CommitSteps(long seed, int segmentBytes, Map<String, String> keys, boolean pair) {
        super(seed, keys, new NodeDisks(NodeDisks.Queues.JOURNAL, 1 << 20, seed));
        disks().journalSegment = segmentBytes;
        if (pair) {
            formPair();
        } else {
            start("a", "b", "c");
        }
    }

    /** Starts a node whose journal has lost unforced writes, even after an orderly stop. */
    @Override
    public void launch(String id) {
        if (journal(id) != null) {
            journal(id).losePower(disks().random);
        }
        super.launch(id);
        work(id, journal(id), platform(id));
    }

    /* A node whose disk has crashed is cut off, as if it had died at that operation. */
    private void work(String id, SimJournal journal, Platform platform) {
        platform.timers()
                .schedule(
                        Duration.ofMillis(hurried ? 2 : 50),
                        () -> {
                            if (journal.crashed()) {
                                network().isolate(id);
                            } else if (running().contains(id)) {
                                journal.work();
                                work(id, journal, platform);
                            }
                        });
    }

    SimJournal journal(String id) {
        return disks().journals.get(id);
    }

    /** Cuts the power of a node, and ends its isolation. */
    void crash(String id) {
        cutPower(id);
        network().heal();
    }

    @Override
    public void pass(long millis) {
        hurried = false;
        advance(Duration.ofMillis(Math.max(0, millis - 100)));
        hurried = true;
        advance(Duration.ofMillis(Math.min(millis, 100)));
    }

    /** Lets time pass, 30 seconds at most, until a check passes. */
    void eventually(Runnable check) {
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
        return application(id);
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
        List.copyOf(running()).forEach(this::crash);
    }
}
