package io.mpreg.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.cluster.SimulatedMembers.Incarnation;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.OutboxFrame;
import io.mpreg.engine.cluster.spi.OutboxPolicy;
import io.mpreg.engine.cluster.spi.SendResult;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The order, bounds and policies of an outbox, on a lane that a test can fill. */
class MemberOutboxTest {

    private static final FrameType DATA = FrameType.TOPIC_BACKLOG;
    private static final Lane LANE = Lane.MESSAGES;

    private final SimulatedMembers members = new SimulatedMembers(1, 2);
    private final Incarnation a = members.get(0);
    private final Incarnation b = members.get(1);
    private final MemoryAccount memory = a.memory.account("outbox");
    private final LongAdder dropped = new LongAdder();

    /** The numbers of the entries that have arrived, frame by frame. */
    private final List<List<Long>> frames = new ArrayList<>();

    MemberOutboxTest() {
        b.cluster.onFrame(
                DATA,
                (from, bytes, at, length) -> {
                    BinaryReader in = new BinaryReader(bytes, at, at + length, null);
                    List<Long> numbers = new ArrayList<>();
                    while (in.next() >= 0) {
                        numbers.add(in.number());
                    }
                    frames.add(numbers);
                });
    }

    /** A frame that records the end of its wait. */
    private class Numbered implements OutboxFrame {
        final List<Boolean> ends = new ArrayList<>();
        final long number;
        boolean wanted = true;

        Numbered(long number) {
            this.number = number;
        }

        @Override
        public SendResult send(Member to) {
            return a.cluster.send(to, LANE, DATA, body(number, 0));
        }

        @Override
        public boolean isWanted() {
            return wanted;
        }

        @Override
        public void left(boolean sent) {
            ends.add(sent);
        }
    }

    private static byte[] body(long number, int padding) {
        return BinaryWriter.record(out -> out.number(number).rest(new byte[padding]));
    }

    private MemberOutbox outbox(OutboxPolicy policy) {
        return a.cluster.outbox(b.self(), LANE, policy.countedIn(dropped));
    }

    private MemberOutbox outbox() {
        return outbox(OutboxPolicy.keepAll(memory));
    }

    private void block() {
        members.network.pause("n1");
        FullLanes.fill(a.cluster, "n1", LANE);
    }

    private List<Long> arrivedAfterUnblocking() {
        members.network.resume("n1");
        members.advance(1_000);
        assertThat(memory.used()).isZero();
        return frames.stream().flatMap(List::stream).toList();
    }

    @Test
    void entriesThatGatherWhileAWorkerWakesUpShareAFrame() {
        MemberOutbox outbox = outbox();
        long before = a.metric("batchesOut");
        outbox.write(DATA, 1, 1, out -> {});
        outbox.write(DATA, 1, 2, out -> {});
        assertThat(a.metric("batchesOut")).isEqualTo(before);
        members.advance(10);

        assertThat(frames).containsExactly(List.of(1L, 2L));
    }

    @Test
    void aSenderTakesItsEarlierEntriesAlongAndLeavesALongerBacklogToAWorker() {
        MemberOutbox outbox = outbox();
        Numbered soon = new Numbered(2);
        outbox.write(DATA, 1, 1, out -> {});
        outbox.send(soon);
        assertThat(soon.ends).containsExactly(true);

        Numbered late = new Numbered(5);
        outbox.add(new Numbered(3));
        outbox.write(DATA, 1, 4, out -> {});
        outbox.send(late);
        assertThat(late.ends).isEmpty();
        assertThat(arrivedAfterUnblocking()).containsExactly(1L, 2L, 3L, 4L, 5L);
    }

    @Test
    void framesWaitForAFullLaneInOrderAndBooked() {
        MemberOutbox outbox = outbox();
        block();
        for (int i = 0; i < 300; i += 3) {
            outbox.send(DATA, body(i, 10_000));
            outbox.write(DATA, 1, i + 1, out -> out.rest(new byte[10_000]));
            outbox.add(new Numbered(i + 2));
        }
        List<Long> sentAtTheEnd = new ArrayList<>();
        outbox.whenSent(() -> sentAtTheEnd.add((long) outbox.size()));
        members.advance(100);
        assertThat(memory.used()).isBetween(2_000_000L, 2_100_000L);
        assertThat(sentAtTheEnd).isEmpty();

        assertThat(arrivedAfterUnblocking()).isEqualTo(LongStream.range(0, 300).boxed().toList());
        assertThat(sentAtTheEnd).containsExactly(0L);
    }

