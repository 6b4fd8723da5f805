package io.mpreg.engine.lock;

import static io.mpreg.engine.lock.LockSteps.fails;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Registration;
import io.mpreg.api.lock.FencedLock;
import io.mpreg.api.lock.LeadershipListener;
import io.mpreg.api.lock.LockInfo;
import io.mpreg.api.lock.LockSpec;
import io.mpreg.api.queue.QueueSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The sentences of the manual about locks and counters, in a cluster. */
@Tag("slow")
class LockSituationsTest {

    private final LockSteps lab = new LockSteps(1);
    private final List<String> events = new ArrayList<>();

    @AfterEach
    void close() {
        lab.close();
    }

    private LeadershipListener listener(String name) {
        return new LeadershipListener() {
            @Override
            public void elected(FencedLock lock) {
                events.add("+" + name);
            }

            @Override
            public void deposed() {
                events.add("-" + name);
            }
        };
    }

    @Test
    void threeNodesHaveOneLockAndOneCounter() {
        lab.form("a", "b", "c");
        assertThat(Stream.of("a", "b", "c", "a").map(id -> lab.counters(id).increment("n")))
                .containsExactly(1L, 2L, 3L, 4L);
        FencedLock first = lab.locks("b").tryAcquire("l").orElseThrow();
        lab.pass(60_000);

        assertThat(Stream.of("a", "b", "c").map(id -> lab.locks(id).tryAcquire("l")))
                .allMatch(Optional::isEmpty);
        assertThat(lab.locks("c").list())
                .containsExactly(new LockInfo("l", "test", "b", first.fence(), 0));
        fails(ErrorCode.TIMED_OUT, () -> lab.locks("c").acquire("l", Duration.ofMillis(2_500)));
        first.close();
        assertThat(first.isHeld()).isFalse();
        assertThat(lab.locks("c").list()).isEmpty();
        assertThat(lab.locks("c").tryAcquire("l").orElseThrow().fence())
                .isGreaterThan(first.fence());
    }

    @Test
    void aLeaseAndTheOrderOfItsWaitersSurviveTheLeader() {
        lab.form("a", "b", "c");
        List<String> others = lab.followers();
        FencedLock held = lab.locks(others.get(0)).tryAcquire("l").orElseThrow();
        List<CompletableFuture<Optional<FencedLock>>> waiters =
                IntStream.range(0, 8)
                        .mapToObj(i -> lab.waitFor(others.get(i % 3 % 2), "l"))
                        .toList();
        lab.cutPower(lab.leader());
        lab.pass(30_000);

        assertThat(lab.locks(others.get(1)).list())
                .extracting(LockInfo::waiting)
                .containsExactly(8);
        for (CompletableFuture<Optional<FencedLock>> next : waiters) {
            assertThat(held.isHeld()).isTrue();
            assertThat(next).isNotDone();
            held.close();
            lab.pass(50);
            assertThat(next).isDone();
            assertThat(next.join().orElseThrow().fence()).isEqualTo(held.fence() + 1);
            held = next.join().orElseThrow();
        }
    }

    @Test
    void aWaiterThatGivesUpOrDiesDoesNotGetTheLock() {
        lab.form("a", "b", "c");
        String leader = lab.leader();
        FencedLock held = lab.locks(leader).tryAcquire("l").orElseThrow();
        lab.waitFor(lab.followers().get(0), "l").cancel(false);
        lab.waitFor(lab.followers().get(1), "l");
        CompletableFuture<Optional<FencedLock>> last = lab.waitFor(leader, "l");
        lab.cutPower(lab.followers().get(1));
        lab.pass(3_000);
        held.close();
        lab.pass(50);

        assertThat(last.getNow(Optional.empty()).orElseThrow().fence()).isEqualTo(held.fence() + 1);
    }

    @Test
    void aHolderThatIsCutOffIsToldBeforeAnotherGetsTheLock() {
        lab.form("a", "b", "c");
        String leader = lab.leader();
        String other = lab.followers().get(0);
        FencedLock held = lab.locks(leader).tryAcquire("l").orElseThrow();
        held.onLost(() -> events.add("lost"));
        lab.waitFor(other, "l").thenRun(() -> events.add("granted"));
        lab.isolate(leader);
        lab.pass(20_000);

        assertThat(events).containsExactly("lost", "granted");
        fails(ErrorCode.UNAVAILABLE, () -> lab.locks(leader).tryAcquire("another"));
        lab.heal();
        assertThat(held.isHeld()).isFalse();
        held.close();
        assertThat(lab.locks(leader).list()).extracting(LockInfo::node).containsExactly(other);
    }

