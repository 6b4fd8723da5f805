package io.mpreg.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.cluster.SimulatedMembers.Incarnation;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.OutboxPolicy;
import io.mpreg.engine.cluster.spi.SendResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Frames, requests and the catalog among three members. */
class ClusterTest {
    private static final FrameType DATA = FrameType.TOPIC_BACKLOG;

    private final SimulatedMembers members = new SimulatedMembers(1, 3);
    private final Incarnation a = members.get(0);
    private final Incarnation b = members.get(1);
    private final Incarnation c = members.get(2);

    private static List<byte[]> inbox(Incarnation process) {
        List<byte[]> frames = new ArrayList<>();
        process.cluster.onFrame(
                DATA,
                (from, bytes, at, length) ->
                        frames.add(Arrays.copyOfRange(bytes, at, at + length)));
        return frames;
    }

    private int fill(Incarnation from, Incarnation to) {
        int sent = 0;
        while (from.cluster.send(to.self(), Lane.MESSAGES, DATA, new byte[1_000])
                == SendResult.QUEUED) {
            sent++;
        }
        return sent;
    }

    private CompletableFuture<byte[]> ask(Incarnation to) {
        return a.cluster.ask(
                to.self(), Lane.MESSAGES, DATA, new byte[] {7}, Duration.ofSeconds(30));
    }

    private static void assertFailed(CompletableFuture<?> reply, ErrorCode code) {
        assertThatThrownBy(() -> reply.getNow(null))
                .cause()
                .isInstanceOfSatisfying(
                        MpregException.class, e -> assertThat(e.code()).isEqualTo(code));
    }

    @Test
    void aCallOvertakesALongTransferWhichArrivesWhole() {
        List<byte[]> frames = inbox(b);
        byte[] large = new byte[6 << 20];
        new Random(1).nextBytes(large);
        a.cluster.sendBestEffort(b.self(), Lane.BULK, DATA, large);
        a.cluster.sendBestEffort(b.self(), Lane.CALLS, DATA, new byte[0]);
        members.advance(500);
        assertThat(frames).containsExactly(new byte[0], large);
        assertThat(b.memory.used("cluster links")).isZero();
    }

    @Test
    void aSleepingMemberFillsOnlyItsOwnLaneAndGetsEverythingWhenItWakesInTime() {
        List<byte[]> sleeper = inbox(b);
        List<byte[]> other = inbox(c);
        members.network.pause("n1");
        int sent = fill(a, b);
        AtomicBoolean writable = new AtomicBoolean();
        MemberOutbox outbox =
                a.cluster.outbox(
                        b.self(), Lane.MESSAGES, OutboxPolicy.keepAll(a.memory.account("test")));
        outbox.send(DATA, new byte[1]);
        outbox.whenSent(() -> writable.set(true));
        a.cluster.sendBestEffort(c.self(), Lane.MESSAGES, DATA, new byte[1]);
        members.advance(100);
        assertThat(other).hasSize(1);
        assertThat(writable).isFalse();
        assertThat(a.memory.used("cluster links")).isBetween(4L << 20, 5L << 20);
        assertThat(a.metric("laneFull")).isEqualTo(2);
        assertFailed(ask(b), ErrorCode.LIMIT_REACHED);

        members.network.resume("n1");
        members.advance(500);
        assertThat(writable).isTrue();
        assertThat(sleeper).hasSize(sent + 1);
        assertThat(a.metric("batchesOut")).isLessThan(sent / 10);
    }

    @Test
    void aMemberThatSleptForAMinuteLearnsOfItsExclusionAndCatchesUp() {
        a.put("old", "1");
        b.put("mine", "1");
        members.converge();
        members.network.pause("n1");
        fill(a, b);
        members.advance(60_000);
        assertThat(a.watched).isEmpty();
        assertThat(a.memory.used("cluster links")).isZero();
        assertThat(a.metric("bytesDiscarded")).isPositive();
        a.remove("old");
        a.put("new", "2");
        members.network.resume("n1");
        members.converge();
        assertThat(b.losses).containsExactlyInAnyOrder(a.self(), c.self());
    }

    @Test
    void aClockThatIsAnHourOffIsMeasuredAndChangesNoOrder() {
        Incarnation late =
                members.start(members.network.group("late").clockOffset(Duration.ofHours(-1)));
        late.put("k", "v");
        long cause = a.cluster.clock().next();
        members.advance(2_100);
        assertThat(members.agree()).isTrue();
        assertThat(late.cluster.clock().next()).isGreaterThan(cause);
        assertThat(a.cluster.describe(late.self()).clockOffset())
                .isBetween(-3_600_005L, -3_599_995L);
    }

