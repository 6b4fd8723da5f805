package io.mpreg.engine.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.mpreg.engine.cluster.SeedRun;
import io.mpreg.engine.consensus.HeapDisk;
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

    private static final class Scenario {
        private final LockSteps lab;
        private final SplittableRandom random;
        private final SeedRun report;
        private final List<String> ids;
        private final LockLoad load;
        private final List<String> story = new ArrayList<>();
        private final Set<String> asleep = new HashSet<>();

        Scenario(LockSteps lab, long seed, SeedRun report) {
            this.lab = lab;
            this.random = new SplittableRandom(seed);
            this.report = report;
            this.ids =
                    List.of("a", "b", "c", "d", "e").subList(0, SIZES[(int) (seed % SIZES.length)]);
            this.load = new LockLoad(lab, random);
        }

        void run() {
            lab.form(ids.toArray(String[]::new));
            for (int i = 0; i < FAULTS; i++) {
                traffic(random.nextInt(500));
                load.disturbed();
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
            assertAll("after " + story, () -> load.check(report::count));
            assertThat(lab.counters(anyOf(ids)).increment("n")).isPositive();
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
                load.request(awake());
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

        private void idle(int millis) {
            for (int passed = 0; passed < millis; passed += 100) {
                load.releaseLost();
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
            load.recovered();
            long since = lab.network().time().nanos();
            for (int round = 0; round < 60 && !load.hasServedSince(since); round++) {
                traffic(500);
            }
            assertThat(load.hasServedSince(since)).as("grants after %s", story).isTrue();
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
                load.step(awake());
                lab.pass(100);
            }
        }

        private List<String> awake() {
            return lab.running().stream().filter(id -> !asleep.contains(id)).toList();
        }
    }
}
