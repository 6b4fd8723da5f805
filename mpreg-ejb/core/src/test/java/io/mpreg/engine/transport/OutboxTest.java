package io.mpreg.engine.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.Payload;
import io.mpreg.api.Priority;
import io.mpreg.api.Ulid;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.Provenance;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.transport.spi.Channel;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.JsonWriter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OutboxTest {

    /** A channel that completes sends immediately or on demand. */
    private static final class Line implements Channel {
        private final ArrayDeque<Sent> inFlight = new ArrayDeque<>();
        private final List<List<?>> frames = new ArrayList<>();
        private boolean atOnce;
        private int pings;

        @Override
        public void send(byte[] frame, Sent sent) {
            assertThat(inFlight).isEmpty();
            Object tree = Json.parse(frame);
            frames.add(tree instanceof List<?> list ? list : List.of(tree));
            if (atOnce) {
                sent.sent();
            } else {
                inFlight.add(sent);
            }
        }

        @Override
        public void ping() {
            assertThat(inFlight).isEmpty();
            pings++;
        }

        @Override
        public void close(int code, String reason) {}

        void through() {
            inFlight.remove().sent();
        }

        List<Object> all() {
            List<Object> all = new ArrayList<>();
            frames.forEach(all::addAll);
            return all;
        }
    }

    private static void unexpected(Throwable failure) {
        throw new AssertionError(failure);
    }

    private final Line line = new Line();
    private final Outbox outbox =
            new Outbox(
                    new OutboxSettings(100, 10_000, 100),
                    Framing.json(),
                    line,
                    new TransportCounts(),
                    MemoryBudget.unlimited().account("test"),
                    OutboxTest::unexpected);
    private final List<Object> gone = new ArrayList<>();

    private Outgoing number(long number, int size, boolean wanted) {
        return new Outgoing() {
            @Override
            public int size() {
                return size;
            }

            @Override
            public boolean isWanted() {
                return wanted;
            }

            @Override
            public void write(JsonWriter out) {
                out.value(number);
            }

            @Override
            public void completed() {
                gone.add(number);
            }
        };
    }

    @Test
    void aLoneMessageLeavesAtOnceAndTheRestTogether() {
        for (long i = 0; i < 5; i++) {
            outbox.offer(number(i, 10, true), false);
        }
        assertThat(line.frames).containsExactly(List.of(0L));
        assertThat(gone).isEmpty();
        line.through();
        assertThat(line.frames).containsExactly(List.of(0L), List.of(1L, 2L, 3L, 4L));
        assertThat(gone).containsExactly(0L);
        line.through();
        assertThat(gone).hasSize(5);
        assertThat(outbox.bytes()).isZero();
    }

    @Test
    void aPushThatFillsAFrameDoesNotWaitForAllReplies() {
        outbox.offer(number(0, 10, true), true);
        outbox.offer(number(-1, 95, true), false);
        for (long reply = 1; reply <= 3; reply++) {
            outbox.offer(number(reply, 10, true), true);
            line.through();
        }
        assertThat(line.frames)
                .containsExactly(List.of(0L), List.of(1L), List.of(-1L), List.of(2L, 3L));
    }

    @Test
    void heldMessagesLeaveOnFlushOrWithAFullFrame() {
        for (long i = 0; i < 5; i++) {
            assertThat(outbox.hold(number(i, 10, true), false)).isTrue();
        }
        assertThat(line.frames).isEmpty();
        outbox.flush();
        assertThat(line.frames).containsExactly(List.of(0L, 1L, 2L, 3L, 4L));
        outbox.flush();
        line.through();
        assertThat(line.frames).hasSize(1);
        outbox.hold(number(5, 60, true), false);
        outbox.hold(number(6, 60, true), false);
        assertThat(line.frames).hasSize(2);
        outbox.flush();
        line.through();
        assertThat(line.all()).containsExactly(0L, 1L, 2L, 3L, 4L, 5L, 6L);
    }

    @Test
    void manyHeldMessagesTriggerAFrame() {
        line.atOnce = true;
        for (long i = 0; i < 50; i++) {
            assertThat(outbox.hold(number(i, 1, true), true)).isTrue();
        }
        assertThat(line.frames).extracting(List::size).containsExactly(24, 24);
        outbox.flush();
        assertThat(line.frames).extracting(List::size).containsExactly(24, 24, 2);
    }

    @Test
    void theCorkCanBeReleasedEarly() {
        line.atOnce = true;
        Cork cork = new Cork();
        cork.during(
                () -> {
                    cork.offer(outbox, number(0, 10, true), false);
                    cork.release();
                    outbox.close();
                });
        assertThat(line.frames).containsExactly(List.of(0L));
        cork.release();
    }

    @Test
    void aThreadThatHandlesSomethingSendsWhenAllOfItIsDone() {
        line.atOnce = true;
        Cork cork = new Cork();
        cork.during(
                () -> {
                    cork.offer(outbox, number(0, 10, true), false);
                    cork.during(() -> cork.offer(outbox, number(1, 10, true), true));
                    assertThat(line.frames).isEmpty();
                    cork.offer(outbox, number(2, 10, true), false);
                });
        assertThat(line.frames).containsExactly(List.of(1L, 0L, 2L));
        cork.offer(outbox, number(3, 10, true), false);
        assertThat(line.frames).hasSize(2);
    }

    @Test
    void framesKeepToTheirSizeButTakeAtLeastOne() {
        outbox.offer(number(0, 10, true), false);
        outbox.offer(number(1, 60, true), false);
        outbox.offer(number(2, 60, true), false);
        outbox.offer(number(3, 500, true), false);
        while (!line.inFlight.isEmpty()) {
            line.through();
        }
        assertThat(line.frames).containsExactly(List.of(0L), List.of(1L), List.of(2L), List.of(3L));
    }

    @Test
    void urgentOnesGoFirstAndLeaveAQuarter() {
        outbox.offer(number(0, 10, true), false);
        for (long i = 1; i <= 20; i++) {
            outbox.offer(number(i, 10, true), false);
            outbox.offer(number(100 + i, 10, true), true);
        }
        line.through();
        assertThat(line.frames.get(1))
                .isEqualTo(List.of(101L, 102L, 103L, 104L, 105L, 106L, 107L, 1L, 2L, 3L));
    }

    @Test
    void noPushPassesTheReplyThatAnnouncesItsReceiver() {
        for (long i = 100; i < 130; i++) {
            outbox.offer(number(i, 10, true), true);
        }
        outbox.offer(
                new Outgoing() {
                    @Override
                    public int size() {
                        return 10;
                    }

                    @Override
                    public boolean precedesPushes() {
                        return true;
                    }

                    @Override
                    public void write(JsonWriter out) {
                        number(1, 10, true).write(out);
                    }
                },
                true);
        outbox.offer(number(2, 10, true), false);
        line.atOnce = true;
        line.through();
        assertThat(line.all()).endsWith(1L, 2L);
    }

    @Test
    void discardsUnwantedMessages() {
        outbox.offer(number(0, 10, true), false);
        outbox.offer(number(1, 10, false), false);
        outbox.offer(number(2, 10, true), false);
        line.through();
        line.through();
        outbox.offer(number(3, 10, false), false);
        outbox.offer(number(4, 10, true), false);
        assertThat(line.all()).containsExactly(0L, 2L, 4L);
        assertThat(gone).contains(1L, 3L);
    }

    @Test
    void isBoundedInMessagesAndBytes() {
        outbox.offer(number(0, 10, true), false);
        for (int i = 0; i < 100; i++) {
            assertThat(outbox.offer(number(i, 1, true), i % 2 == 0)).isTrue();
        }
        assertThat(outbox.offer(number(7, 1, true), true)).isFalse();
        Outbox other =
                new Outbox(
                        new OutboxSettings(100, 100, 100),
                        Framing.json(),
                        new Line(),
                        new TransportCounts(),
                        MemoryBudget.unlimited().account("test"),
                        OutboxTest::unexpected);
        other.offer(number(0, 10, true), false);
        assertThat(other.offer(number(1, 1_000, true), false)).isTrue();
        assertThat(other.offer(number(2, 1, true), false)).isFalse();
    }

    @Test
    void pingsBetweenSends() {
        outbox.ping();
        assertThat(line.pings).isEqualTo(1);
        outbox.offer(number(0, 10, true), false);
        outbox.ping();
        assertThat(line.pings).isEqualTo(1);
        line.through();
        assertThat(line.pings).isEqualTo(2);
        assertThat(line.frames).hasSize(1);
    }

    @Test
    void doesNotNestSynchronousSends() {
        line.atOnce = true;
        long[] next = {0};
        Outgoing[] chain = new Outgoing[1];
        chain[0] =
                new Outgoing() {
                    @Override
                    public int size() {
                        return 10;
                    }

                    @Override
                    public void write(JsonWriter out) {
                        out.value(next[0]);
                    }

                    @Override
                    public void completed() {
                        if (next[0]++ < 100_000) {
                            outbox.offer(chain[0], false);
                        }
                    }
                };
        outbox.offer(chain[0], false);
        assertThat(next[0]).isEqualTo(100_001);
    }

    @Test
    void losesAndDoublesNothingAndKeepsEachClassInOrder() {
        for (long seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            Line tested = new Line();
            gone.clear();
            Outbox box =
                    new Outbox(
                            new OutboxSettings(1000, 100_000, 100),
                            Framing.json(),
                            tested,
                            new TransportCounts(),
                            MemoryBudget.unlimited().account("test"),
                            OutboxTest::unexpected);
            List<Object> urgent = new ArrayList<>();
            List<Object> pushed = new ArrayList<>();
            for (long i = 0; i < 300; i++) {
                if (random.nextInt(3) == 0 && !tested.inFlight.isEmpty()) {
                    tested.through();
                } else {
                    boolean first = random.nextBoolean();
                    long id = first ? i : -i - 1;
                    (first ? urgent : pushed).add(id);
                    box.offer(number(id, 1 + random.nextInt(60), true), first);
                }
                tested.atOnce = random.nextInt(10) == 0;
            }
            while (!tested.inFlight.isEmpty()) {
                tested.through();
            }
            List<Object> all = tested.all();
            assertThat(all.stream().filter(n -> (Long) n >= 0).toList())
                    .as("seed " + seed)
                    .isEqualTo(urgent);
            assertThat(all.stream().filter(n -> (Long) n < 0).toList())
                    .as("seed " + seed)
                    .isEqualTo(pushed);
            assertThat(gone).as("seed " + seed).containsExactlyInAnyOrderElementsOf(all);
            assertThat(box.bytes()).as("seed " + seed).isZero();
        }
    }

    @Test
    void keepsAGrownBufferUntilTheNextPing() {
        List<JsonWriter> buffers = new ArrayList<>();
        Outgoing large =
                new Outgoing() {
                    @Override
                    public int size() {
                        return 1_000;
                    }

                    @Override
                    public void write(JsonWriter out) {
                        buffers.add(out);
                        out.value("x".repeat(1_000));
                    }
                };
        line.atOnce = true;
        outbox.offer(large, true);
        outbox.offer(large, true);
        outbox.ping();
        outbox.offer(large, true);
        assertThat(buffers.get(1)).isSameAs(buffers.get(0)).isNotSameAs(buffers.get(2));
    }

    /** A subscription that counts the pushes that have left. */
    private static final class CountingRecipient extends Recipient {
        private int left;

        CountingRecipient(String id, boolean joinable) {
            super(id, true, joinable);
        }

        @Override
        protected TimestampFormat timestamps() {
            return new TimestampFormat();
        }

        @Override
        protected boolean wants(UnifiedMessage message) {
            return true;
        }

        @Override
        protected void left(int messages) {
            left += messages;
        }
    }

    private static UnifiedMessage publication(int number) {
        return new UnifiedMessage(
                new Ulid(0, number),
                TopicName.of("a"),
                MessageKind.PUBSUB,
                Guarantee.FIRE_AND_FORGET,
                Priority.NORMAL,
                Payload.NULL,
                Headers.NONE,
                Provenance.local(MpregSystem.PUBSUB, "c"),
                number,
                UnifiedMessage.NO_DEADLINE);
    }

    private Outbox recordingInto(List<Push> written) {
        return new Outbox(
                new OutboxSettings(100_000, 1_000_000, 4_000),
                messages -> {
                    messages.forEach(message -> written.add((Push) message));
                    return Json.write(List.of());
                },
                line,
                new TransportCounts(),
                MemoryBudget.unlimited().account("test"),
                OutboxTest::unexpected);
    }

    @Test
    void joinsOnlyLivePublicationsOfJoinableRecipients() {
        List<Push> written = new ArrayList<>();
        Outbox shared = recordingInto(written);
        UnifiedMessage message = publication(1);
        shared.hold(new CountingRecipient("alone", false), i -> message, 1, 0);
        shared.hold(new CountingRecipient("replay", true), i -> message, 1, 1);
        shared.hold(new CountingRecipient("a", true), i -> message, 1, 0);
        shared.hold(new CountingRecipient("b", true), i -> message, 1, 0);
        shared.hold(new CountingRecipient("alone2", false), i -> message, 1, 0);
        shared.hold(new CountingRecipient("replay2", true), i -> message, 1, 1);
        shared.flush();
        assertThat(written).extracting(Push::recipientCount).containsExactly(1, 1, 2, 1, 1);
    }

    @Test
    void joinedPublicationsReachEachRecipientOnceAndInOrder() {
        List<UnifiedMessage> all =
                IntStream.range(0, 1_200).mapToObj(OutboxTest::publication).toList();
        long joined = 0;
        for (long seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            List<Push> written = new ArrayList<>();
            Outbox shared = recordingInto(written);
            line.atOnce = random.nextBoolean();
            List<CountingRecipient> recipients =
                    IntStream.range(0, 3)
                            .mapToObj(i -> new CountingRecipient("s" + i, true))
                            .toList();
            Map<CountingRecipient, List<UnifiedMessage>> offered = new HashMap<>();
            int[] next = new int[3];
            for (int turn = 0; turn < 30; turn++) {
                int index = random.nextInt(3);
                List<UnifiedMessage> batch = new ArrayList<>();
                for (int i = random.nextInt(20); i > 0; i--) {
                    next[index] += random.nextInt(10) == 0 ? 2 : 1;
                    batch.add(all.get(next[index]));
                }
                CountingRecipient to = recipients.get(index);
                offered.computeIfAbsent(to, key -> new ArrayList<>()).addAll(batch);
                assertThat(shared.hold(to, batch::get, batch.size(), 0)).isTrue();
                if (random.nextInt(4) == 0) {
                    shared.flush();
                }
                if (random.nextInt(4) == 0 && !line.inFlight.isEmpty()) {
                    line.through();
                }
            }
            shared.flush();
            while (!line.inFlight.isEmpty()) {
                line.through();
            }
            for (CountingRecipient to : offered.keySet()) {
                assertThat(sentTo(to, written))
                        .as("seed " + seed)
                        .isEqualTo(offered.get(to))
                        .hasSize(to.left);
            }
            assertThat(shared.bytes()).as("seed " + seed).isZero();
            joined += written.stream().filter(push -> push.recipientCount() > 1).count();
        }
        assertThat(joined).isPositive();
    }

    private static List<UnifiedMessage> sentTo(Recipient to, List<Push> written) {
        return written.stream()
                .flatMap(
                        push ->
                                push.recipients().ids(push.recipientCount()).stream()
                                        .filter(to.id()::equals)
                                        .map(id -> push.message()))
                .toList();
    }
}