    @Test
    void aGoodbyeRemovesTheEntriesAtOnce() {
        b.put("k", "v");
        members.converge();
        b.cluster.close();
        members.advance(50);
        assertThat(a.watched).isEmpty();
        assertThat(a.cluster.member("n1")).isEmpty();
        assertFailed(ask(b), ErrorCode.UNAVAILABLE);
    }

    @Test
    void aRequestEndsWithTheReplyOrTheHandlersError() {
        b.cluster.onRequest(DATA, (from, request) -> CompletableFuture.completedFuture(request));
        c.cluster.onRequest(
                DATA,
                (from, request) -> {
                    throw MpregException.of(ErrorCode.FORBIDDEN, "no");
                });
        CompletableFuture<byte[]> refused = ask(c);
        assertThat(a.cluster.await(ask(b))).containsExactly(7);
        members.advance(10);
        assertFailed(refused, ErrorCode.FORBIDDEN);
    }

    @Test
    void aReplyWaitsForAFullLane() {
        b.cluster.onRequest(
                DATA,
                (from, request) -> {
                    fill(b, a);
                    return CompletableFuture.completedFuture(request);
                });
        assertThat(a.cluster.await(ask(b))).containsExactly(7);
    }

    @Test
    void anUnansweredRequestEndsWithItsMemberOrItsTimeout() {
        c.cluster.onRequest(DATA, (from, request) -> new CompletableFuture<>());
        members.network.kill("n1");
        CompletableFuture<byte[]> lost = ask(b);
        CompletableFuture<byte[]> silent = ask(c);
        members.advance(30_000);
        assertFailed(lost, ErrorCode.UNAVAILABLE);
        assertFailed(silent, ErrorCode.TIMED_OUT);
    }

    @Test
    void aChangeIsEverywhereWhenItHasPropagatedEvenIfItsDeltaWasLost() {
        members.network.intercept((from, to, message) -> null);
        a.put("k", "v");
        members.advance(6);
        members.network.intercept((from, to, message) -> message);
        a.cluster.await(a.cluster.catalog().propagated());
        assertThat(members.agree()).isTrue();
        assertThat(a.cluster.catalog().propagated()).isDone();
    }

    @Test
    void aSilentMemberDelaysPropagationOnlyOnce() {
        members.network.pause("n1");
        a.put("k", "1");
        CompletableFuture<Void> first = a.cluster.catalog().propagated();
        members.advance(900);
        assertThat(first).isNotDone();
        members.advance(100);
        assertThat(first).isDone();
        a.put("k", "2");
        CompletableFuture<Void> second = a.cluster.catalog().propagated();
        members.advance(5);
        assertThat(second).isDone();
    }

    @Test
    void changesAreGatheredIntoOneDelta() {
        long before = b.cluster.describe(a.self()).catalogVersion();
        for (int i = 0; i < 20_000; i++) {
            a.put("k" + i, "v");
        }
        members.converge();
        assertThat(b.cluster.describe(a.self()).catalogVersion()).isEqualTo(before + 1);
    }

    @Test
    void aFailingHandlerOrWatcherStopsNothingElse() {
        b.cluster.onFrame(
                DATA,
                (from, bytes, at, length) -> {
                    throw new IllegalStateException("planned");
                });
        b.cluster
                .catalog()
                .watch(
                        SimulatedMembers.KIND,
                        (owner, key, value) -> {
                            throw new IllegalStateException("planned");
                        });
        a.cluster.sendBestEffort(b.self(), Lane.CONTROL, DATA, new byte[1]);
        a.put("one", "1");
        a.put("two", "2");
        members.converge();
        assertThat(b.metric("failedFrames")).isOne();
    }

    @Test
    void aTruncatedBatchCountsAsALoss() {
        members.network.intercept(
                (from, to, message) -> Arrays.copyOf(message, message.length - 1));
        a.cluster.sendBestEffort(b.self(), Lane.CALLS, DATA, new byte[9]);
        members.network.intercept((from, to, message) -> message);
        members.advance(10);
        assertThat(b.losses).containsExactly(a.self());
    }

    @Test
    void aRequestOfAnUnknownTypeIsRefused() {
        CompletableFuture<byte[]> reply = ask(b);
        members.advance(10);
        assertFailed(reply, ErrorCode.PROTOCOL);
    }
}
