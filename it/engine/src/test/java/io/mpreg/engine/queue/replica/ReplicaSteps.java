package io.mpreg.engine.queue.replica;

import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.replica.ReplicaClient;
import io.mpreg.api.replica.ReplicaGroup;
import io.mpreg.config.NodeConfiguration;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.journal.SimDisk;
import io.mpreg.engine.journal.disk.DiskFile;
import io.mpreg.engine.node.LoggedProblems;
import io.mpreg.engine.node.NodeDisks;
import io.mpreg.engine.node.SimulatedNodes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** Steps on a replicated queue. An error in the log fails the test. */
public final class ReplicaSteps extends SimulatedNodes {
    public static final String QUEUE = "orders";

    public final Random random = disks().random;
    public final LoggedProblems log =
            new LoggedProblems(network().time(), "io.mpreg", "io.microraft");

    /** Creates a cluster whose replicas take a snapshot after every 16 KiB. */
    public ReplicaSteps(long seed, Map<String, String> keys) {
        super(
                seed,
                keys,
                new NodeDisks(
                        NodeDisks.Queues.VOLATILE,
                        16 << 10,
                        new SplittableRandom(seed).nextLong()));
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

    @Override
    public ReplicaSteps start(String... ids) {
        List.of(ids).forEach(this::launch);
        pass(200);
        settle();
        return this;
    }

    /** Changes one bit in the first place of a node's stream files that has a text. */
    public void damage(String id, String text) {
        SimDisk disk = disks().replicas.get(id).streamDisk();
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

    /** Flips any bit of a node's stream files or shortens one; returns false if it has none. */
    boolean damageAnyStreamFile(String id) {
        SimDisk disk = disks().replicas.get(id).streamDisk();
        List<String> files =
                disk.files().stream()
                        .filter(name -> name.endsWith(".stream") && disk.bytes(name).length > 0)
                        .sorted()
                        .toList();
        if (files.isEmpty()) {
            return false;
        }
        String name = files.get(random.nextInt(files.size()));
        int at = random.nextInt(disk.bytes(name).length);
        try (DiskFile file = disk.open(name)) {
            if (random.nextBoolean()) {
                disk.truncate(name, at);
            } else {
                file.write(ByteBuffer.wrap(new byte[] {(byte) (disk.bytes(name)[at] ^ 1)}), at);
                file.force();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return true;
    }

    /** Returns the bytes of a node's stream files as text. */
    String streamText(String id) {
        SimDisk disk = disks().replicas.get(id).streamDisk();
        return disk.files().stream()
                .filter(name -> name.endsWith(".stream"))
                .map(name -> new String(disk.bytes(name), StandardCharsets.ISO_8859_1))
                .collect(Collectors.joining());
    }

    /**
     * Drops a replica's requests that carry a text, as a full inbox does: the link notices no gap.
     */
    void dropRequests(String text, BooleanSupplier now) {
        network()
                .intercept(
                        (from, to, batch) -> {
                            if (batch[2] == Lane.REPLICATION.ordinal()
                                    && new String(batch, StandardCharsets.ISO_8859_1).contains(text)
                                    && now.getAsBoolean()) {
                                // The first frame, behind the header, gets a type that nobody
                                // knows.
                                batch[batch[1]] = (byte) 255;
                            }
                            return batch;
                        });
    }

    public QueueClient queues(String id) {
        return application(id).queues();
    }

    public ReplicaClient replicas() {
        return application(running().iterator().next()).replicas();
    }

    public ReplicaGroup group() {
        return group(QUEUE);
    }

    ReplicaGroup group(String queue) {
        return replicas().groups().stream()
                .filter(group -> group.queues().contains(queue))
                .findAny()
                .orElseThrow();
    }

    /** Waits for a running leader of {@link #QUEUE}. */
    public String leader() {
        until("a leader", 30, () -> group().leader().filter(running()::contains).isPresent());
        return group().leader().orElseThrow();
    }

    public String follower() {
        String leader = leader();
        return group().nodes().stream().filter(id -> !id.equals(leader)).findFirst().orElseThrow();
    }

    /** Hands the leadership of {@link #QUEUE} to one of its replicas. */
    public void lead(String id) {
        lead(QUEUE, id);
    }

    void lead(String queue, String id) {
        awaitHealth();
        replicas().place(queue, group(queue).nodes(), Optional.of(id));
        until(id + " as leader", 30, () -> group(queue).leader().equals(Optional.of(id)));
        awaitHealth();
    }

    public void awaitHealth() {
        pass(1_000);
        until(
                "healthy groups",
                120,
                () ->
                        !replicas().groups().isEmpty()
                                && replicas().groups().stream()
                                        .filter(
                                                group ->
                                                        group.leader().isPresent()
                                                                || !group.queues().isEmpty())
                                        .allMatch(ReplicaGroup::isHealthy));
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
                                + log.errors.stream().limit(2).toList());
            }
            pass(50);
        }
    }

    @Override
    public void close() {
        log.assertNoErrorBefore(super::close);
    }
}
