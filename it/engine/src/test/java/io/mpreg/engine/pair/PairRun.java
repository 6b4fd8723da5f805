package io.mpreg.engine.pair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.replica.ReplicaGroup;
import io.mpreg.engine.cluster.SimulatedNetwork;
import io.mpreg.engine.cluster.spi.VoteStatus;
import io.mpreg.engine.consensus.HeapDisk;
import io.mpreg.engine.lock.LockLoad;
import io.mpreg.engine.node.AuditedLoad;
import io.mpreg.engine.node.ConfigKeys;
import io.mpreg.engine.queue.replica.QueueLoad;
import io.mpreg.engine.queue.replica.ReplicaSteps;
import io.mpreg.engine.queue.replica.StreamLoad;
import io.mpreg.engine.schedule.ScheduleLoad;
import io.mpreg.engine.witness.SimulatedDatabase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;

/**
 * A pair under audited loads, with the faults and expectations of which a {@link PairFailure}
 * consists.
 */
final class PairRun implements AutoCloseable {

    static final List<String> NODES = List.of("a", "b");
    private static final int STEP = 200;

    final ReplicaSteps lab;
    final SimulatedNetwork network;
    final SimulatedDatabase database;
    final Random random;
    private final List<AuditedLoad> loads = new ArrayList<>();
    private final Set<String> asleep = new TreeSet<>();
    private final List<SimulatedDatabase.Backup> backups = new ArrayList<>();
    private final List<String> story = new ArrayList<>();

    PairRun(long seed, String... keys) {
        lab =
                new ReplicaSteps(
                        seed, ConfigKeys.with(Map.of("mpreg.monitor.capacity", "100"), keys));
        network = lab.network();
        database = lab.database();
        random = lab.random;
        network.loss(random.nextBoolean() ? 0 : 0.02);
        network.distance(Duration.ofMillis(random.nextInt(3) == 0 ? 10 : 0));
        backups.add(database.backUp());
    }

    /** Forms a pair with a lock and a counter, for which the clocks may differ by an hour. */
    PairRun withLocks() {
        lab.clockOffset(any(), Duration.ofHours(1));
        lab.formPair();
        add(new LockLoad(lab, random));
        return this;
    }

    /** Forms a pair with a lock, a counter and a queue. */
    PairRun withLocksAndQueue() {
        withLocks().addQueue();
        return this;
    }

    /** Forms a pair with all loads. */
    PairRun withEverything() {
        lab.formPair();
        add(new LockLoad(lab, random));
        addQueue();
        add(new StreamLoad(lab, "events", random.nextBoolean(), asleep::contains));
        add(new ScheduleLoad(lab, this::any, 3));
        add(new IncrementLoad(lab, random));
        return this;
    }

    QueueLoad addQueue() {
        QueueLoad queue =
                new QueueLoad(lab, QueueSpec.builder(ReplicaSteps.QUEUE), asleep::contains);
        add(queue);
        return queue;
    }

    void add(AuditedLoad load) {
        loads.add(load);
        NODES.forEach(load::attach);
    }

    /** Takes the whole pair through a failure, until both nodes serve and could take over. */
    void suffer(PairFailure failure, String victim) {
        awaitWhole();
        backUpDatabase();
        load(random.nextInt(600));
        loads.forEach(AuditedLoad::disturbed);
        tell(failure + " of " + victim);
        failure.strike(this, victim, partnerOf(victim));
        repair();
        expectService();
        loads.forEach(AuditedLoad::recovered);
    }

    /** Ends all faults, and waits until the pair is whole. */
    void repair() {
        tell("repair");
        network.heal();
        database.repair();
        NODES.forEach(this::revive);
        awaitWhole();
    }

    void awaitWhole() {
        until(
                "a whole pair",
                90,
                () ->
                        lab.isPairWhole()
                                && lab.replicas().groups().stream()
                                        .allMatch(ReplicaGroup::isHealthy));
    }

    void check(ObjLongConsumer<String> totals) {
        assertAll("after " + story, loads.stream().map(load -> () -> load.check(totals)));
        totals.accept("takeovers", database.claims());
        totals.accept("virtual seconds", now() / 1_000_000_000);
    }

    void kill(String id) {
        tell("kill " + id);
        loads.forEach(AuditedLoad::disturbed);
        loads.forEach(load -> load.ending(id));
        lab.cutPower(id);
        asleep.remove(id);
    }

