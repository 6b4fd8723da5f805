package io.mpreg.engine.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregException;
import io.mpreg.api.lock.FencedLock;
import io.mpreg.api.lock.LockSpec;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.cluster.SeedRun;
import io.mpreg.engine.consensus.HeapDisk;
import io.mpreg.history.AuditResult;
import io.mpreg.history.CounterAudit;
import io.mpreg.history.LockAudit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Callers on all nodes contend for a lock and raise a counter, while nodes stop, crash, sleep, are
 * wiped, damaged, restored from old copies and cut off, and while others come and go in a cut. Both
 * histories must be linearizable.
 */
@Tag("slow")
class LockSimulationTest {

    private static final int[] SIZES = {3, 3, 2, 5, 3, 1};
    private static final int FAULTS = 8;
    private static final Duration TTL = Duration.ofSeconds(3);
    private static final Duration MAX_WAIT = Duration.ofSeconds(4);

    @Test
    void aLockHasOneHolderAndACounterGivesNoValueTwice() {
        Map<String, Long> totals =
                SeedRun.all(
                        "locks",
                        24,
                        (seed, report) -> {
                            try (LockSteps lab = new LockSteps(seed)) {
                                new Scenario(lab, seed, report).run();
                            }
                        });
        assertThat(totals.get("grants")).isPositive();
        assertThat(totals.get("additions")).isPositive();
    }

    private record Holder(FencedLock lock, LockAudit.Attempt attempt) {}

    private static final class Scenario {
        private final LockSteps lab;
        private final SplittableRandom random;
        private final SeedRun report;
        private final List<String> ids;
        private final LockAudit lock;
        private final CounterAudit counter = new CounterAudit();
        private final List<Holder> holders = new ArrayList<>();
        private final List<String> story = new ArrayList<>();
        private final Set<String> asleep = new HashSet<>();
        private int grants;

        Scenario(LockSteps lab, long seed, SeedRun report) {
            this.lab = lab;
            this.random = new SplittableRandom(seed);
            this.report = report;
            this.ids =
                    List.of("a", "b", "c", "d", "e").subList(0, SIZES[(int) (seed % SIZES.length)]);
            this.lock = new LockAudit(lab.network().time()::nanos, TTL.plus(MAX_WAIT));
        }

        void run() {
            lab.form(ids.toArray(String[]::new));
            for (int i = 0; i < FAULTS; i++) {
                traffic(random.nextInt(500));
                lock.disturbed();
                if (i > 0 && ids.size() >= 3 && random.nextInt(3) == 0) {
                    report.count("faults", 1);
                    if (random.nextBoolean()) {
                        diskFault(anyOf(ids));
                    } else {
                        changesInACut(anyOf(ids));
                    }
                    restore();
                    continue;
                }
                boolean wipes = i == 0 && ids.size() > 1 && random.nextBoolean();
                fault(anyOf(ids), wipes);
                if (!wipes && random.nextInt(3) == 0) {
                    traffic(random.nextInt(3_000));
                    fault(anyOf(ids), false);
                }
                traffic(random.nextInt(8_000));
                if (random.nextInt(6) == 0) {
                    story.add("for a long time");
                    idle(40_000);
                }
                restore();
            }
            traffic(5_000);
            List.copyOf(holders).forEach(this::release);
            check("grants", lock.check());
            check("additions", counter.check());
            assertThat(lab.counters(anyOf(ids)).increment("n")).isPositive();
        }

        private void check(String what, AuditResult result) {
            assertThat(result.violations()).as("%s after %s", what, story).isEmpty();
            report.count(what, result.succeeded());
            report.count("uncertain " + what, result.uncertain());
        }

        private String anyOf(List<String> nodes) {
            return nodes.get(random.nextInt(nodes.size()));
        }

