package io.mpreg.engine.queue.replica;

import static io.mpreg.engine.queue.replica.ReplicaSteps.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.cluster.SeedRun;
import io.mpreg.engine.cluster.SimulatedNetwork;
import io.mpreg.engine.consensus.HeapDisk;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** A queue with three replicas on four nodes, with senders and consumers on all, under faults. */
final class FaultRun {
    static final List<String> NODES = List.of("a", "b", "c", "d");

    enum Fault {
        KILL,
        KILL_IN_A_WRITE,
        KILL_ALL,
        STOP,
        LOSE_DISK,
        GONE_FOR_GOOD,
        ISOLATE,
        CUT_ONE_WAY,
        CUT_IN_HALVES,
        PAUSE,
        MOVE,
        DAMAGE,
        DAMAGE_IN_A_REFILL,
        OLD_COPY,
        OLD_MAJORITY,
        FULL_DISK
    }

    final QueueLoad traffic;
    final List<String> faults = new ArrayList<>();
    final ReplicaSteps lab;
    private final Random random;
    private final SimulatedNetwork network;

    private String paused = "";

    FaultRun(ReplicaSteps lab) {
        this(lab, asleep -> new QueueLoad(lab, QueueSpec.builder(QUEUE), asleep));
    }

    FaultRun(ReplicaSteps lab, Function<Predicate<String>, QueueLoad> load) {
        this.lab = lab;
        random = lab.random;
        network = lab.network();
        NODES.forEach(this::start);
        lab.pass(200);
        traffic = load.apply(id -> id.equals(paused));
        lab.awaitHealth();
        network.loss(random.nextBoolean() ? 0 : 0.02);
        // At a distance, several entries are in flight.
        network.distance(Duration.ofMillis(random.nextInt(3) * 10L));
    }

    private void start(String id) {
        lab.launch(id, Duration.ofHours(NODES.indexOf(id) - 1L));
    }

    void strikeAny() {
        strike(Fault.values()[random.nextInt(Fault.values().length)]);
    }

    void strike(Fault fault) {
        String victim = random.nextBoolean() ? lab.leader() : any();
        faults.add(fault + " " + victim);
        switch (fault) {
            case KILL -> lab.cutPower(victim);
            case KILL_IN_A_WRITE -> killInAWrite(victim);
            case KILL_ALL -> NODES.forEach(lab::cutPower);
            case STOP -> lab.stop(victim);
            case LOSE_DISK -> {
                lab.awaitHealth();
                lab.cutPower(victim);
                lab.disks().replicas.remove(victim);
            }
            case GONE_FOR_GOOD -> {
                lab.cutPower(victim);
                load(12_000);
            }
            case ISOLATE -> network.isolate(victim);
            case CUT_ONE_WAY -> network.cutOneWay(victim, any());
            case CUT_IN_HALVES ->
                    List.of("a", "b")
                            .forEach(
                                    one ->
                                            List.of("c", "d")
                                                    .forEach(other -> network.cut(one, other)));
            case PAUSE -> {
                paused = victim;
                network.pause(victim);
            }
            case DAMAGE -> {
                lab.awaitHealth();
                damage(victim);
            }
            case DAMAGE_IN_A_REFILL -> {
                lab.awaitHealth();
                String empty =
                        lab.group().nodes().stream()
                                .filter(id -> !id.equals(victim))
                                .findFirst()
                                .orElseThrow();
                lab.cutPower(empty);
                lab.disks().replicas.remove(empty);
                start(empty);
                load(2_000 + random.nextInt(3_000));
                damage(victim);
            }
            case OLD_COPY -> restoreOldCopy();
            case OLD_MAJORITY -> restoreOldMajority();
            case FULL_DISK -> {
                disk(victim).capacity(0);
                load(random.nextInt(10_000));
            }
            case MOVE -> {
                lab.awaitHealth();
                lab.replicas().replace(victim);
                load(random.nextInt(1_200));
                // The next fault meets the move.
                return;
            }
        }
        load(random.nextInt(6_000));
        repair();
        load(500 + random.nextInt(5_000));
        lab.until(
                "whole disks after " + faults,
                240,
                () -> NODES.stream().allMatch(id -> disk(id).isWhole()));
        assertThat(lab.log.warnings).as("after %s", faults).noneMatch(FaultRun::isDivergence);
        lab.log.errors.removeIf(line -> line.contains("a record is invalid"));
        if (Set.of(Fault.LOSE_DISK, Fault.DAMAGE, Fault.DAMAGE_IN_A_REFILL, Fault.OLD_COPY)
                        .contains(fault)
                || random.nextBoolean()) {
            lab.awaitHealth();
            // Without consumers a backlog grows, which snapshots must carry.
            lab.running().forEach(random.nextInt(4) > 0 ? traffic::attach : traffic::detach);
            load(random.nextInt(1_000));
        }
    }