    @Test
    void aHolderThatPausesBeyondItsLeaseKnowsAtOnceAndHasALowerFence() {
        lab.form("a", "b", "c");
        String sleeper = lab.followers().get(0);
        FencedLock held = lab.locks(sleeper).tryAcquire("l").orElseThrow();
        CompletableFuture<Optional<FencedLock>> next = lab.waitFor(lab.leader(), "l");
        lab.network().pause(sleeper);
        lab.pass(9_900);
        assertThat(next).isNotDone();
        lab.pass(200);

        assertThat(next.getNow(Optional.empty()).orElseThrow().fence()).isGreaterThan(held.fence());
        assertThat(held.isHeld()).isFalse();
        lab.network().resume(sleeper);
    }

    @Test
    void aGrantThatIsCutOffFromItsNodeRunsOutAndItsRequestCanStillBeRefused() {
        lab.form("a", "b", "c");
        String leader = lab.leader();
        String other = lab.followers().get(0);
        CompletableFuture<Optional<FencedLock>> cutOff =
                lab.locks(other)
                        .acquireAsync(LockSpec.of("l").ttl(Duration.ofSeconds(2)))
                        .toCompletableFuture();
        lab.pass(1);
        lab.isolate(other);
        long fence = lab.locks(leader).tryAcquire("l").orElseThrow().fence();
        lab.heal();

        assertThat(fence).as("the first fence went to the request that was cut off").isEqualTo(2);
        assertThat(cutOff).isCompletedWithValue(Optional.empty());
    }

    @Test
    void aRevokedLeaseEndsAtItsHolderFirst() {
        lab.form("a", "b", "c");
        lab.locks("a").tryAcquire("l").orElseThrow().onLost(() -> events.add("lost"));
        lab.waitFor("b", "l").thenRun(() -> events.add("granted"));
        assertThat(lab.locks("c").revoke("l")).isTrue();
        lab.pass(2_100);
        assertThat(events).containsExactly("lost");
        lab.pass(8_000);
        assertThat(events).containsExactly("lost", "granted");
    }

    @Test
    void aLeaderThatWakesFromALongPauseDoesNotGoOnFromItsOwnCopy() {
        lab.form("a", "b", "c");
        String sleeper = lab.leader();
        String other = lab.followers().get(0);
        lab.network().pause(sleeper);
        lab.pass(40_000);
        long fence = lab.locks(other).tryAcquire("l").orElseThrow().fence();
        lab.counters(other).add("n", 10);
        lab.network().resume(sleeper);

        assertThat(lab.counters(sleeper).increment("n")).isEqualTo(11);
        assertThat(lab.locks(sleeper).tryAcquire("l")).isEmpty();
        assertThat(lab.locks(sleeper).tryAcquire("other").orElseThrow().fence())
                .isEqualTo(fence + 1);
    }

    @Test
    void aDeadFollowerDelaysNothing() {
        lab.form("a", "b", "c");
        List<String> others = lab.followers();
        lab.at(others.get(1)).create(QueueSpec.named("q"));
        lab.pass(5_000);
        lab.cutPower(others.get(0));
        CompletableFuture<Long> added =
                lab.counters(others.get(1)).addAsync("n", 5).toCompletableFuture();
        lab.pass(100);
        assertThat(added).isCompletedWithValue(5L);

        // A request that finds its definition made waits only for recent changes of definitions.
        long before = lab.network().time().millis();
        assertThat(lab.at(others.get(1)).create(QueueSpec.named("q"))).isFalse();
        assertThat(lab.network().time().millis() - before).as("virtual time").isLessThan(100);
    }

    @Test
    void countersFencesAndLeasesSurviveTheLossOfPowerOnAllNodes() {
        lab.form("a", "b", "c");
        lab.counters("a").add("n", 41);
        long fence = lab.locks("a").tryAcquire("held").orElseThrow().fence();
        lab.cutPower("a", "b", "c");
        lab.start("a", "b", "c");

        assertThat(lab.counters("c").increment("n")).isEqualTo(42);
        assertThat(lab.locks("c").tryAcquire("held")).isEmpty();
        assertThat(lab.locks("c").acquire("held", Duration.ofSeconds(11)).fence())
                .isEqualTo(fence + 1);
    }