        private void fault(String id, boolean wipes) {
            if (!lab.running().contains(id) || asleep.contains(id)) {
                return;
            }
            String kind =
                    wipes
                            ? "wipe"
                            : anyOf(List.of("stop", "kill", "kill all", "isolate", "cut", "pause"));
            story.add(kind + " " + id);
            report.count("faults", 1);
            // The fault meets requests at every stage.
            for (int i = 0; i < 4; i++) {
                request();
                lab.pass(random.nextInt(3));
            }
            switch (kind) {
                case "stop" -> lab.leave(id);
                case "kill" -> lab.cutPower(id);
                case "kill all" -> {
                    wake();
                    lab.cutPower(lab.running().toArray(String[]::new));
                }
                case "wipe" -> {
                    lab.cutPower(id);
                    lab.wipe(id);
                }
                case "isolate" -> lab.network().isolate(id);
                case "cut" -> lab.network().cutOneWay(id, anyOf(ids));
                default -> {
                    lab.network().pause(id);
                    asleep.add(id);
                }
            }
        }

        private void diskFault(String id) {
            String kind =
                    anyOf(
                            List.of(
                                    "damage",
                                    "damage and kill",
                                    "damage in a refill",
                                    "old copy",
                                    "fill"));
            story.add(kind + " " + id);
            String other = anyOf(ids.stream().filter(one -> !one.equals(id)).toList());
            // Every voter has the latest commits.
            idle(10_000);
            if (kind.equals("fill")) {
                lab.registryDisk(id).capacity(0);
                traffic(8_000);
                lab.registryDisk(id).capacity(Long.MAX_VALUE);
            } else if (kind.equals("old copy")) {
                HeapDisk old = lab.registryDisk(id).afterCrash(lab.disks().random);
                traffic(5_000);
                lab.cutPower(other);
                traffic(4_000);
                lab.cutPower(lab.running().toArray(String[]::new));
                lab.registryDisk(id, old);
                Stream.concat(Stream.of(id, other), ids.stream())
                        .distinct()
                        .limit(ids.size() / 2 + 1L)
                        .forEach(lab::launch);
                traffic(8_000);
            } else {
                if (kind.equals("damage in a refill")) {
                    lab.cutPower(other);
                    lab.wipe(other);
                    lab.launch(other);
                }
                traffic(random.nextInt(5_000));
                lab.registryDisk(id).damage(lab.disks().random);
                if (!kind.equals("damage")) {
                    lab.cutPower(id);
                    lab.launch(id);
                }
                for (int round = 0; round < 90 && !lab.registryDisk(id).isWhole(); round++) {
                    traffic(100);
                    idle(900);
                }
                assertThat(lab.registryDisk(id).isWhole()).as("healed after %s", story).isTrue();
                traffic(8_000);
            }
        }

        /* New nodes start beside a node that is cut off, which the majority may forget meanwhile. */
        private void changesInACut(String id) {
            List<String> majority = ids.stream().filter(one -> !one.equals(id)).toList();
            List<String> pods = majority.stream().map(one -> one + story.size()).toList();
            story.add("cut off " + id + " with " + pods);
            Stream.concat(Stream.of(id), pods.stream())
                    .forEach(one -> majority.forEach(other -> lab.network().cut(one, other)));
            pods.forEach(lab::launch);
            traffic(8_000);
            if (random.nextBoolean()) {
                story.add("forget " + id);
                lab.node(anyOf(majority)).repair().orElseThrow().forget(id);
            }
            if (random.nextBoolean()) {
                String returning = anyOf(ids);
                story.add("restart " + returning);
                lab.cutPower(returning);
                lab.launch(returning);
            }
            idle(25_000);
            traffic(3_000);
            lab.network().heal();
            traffic(8_000);
            for (String pod : pods) {
                lab.leave(pod);
                traffic(1_000);
                lab.node(id).repair().orElseThrow().forget(pod);
            }
        }