    void loseStreamFiles() {
        lab.awaitHealth();
        String victim = lab.random.nextBoolean() ? lab.leader() : any();
        faults.add("LOSE_STREAM_FILES " + victim);
        lab.cutPower(victim);
        lab.disks().replicas.get(victim).loseStreams();
        load(lab.random.nextInt(2_000));
        repair();
        // The next fault meets the fetch.
        load(lab.random.nextInt(1_000));
    }

    private HeapDisk disk(String id) {
        return lab.disks().replicas.get(id);
    }

    private void damage(String victim) {
        boolean stream = random.nextBoolean() && lab.damageAnyStreamFile(victim);
        if (!stream) {
            disk(victim).damage(random);
        }
        if (random.nextBoolean()) {
            lab.cutPower(victim);
            start(victim);
        }
        if (stream) {
            load(3_000);
            // The background check comes round, before another fault meets another copy.
            lab.pass(80_000);
        }
    }

    /* The old copy meets a replica that lacks the latest messages, while the leader is away. */
    private void restoreOldCopy() {
        lab.awaitHealth();
        String leader = lab.leader();
        List<String> followers =
                lab.group().nodes().stream().filter(id -> !id.equals(leader)).toList();
        HeapDisk old = disk(followers.get(0)).afterCrash(random);
        load(5_000);
        lab.cutPower(followers.get(1));
        load(random.nextInt(2_000));
        lab.cutPower(leader, followers.get(0));
        lab.disks().replicas.put(followers.get(0), old);
        followers.forEach(this::start);
    }

    /*
     * Two old copies elect a leader before the whole replica returns. Nobody consumes after the copy or sends before the import, because the audit allows no repeat and no other order.
     */
    private void restoreOldMajority() {
        lab.awaitHealth();
        String whole = lab.leader();
        List<String> others = lab.group().nodes().stream().filter(id -> !id.equals(whole)).toList();
        NODES.forEach(lab::cutPower);
        List<Runnable> copies = others.stream().map(lab::copyFolder).toList();
        repair();
        lab.awaitHealth();
        load(500 + random.nextInt(1_000));
        lab.awaitHealth();
        NODES.forEach(lab::cutPower);
        copies.forEach(Runnable::run);
        others.forEach(this::start);
        lab.pass(5_000 + random.nextInt(10_000));
        repair();
        lab.pass(30_000);
        lab.awaitHealth();
        lab.log.warnings.removeIf(FaultRun::isDivergence);
    }

    private static boolean isDivergence(String warning) {
        return warning.contains("contradicts");
    }

    private void killInAWrite(String victim) {
        lab.disks()
                .replicas
                .get(victim)
                .losePowerAfter(
                        random.nextInt(100),
                        () -> {
                            paused = victim;
                            network.kill(victim);
                        });
        load(2_000);
        lab.cutPower(victim);
        paused = "";
    }

    void repair() {
        if (!paused.isEmpty()) {
            network.resume(paused);
            lab.pass(10);
            paused = "";
        }
        network.heal();
        lab.disks().replicas.values().forEach(disk -> disk.capacity(Long.MAX_VALUE));
        NODES.stream().filter(id -> !lab.running().contains(id)).forEach(this::start);
    }

    String any() {
        return NODES.get(random.nextInt(NODES.size()));
    }

    /* It ends while messages are under way. */
    void load(int millis) {
        for (int passed = 0; passed < millis; passed += 100) {
            lab.pass(95);
            for (int i = random.nextInt(6); i > 0; i--) {
                lab.pass(random.nextInt(4));
                traffic.send(any());
            }
        }
        lab.advance(Duration.ofNanos(random.nextInt(4_000_000)));
    }

    /** Ends the faults with a last load that all nodes consume. */
    void finish() {
        lab.awaitHealth();
        lab.running().forEach(traffic::attach);
        load(500);
    }

    void check(SeedRun report) {
        finish();
        assertAll("after " + faults, () -> traffic.check(report::count));
        report.count("faults", faults.size());
        report.count("terms", lab.group().term());
    }
}