    @Test
    void eachOfSeveralThreadsKeepsItsOrderAndLosesNothing() {
        MemberOutbox outbox = outbox();
        int each = 3_000;
        List<Thread> senders = new ArrayList<>();
        for (long first = 0; first < 3L * each; first += each) {
            LongStream numbers = LongStream.range(first, first + each);
            senders.add(
                    new Thread(
                            () ->
                                    numbers.forEach(
                                            number -> {
                                                switch ((int) (number % 3)) {
                                                    case 0 ->
                                                            outbox.write(
                                                                    DATA, 1, number, out -> {});
                                                    case 1 ->
                                                            outbox.send(DATA, body(number, 4_000));
                                                    default -> outbox.add(new Numbered(number));
                                                }
                                            })));
        }
        senders.forEach(Thread::start);
        while (senders.stream().anyMatch(Thread::isAlive)) {
            members.advance(1);
        }

        List<Long> arrived = arrivedAfterUnblocking();
        assertThat(
                        arrived.stream()
                                .sorted(Comparator.comparingLong(number -> number / each))
                                .toList())
                .isEqualTo(LongStream.range(0, 3L * each).boxed().toList());
    }

    @Test
    void beyondTheLimitFramesAreDroppedAndCountedUnlessTheirUserBoundsThem() {
        MemberOutbox outbox = outbox(OutboxPolicy.dropBeyond(15_000, memory));
        block();
        LongStream.range(0, 3).forEach(i -> outbox.send(DATA, body(i, 10_000)));
        outbox.write(DATA, 1, 3, out -> {});
        outbox.send(new Numbered(4));

        assertThat(arrivedAfterUnblocking()).containsExactly(0L, 1L, 4L);
        assertThat(dropped.sum()).isEqualTo(2).isEqualTo(a.metric("outboxDropped"));
    }

    @Test
    void withoutMemoryOnlyTheGrantedBytesWait() {
        MemberOutbox outbox = outbox(OutboxPolicy.dropBeyond(8 << 20, memory));
        block();
        a.memory.account("others").add(a.memory.limit());
        LongStream.range(0, 3).forEach(i -> outbox.send(DATA, body(i, 600_000)));

        assertThat(arrivedAfterUnblocking()).containsExactly(0L, 1L);
    }

    @Test
    void aRepairComesOnceAfterTheLastWaitingFrameAndFindsRoom() {
        MemberOutbox[] outbox = new MemberOutbox[1];
        outbox[0] =
                outbox(
                        OutboxPolicy.dropBeyond(15_000, memory)
                                .repairedBy(member -> outbox[0].send(DATA, body(99, 0))));
        block();
        outbox[0].send(DATA, body(0, 10_000));
        outbox[0].add(
                new Numbered(1) {
                    @Override
                    public void left(boolean sent) {
                        // There is room by now, but the member must miss one range only.
                        outbox[0].send(DATA, body(4, 0));
                    }
                });
        outbox[0].send(DATA, body(2, 10_000));
        outbox[0].send(DATA, body(3, 10_000));

        assertThat(arrivedAfterUnblocking()).containsExactly(0L, 1L, 2L, 99L);
        assertThat(dropped.sum()).isEqualTo(2);
    }

    @Test
    void aReplacementDisplacesTheWaitingFrame() {
        MemberOutbox outbox = outbox();
        block();
        outbox.replace(DATA, body(1, 0));
        members.advance(10);
        outbox.replace(DATA, body(2, 0));

        assertThat(arrivedAfterUnblocking()).containsExactly(2L);
        assertThat(dropped.sum()).isOne();
    }

    @Test
    void aWithdrawnOrUnwantedFrameIsNotSent() {
        MemberOutbox outbox = outbox();
        List<Numbered> all = List.of(new Numbered(0), new Numbered(1), new Numbered(2));
        block();
        all.forEach(outbox::send);
        assertThat(outbox.withdraw(all.get(0))).isTrue();
        all.get(1).wanted = false;

        assertThat(arrivedAfterUnblocking()).containsExactly(2L);
        assertThat(all)
                .map(one -> one.ends)
                .containsExactly(List.of(), List.of(false), List.of(true));
        assertThat(outbox.withdraw(all.get(2))).isFalse();
    }

    @Test
    void aFrameThatThrowsHoldsUpNoOther() {
        MemberOutbox outbox = outbox();
        Numbered failing =
                new Numbered(0) {
                    @Override
                    public SendResult send(Member to) {
                        throw new IllegalStateException("expected by the test");
                    }
                };
        outbox.add(failing);
        outbox.add(new Numbered(1));

        assertThat(arrivedAfterUnblocking()).containsExactly(1L);
        assertThat(failing.ends).containsExactly(false);
    }

    @Test
    void theFramesAndTheOutboxOfAMemberThatLeavesAreDiscarded() {
        MemberOutboxes outboxes = a.cluster.outboxes(LANE, OutboxPolicy.keepAll(memory));
        MemberOutbox outbox = outboxes.to(b.self());
        Numbered waiting = new Numbered(1);
        block();
        outbox.send(DATA, body(0, 10_000));
        outbox.send(waiting);
        assertThat(outboxes.size()).isEqualTo(2);
        members.advance(10_000);

        assertThat(waiting.ends).containsExactly(false);
        assertThat(memory.used()).isZero();
        outboxes.to(new Member("another", 1));
        assertThat(outboxes.to(b.self())).isNotSameAs(outbox);
    }
}