    /** Cuts a node's power at one of the next operations of a disk. */
    void killInAWrite(String id, HeapDisk disk) {
        disk.losePowerAfter(
                random.nextInt(20),
                () -> {
                    asleep.add(id);
                    network.kill(id);
                });
        // A blocked caller would wait for ever on a node that dies under it.
        loads.forEach(load -> load.ending(id));
        for (int i = 0; i < 20 && !asleep.contains(id); i++) {
            step(awake().stream().filter(other -> !other.equals(id)).toList(), STEP);
        }
        disk.losePowerAfter(-1, () -> {});
        kill(id);
    }

    void stop(String id) {
        tell("stop " + id);
        loads.forEach(load -> load.ending(id));
        lab.leave(id);
    }

    void pause(String id) {
        tell("pause " + id);
        asleep.add(id);
        network.pause(id);
    }

    void cut() {
        tell("cut");
        network.cut("a", "b");
    }

    /** Wakes or starts a node. */
    void revive(String id) {
        if (asleep.contains(id)) {
            tell("wake " + id);
            network.resume(id);
            lab.pass(10);
            asleep.remove(id);
        } else if (!lab.running().contains(id)) {
            tell("start " + id);
            lab.launch(id);
        }
    }

    /** Returns one of a node's disks that has records. */
    HeapDisk anyDisk(String id) {
        HeapDisk replicas = lab.disks().replicas.get(id);
        return replicas.exists() && random.nextBoolean() ? replicas : lab.registryDisk(id);
    }

    void backUpDatabase() {
        backups.add(database.backUp());
    }

    void restoreDatabase() {
        database.restore(backups.get(random.nextInt(backups.size())));
        tell("database back at turn " + database.turn());
    }

    /** Waits until each load has served requests that begin from now on. */
    void expectService() {
        long since = now();
        Supplier<List<String>> waiting =
                () ->
                        loads.stream()
                                .filter(load -> !load.hasServedSince(since))
                                .map(load -> load.getClass().getSimpleName())
                                .toList();
        until(
                () -> "service of " + waiting.get(),
                30,
                () -> {
                    if (loads.get(0).hasServedSince(since)) {
                        serving().forEach(id -> loads.forEach(load -> load.attach(id)));
                    }
                    return waiting.get().isEmpty();
                });
    }

    /** Asserts that no load is served for longer than a takeover takes. */
    void expectNoService() {
        long since = now();
        load(8_000);
        assertThat(serving()).as(this::toString).isEmpty();
        assertThat(loads).as(this::toString).noneMatch(load -> load.hasServedSince(since));
    }

    void until(String what, int seconds, BooleanSupplier condition) {
        until(() -> what, seconds, condition);
    }

    private void until(Supplier<String> what, int seconds, BooleanSupplier condition) {
        long end = now() + Duration.ofSeconds(seconds).toNanos();
        while (!condition.getAsBoolean()) {
            if (now() > end) {
                throw new AssertionError(seconds + " s without " + what.get() + ": " + this);
            }
            step(awake(), STEP);
        }
    }

    /** Lets time pass under load, and ends while requests are under way. */
    void load(int millis) {
        long end = now() + Duration.ofMillis(millis).toNanos();
        while (now() < end) {
            step(awake(), 1 + random.nextInt(2 * STEP));
        }
        step(awake(), random.nextInt(4));
    }

    private void step(List<String> nodes, int millis) {
        loads.forEach(load -> load.step(nodes));
        lab.pass(millis);
    }

    List<String> awake() {
        return lab.running().stream().filter(id -> !asleep.contains(id)).toList();
    }

    List<String> serving() {
        return awake().stream()
                .filter(id -> lab.node(id).registry().orElseThrow().status().current())
                .toList();
    }

    List<VoteStatus.Condition> conditions() {
        return lab.running().stream()
                .flatMap(id -> lab.vote(id).of(id).stream())
                .map(VoteStatus.Node::condition)
                .toList();
    }

    String any() {
        return NODES.get(random.nextInt(2));
    }

    static String partnerOf(String id) {
        return id.equals("a") ? "b" : "a";
    }

    long now() {
        return network.time().nanos();
    }

    void tell(String event) {
        story.add(now() / 1_000_000 + " " + event);
    }

    @Override
    public String toString() {
        return story
                + ", row "
                + database.turn()
                + ", serving "
                + serving()
                + ", "
                + lab.running().stream().flatMap(id -> lab.vote(id).of(id).stream()).toList()
                + awake().stream()
                        .limit(1)
                        .flatMap(id -> lab.application(id).replicas().groups().stream())
                        .filter(group -> !group.isHealthy())
                        .limit(2)
                        .toList();
    }

    @Override
    public void close() {
        lab.close();
    }
}
