package io.mpreg.engine.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregException;
import io.mpreg.api.lock.FencedLock;
import io.mpreg.api.lock.LockSpec;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.cluster.SeedRun;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Callers on all nodes contend for a lock and raise a counter, while nodes stop, crash, sleep, are
 * wiped and cut off. Both histories must be linearizable.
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
                boolean wipes = i == 0 && ids.size() > 1 && random.nextBoolean();
                fault(anyOf(ids), wipes);
                if (!wipes && random.nextInt(3) == 0) {
                    traffic(random.nextInt(3_000));
                    fault(anyOf(ids), false);
                }
                traffic(random.nextInt(8_000));
                if (random.nextInt(6) == 0) {
                    story.add("for a long time");
                    lab.pass(40_000);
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
                                    holders.add(new Holder(granted, attempt));
                                }
                            });
        }
    }
}