        /* A node that has ended tells its holders nothing, so they have to ask, also while a fault blocks. */
        private void watch(Holder holder) {
            if (!holder.lock.isHeld()) {
                holder.attempt.ended();
            } else {
                lab.network().time().schedule(Duration.ofMillis(50), () -> watch(holder));
            }
        }

        private void idle(int millis) {
            for (int passed = 0; passed < millis; passed += 100) {
                holders.stream()
                        .filter(holder -> !holder.lock.isHeld())
                        .toList()
                        .forEach(this::release);
                lab.pass(100);
            }
        }

        private void wake() {
            asleep.forEach(lab.network()::resume);
            asleep.clear();
        }

        private void restore() {
            wake();
            lab.network().heal();
            ids.stream().filter(id -> !lab.running().contains(id)).forEach(lab::launch);
            for (int round = 0; round < 100 && !isWhole(); round++) {
                traffic(500);
            }
            assertThat(isWhole()).as("whole after %s", story).isTrue();
            lock.recovered();
            int before = grants;
            List.copyOf(holders).forEach(this::release);
            for (int round = 0; round < 60 && grants == before; round++) {
                traffic(500);
            }
            assertThat(grants).as("grants after %s", story).isGreaterThan(before);
        }

        private boolean isWhole() {
            return ids.stream()
                    .map(id -> lab.node(id).registry().orElseThrow().status())
                    .allMatch(
                            status ->
                                    status.current()
                                            && status.leader().isPresent()
                                            && status.voters().size() == ids.size());
        }

        private void traffic(int millis) {
            for (int passed = 0; passed < millis; passed += 100) {
                request();
                for (Holder holder : List.copyOf(holders)) {
                    if (!holder.lock.isHeld()
                            || random.nextInt(holder.lock.fence() % 5 == 0 ? 80 : 2) == 0) {
                        release(holder);
                    }
                }
                lab.pass(100);
            }
        }

        /* An interrupted thread does not wait for the release. */
        private void release(Holder holder) {
            holders.remove(holder);
            holder.attempt.ended();
            Thread.currentThread().interrupt();
            holder.lock.close();
            Thread.interrupted();
        }

        private void request() {
            List<String> awake = lab.running().stream().filter(id -> !asleep.contains(id)).toList();
            if (awake.isEmpty()) {
                return;
            }
            String id = anyOf(awake);
            var addition = counter.adding(1);
            lab.counters(id)
                    .addAsync("n", 1)
                    .whenComplete(
                            (value, failure) -> {
                                if (failure == null) {
                                    addition.returned(value);
                                } else if (Futures.unwrap(failure) instanceof MpregException e
                                        && Boolean.FALSE.equals(e.details().get("uncertain"))) {
                                    addition.refused();
                                }
                            });
            if (random.nextInt(3) == 0) {
                acquire(id);
            }
        }

        private void acquire(String id) {
            LockAudit.Attempt attempt = lock.acquiring(id);
            long began = lab.network().time().nanos();
            Duration wait =
                    random.nextBoolean()
                            ? Duration.ZERO
                            : Duration.ofMillis(random.nextLong(MAX_WAIT.toMillis()));
            lab.locks(id)
                    .acquireAsync(LockSpec.of("l").ttl(TTL).waitFor(wait))
                    .whenComplete(
                            (result, failure) -> {
                                boolean outlastedALease =
                                        lab.network().time().nanos() - began >= TTL.toNanos();
                                if (failure != null || (result.isEmpty() && outlastedALease)) {
                                    attempt.ended();
                                } else if (result.isEmpty()) {
                                    attempt.refused();
                                } else {
                                    FencedLock granted = result.get();
                                    // A node that has slept since the grant hands out a lock that
                                    // is lost already.
                                    if (!granted.isHeld()) {
                                        attempt.ended();
                                    }
                                    attempt.granted(granted.fence());
                                    grants++;
                                    granted.onLost(attempt::ended);
                                    Holder holder = new Holder(granted, attempt);
                                    holders.add(holder);
                                    watch(holder);
                                }
                            });
        }
    }
}