    @Test
    void theSurvivorOfTwoRefusesUntilTheOtherIsForgotten() {
        lab.form("a", "b");
        String gone = lab.leader();
        String left = lab.followers().get(0);
        FencedLock lock = lab.locks(gone).tryAcquire("l").orElseThrow();
        lock.close();
        lab.counters(gone).add("n", 7);
        lab.cutPower(gone);
        lab.pass(6_000);

        assertThatThrownBy(() -> lab.counters(left).increment("n"))
                .hasMessageContaining("Start the nodes [" + gone + "]")
                .isInstanceOfSatisfying(
                        MpregException.class,
                        e -> assertThat(e.details()).containsEntry("uncertain", false));
        fails(ErrorCode.UNAVAILABLE, () -> lab.locks(left).tryAcquire("l"));
        lab.node(left).repair().orElseThrow().forget(gone);
        assertThat(lab.counters(left).increment("n")).isEqualTo(8);
        assertThat(lab.locks(left).tryAcquire("l").orElseThrow().fence())
                .isEqualTo(lock.fence() + Fences.AFTER_RECOVERY);
    }

    @Test
    void aLeadershipMovesAtOnceWhenItsNodeStopsOrItsRegistrationIsClosed() {
        lab.form("a", "b", "c");
        Map<String, Registration> campaigns = new HashMap<>();
        for (String id : List.of("a", "b", "c")) {
            campaigns.put(
                    id,
                    lab.locks(id).lead(LockSpec.of("l").ttl(Duration.ofHours(1)), listener(id)));
            lab.pass(50);
        }
        lab.leave("a");
        lab.pass(1_000);
        assertThat(events).containsExactly("+a", "-a", "+b");
        campaigns.get("b").close();
        lab.pass(50);
        assertThat(events).containsExactly("+a", "-a", "+b", "-b", "+c");
    }

    @Test
    void aLeaderThatHasLostCompetesAgain() {
        lab.form("a", "b", "c");
        lab.locks("a").lead(LockSpec.of("l"), listener("a"));
        lab.pass(50);
        Registration second = lab.locks("b").lead(LockSpec.of("l"), listener("b"));
        lab.isolate("a");
        lab.pass(20_000);
        lab.heal();
        second.close();
        lab.pass(3_000);
        assertThat(events).containsExactly("+a", "-a", "+b", "-b", "+a");
    }

    @Test
    void aListenerThatFailsGivesTheLeadershipUp() {
        lab.form("a");
        lab.locks("a")
                .lead(
                        LockSpec.of("l"),
                        new LeadershipListener() {
                            @Override
                            public void elected(FencedLock lock) {
                                events.add("+failing");
                                throw new IllegalStateException("no database");
                            }

                            @Override
                            public void deposed() {
                                events.add("-failing");
                            }
                        });
        lab.locks("a").lead(LockSpec.of("l"), listener("other"));
        lab.pass(5_000);
        assertThat(events).containsExactly("+failing", "-failing", "+other");
    }

    @Test
    void aFailedCommitCountsNothingTwiceAndGrantsNothing() {
        lab.form("a", "b", "c");
        lab.counters("a").add("n", 10);
        String leader = lab.leader();
        String other = lab.followers().get(0);
        lab.network().isolate(leader);
        CompletableFuture<Long> added = lab.counters(leader).addAsync("n", 1).toCompletableFuture();
        CompletableFuture<Optional<FencedLock>> locked =
                lab.locks(leader).acquireAsync(LockSpec.of("l")).toCompletableFuture();
        lab.pass(20_000);

        assertThatThrownBy(added::join)
                .cause()
                .isInstanceOfSatisfying(
                        MpregException.class,
                        e -> assertThat(e.details()).containsEntry("uncertain", true));
        assertThat(locked).isCompletedExceptionally();
        assertThat(lab.counters(other).increment("n")).isEqualTo(11);
        assertThat(lab.locks(other).tryAcquire("l")).isPresent();
    }
}
