package io.mpreg.engine.queue.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.replica.ReplicaClient;
import io.mpreg.api.replica.ReplicaGroup;
import io.mpreg.config.NodeConfiguration;
import io.mpreg.engine.consensus.HeapDisk;
import io.mpreg.engine.journal.SimDisk;
import io.mpreg.engine.node.SimulatedNodes;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;

/** Simulated nodes whose replicas survive a restart, and the errors in their log. */
public final class ReplicaLab implements AutoCloseable {
    public static final String QUEUE = "orders";

    public final SimulatedNodes nodes;
    public final Random random;
    public final Map<String, HeapDisk> disks = new HashMap<>();
    public final Map<String, MpregClient> running = new TreeMap<>();
    public final List<String> errors = new CopyOnWriteArrayList<>();

    private final List<Logger> logs =
            List.of(Logger.getLogger("io.mpreg"), Logger.getLogger("io.microraft"));
    private final Handler collector =
            new Handler() {
                @Override
                public void publish(LogRecord line) {
                    if (line.getLevel().equals(Level.SEVERE)) {
                        errors.add(new SimpleFormatter().format(line));
                    }
                }

                @Override
                public void flush() {}

                @Override
                public void close() {}
            };

    /** Creates a lab whose replicas take a snapshot after every 16 KiB. */
    public ReplicaLab(long seed, Map<String, String> keys) {
        random = new Random(new SplittableRandom(seed).nextLong());
        nodes =
                configured(seed, Path.of("unused"), keys)
                        .inMemory(id -> disks.computeIfAbsent(id, any -> new HeapDisk(16 << 10)));
        for (Logger log : logs) {
            log.addHandler(collector);
            log.setUseParentHandlers(false);
        }
    }

    static SimulatedNodes configured(long seed, Path data, Map<String, String> keys) {
        return new SimulatedNodes(
                seed,
                data,
                preset -> {
                    Map<String, String> all = new HashMap<>(keys);
                    all.put("mpreg.node.id", preset.identity().node());
                    all.put("mpreg.node.data-dir", preset.data().toString());
                    return NodeConfiguration.read(key -> Optional.ofNullable(all.get(key))).node();
                });
    }

    public ReplicaLab start(String... ids) {
        for (String id : ids) {
            start(id, Duration.ZERO);
        }
        advance(200);
        nodes.settle();
        return this;
    }

    public void start(String id, Duration clockOffset) {
        nodes.start(nodes.network().group(id).clockOffset(clockOffset));
        running.put(id, nodes.client(id));
    }

    /** Cuts a node's power: its disk keeps only a part of the writes that were not flushed. */
    public void kill(String id) {
        running.remove(id);
        disks.put(id, disks.get(id).afterCrash(random));
        nodes.kill(id);
    }

    public void stop(String id) {
        running.remove(id);
        nodes.stop(id);
    }

    /** Changes one bit in the first place of a node's stream files that has a text. */
    public void damage(String id, String text) {
        SimDisk disk = disks.get(id).streamDisk();
        for (String name : disk.files()) {
            byte[] file = disk.bytes(name);
            int at = new String(file, StandardCharsets.ISO_8859_1).indexOf(text);
            if (name.endsWith(".stream") && at >= 0) {
                file[at] ^= 1;
                return;
            }
        }
        throw new AssertionError("no stream file of " + id + " has " + text);
    }

    public QueueClient queues(String id) {
        return running.get(id).queues();
    }

    public ReplicaClient replicas() {
        return running.values().iterator().next().replicas();
    }

    public ReplicaGroup group() {
        return replicas().groups().stream()
                .filter(group -> group.queues().contains(QUEUE))
                .findAny()
                .orElseThrow();
    }

    /** Waits for a running leader of {@link #QUEUE}. */
    public String leader() {
        until("a leader", 30, () -> group().leader().filter(running::containsKey).isPresent());
        return group().leader().orElseThrow();
    }

    public String follower() {
        String leader = leader();
        return group().nodes().stream().filter(id -> !id.equals(leader)).findFirst().orElseThrow();
    }

    /** Hands the leadership of {@link #QUEUE} to one of its replicas. */
    public void lead(String id) {
        awaitHealth();
        replicas().place(QUEUE, group().nodes(), Optional.of(id));
        until(id + " as leader", 30, () -> group().leader().equals(Optional.of(id)));
        awaitHealth();
    }

    public void awaitHealth() {
        advance(1_000);
        until(
                "healthy groups",
                120,
                () ->
                        !replicas().groups().isEmpty()
                                && replicas().groups().stream().allMatch(ReplicaGroup::isHealthy));
    }

    public void until(String what, int seconds, BooleanSupplier condition) {
        for (int millis = 0; !condition.getAsBoolean(); millis += 50) {
            if (millis >= seconds * 1_000) {
                throw new AssertionError(
                        seconds
                                + " s without "
                                + what
                                + ": "
                                + replicas().groups()
                                + errors.stream().limit(2).toList());
            }
            advance(50);
        }
    }

    public void advance(long millis) {
        nodes.advance(Duration.ofMillis(millis));
    }

    @Override
    public void close() {
        List<String> logged = errors.stream().limit(2).toList();
        nodes.close();
        for (Logger log : logs) {
            log.removeHandler(collector);
            log.setUseParentHandlers(true);
        }
        assertThat(logged).as("errors in the log").isEmpty();
    }
}
