package io.mpreg.engine.queue.cluster;

import static io.mpreg.engine.queue.cluster.OwnerSteps.numbers;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.DeadLetter;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.api.stream.StreamInfo;
import io.mpreg.api.stream.StreamMessage;
import io.mpreg.api.stream.StreamPage;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.engine.queue.FrontEnd;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Hand-overs and merges of streams. */
@Tag("slow")
class StreamMovesTest {
    private static final ConsumerSpec SPEC = ConsumerSpec.of("q");
    private static final QueueSpec STREAM = QueueSpec.builder("q").retainBytes(1L << 30).build();

    /** The size of a message of which two fill a block. */
    private static final int LARGE = 400_000;

    /** The distance between the steps at which one kind of fault is tried. */
    private static final int STRIDE = Integer.getInteger("mpreg.move.stride", 6);

    private enum Fault {
        SENDER_DIES,
        RECEIVER_DIES,
        CUT
    }

    @Test
    void aHandOverKeepsOffsetsCursorsRetentionAndDeadLetters() {
        try (OwnerSteps lab = new OwnerSteps(1)) {
            QueueClient c = lab.at("c");
            fill(lab);
            long epoch = firstEpoch(lab);
            List<StreamMessage> messages = messages(c);
            StreamInfo info = info(c);

            lab.stop("a");
            assertThat(lab.disk("a").logs()).isEmpty();
            assertThat(
                            lab.node("b").queues().gauges().get("q").stream()
                                    .orElseThrow()
                                    .missedHere()
                                    .values())
                    .allMatch(missed -> missed == 0);
            lab.lose("b");
            lab.rejoin("b");

            assertThat(lab.owner("c", "q")).isEqualTo("b");
            assertThat(c.info("q").orElseThrow().settings().retainBytes()).hasValue(1L << 30);
            assertThat(info(c)).isEqualTo(info);
            assertThat(messages(c)).isEqualTo(messages);
            assertThat(firstEpoch(lab)).isEqualTo(epoch);
            assertThat(c.send("q", once(9)).duplicate()).isTrue();
            assertGroupsGoOn(lab);
        }
    }

    @Test
    void aStreamServesDuringItsCopyAndLosesNoSend() {
        try (OwnerSteps lab = new OwnerSteps(1)) {
            fill(lab);
            List<CompletableFuture<SendReceipt>> sends = new ArrayList<>();
            for (int i = 0; i < 100; i++) {
                QueueMessage message = QueueMessage.of(i);
                lab.network()
                        .time()
                        .schedule(
                                Duration.ofMillis(i),
                                () ->
                                        sends.add(
                                                lab.at("c")
                                                        .sendAsync("q", message)
                                                        .toCompletableFuture()));
            }

            lab.stop("a");
            lab.pass(2_000);

            List<StreamMessage> all = messages(lab.at("c"));
            assertThat(bodies(all.subList(all.size() - 100, all.size())))
                    .isEqualTo(numbers(0, 100));
            assertThat(sends.stream().map(send -> (int) send.join().offset().orElseThrow()))
                    .containsExactlyElementsOf(numbers(15, 115));
        }
    }

    @Test
    void aHandOverThatBreaksOffAtAnyMessageLeavesOneWholeStream() {
        for (Fault fault : Fault.values()) {
            int step = 2 * fault.ordinal() % STRIDE;
            while (breakOff(fault, step)) {
                step += STRIDE;
            }
            assertThat(step).isGreaterThan(8);
        }
    }

    /** Returns false if the hand-over has fewer messages between its two nodes. */
    private static boolean breakOff(Fault fault, int step) {
        try (OwnerSteps lab = new OwnerSteps(1, "mpreg.queue.hand-over-time", "1s")) {
            fill(lab);
            List<StreamMessage> messages = messages(lab.at("a"));
            StreamInfo info = info(lab.at("a"));
            AtomicInteger left = new AtomicInteger(step);
            lab.network()
                    .intercept(
                            (from, to, message) -> {
                                boolean counts =
                                        !from.equals("c")
                                                && !to.equals("c")
                                                && !lab.disk("a").logs().isEmpty();
                                if (counts && left.getAndDecrement() == 0) {
                                    cause(lab, fault);
                                }
                                return message;
                            });

            lab.stop("a");
            boolean happened = left.getAndSet(-1) < 0;
            if (happened && fault == Fault.RECEIVER_DIES) {
                lab.kill("b");
                lab.launch("b");
            }
            lab.network().heal();
            lab.rejoin("a");
            lab.settle();
            for (int i = 0; i < 100 && (logs(lab).size() > 1 || lab.holders("q").isEmpty()); i++) {
                lab.pass(500);
            }

            try {
                assertThat(lab.holders("q")).hasSize(1);
                assertThat(logs(lab)).hasSize(1);
                assertThat(happened || lab.holders("q").contains("b")).isTrue();
                assertThat(info(lab.at("c"))).isEqualTo(info);
                assertThat(messages(lab.at("c"))).isEqualTo(messages);
                assertGroupsGoOn(lab);
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError(fault + " at step " + step, e);
            }
            return happened;
        }
    }

    private static List<String> logs(OwnerSteps lab) {
        return OwnerSteps.IDS.stream().flatMap(id -> lab.disk(id).logs().stream()).toList();
    }

    private static void cause(OwnerSteps lab, Fault fault) {
        switch (fault) {
            case SENDER_DIES -> lab.crash("a");
            case RECEIVER_DIES -> lab.crash("b");
            case CUT -> lab.network().cut("a", "b");
        }
    }

    @Test
    void aStreamWhoseReceiverIsFullStaysWithItsCursors() {
        try (OwnerSteps lab = new OwnerSteps(1, "mpreg.queue.hand-over-time", "1s")) {
            fill(lab);
            StreamInfo info = info(lab.at("a"));
            lab.disk("b").capacity = 0;

            lab.stop("a");
            lab.rejoin("a");
            lab.pass(6_000);

            assertThat(lab.holders("q")).containsExactly("a");
            assertThat(info(lab.at("c"))).isEqualTo(info);
            assertGroupsGoOn(lab);
        }
    }

    @Test
    void aMergeAppendsTheOtherPartWithNewOffsets() {
        try (OwnerSteps lab = OwnerSteps.serving()) {
            lab.isolate("c");
            lab.at("c").create(STREAM);
            lab.at("c").send("q", once(3));
            lab.send("c", "q", 4, 5_000);
            lab.at("a").create(STREAM);
            lab.send("b", "q", 0, 3);
            lab.at("a").send("q", once(3));
            List<Integer> got = lab.consume("b", SPEC.group("g").from(StreamPosition.FIRST));

            lab.heal();

            assertThat(lab.holders("q")).containsExactly("a");
            assertThat(bodies(messages(lab.at("c")))).isEqualTo(numbers(0, 5_000));
            assertThat(got).isEqualTo(numbers(0, 5_000));
        }
    }

    @Test
    void aMergeThatIsRefusedGoesOnLaterAndItsPartKeepsItsCursors() {
        try (OwnerSteps lab = OwnerSteps.serving()) {
            lab.isolate("c");
            lab.at("c").create(STREAM);
            lab.send("c", "q", 0, 10);
            lab.at("c").seek("q", "g", StreamPosition.offset(4));
            lab.at("a").create(STREAM);
            lab.disk("a").capacity = 0;

            lab.heal();
            assertThat(lab.node("c").queues().gauges().get("q").stream().orElseThrow().info())
                    .matches(info -> info.nextOffset() == 10 && info.groups().get(0).offset() == 4);
            lab.disk("a").capacity = Integer.MAX_VALUE;
            lab.pass(6_000);

            assertThat(lab.holders("q")).containsExactly("a");
            assertThat(bodies(messages(lab.at("c")))).isEqualTo(numbers(0, 10));
        }
    }

    @Test
    void aMergeWhoseConfirmationIsLostAppendsNothingTwice() {
        try (OwnerSteps lab = OwnerSteps.serving()) {
            lab.isolate("c");
            lab.at("c").create(STREAM);
            lab.send("c", "q", 0, 10);
            lab.at("a").create(STREAM);
            HeapQueueDisk unmerged = lab.disk("c").copy();
            lab.heal();

            lab.lose("c");
            lab.disk("c", unmerged);
            lab.rejoin("c");
            lab.pass(6_000);

            assertThat(lab.holders("q")).containsExactly("a");
            assertThat(bodies(messages(lab.at("c")))).isEqualTo(numbers(0, 10));
        }
    }

    @Test
    void aPartThatWentOnAfterItsHandOverMergesOnlyItsOwnMessages() {
        try (OwnerSteps lab = new OwnerSteps(1)) {
            lab.at("a").create(STREAM);
            lab.send("a", "q", 0, 3_000);
            HeapQueueDisk shorter = lab.disk("a").copy();
            lab.send("a", "q", 5_000, 5_005);
            HeapQueueDisk longer = lab.disk("a").copy();
            lab.lose("a");
            lab.disk("a", shorter);
            lab.rejoin("a");
            lab.pass(2_000);
            lab.stop("a");
            lab.send("c", "q", 3_000, 5_000);

            lab.disk("a", longer);
            lab.rejoin("a");
            lab.pass(6_000);

            assertThat(lab.holders("q")).containsExactly("b");
            assertThat(bodies(messages(lab.at("c")))).isEqualTo(numbers(0, 5_005));
        }
    }

    @Test
    void aStreamMergesIntoAReplicatedQueue() {
        try (OwnerSteps lab = OwnerSteps.serving()) {
            lab.at("a").create(QueueSpec.builder("other").replicas(3).build());
            lab.isolate("c");
            lab.at("c").create(STREAM);
            lab.send("c", "q", 0, 10);
            lab.at("a").create(QueueSpec.builder("q").replicas(3).build());

            lab.heal();
            lab.pass(6_000);

            assertThat(lab.disk("c").logs()).isEmpty();
            assertThat(bodies(messages(lab.at("c")))).isEqualTo(numbers(0, 10));
        }
    }

    @Test
    void aDeletedStreamGivesItsLaterMessagesToTheStreamThatHasItsName() {
        try (OwnerSteps lab = OwnerSteps.serving()) {
            lab.at("c").create(STREAM);
            lab.send("c", "q", 100, 103);
            lab.pass(20_000);
            lab.isolate("c");
            lab.send("c", "q", 1, 4);
            lab.at("a").delete("q");
            lab.at("a").create(STREAM);
            lab.send("a", "q", 0, 1);

            lab.heal();

            assertThat(lab.holders("q")).containsExactly("a");
            assertThat(bodies(messages(lab.at("c")))).isEqualTo(numbers(0, 4));
        }
    }

    /* The group "g" has buried offset 6, and still has 8 and those from 11 on before it. */
    private static void fill(OwnerSteps lab) {
        QueueClient a = lab.at("a");
        a.create(STREAM);
        lab.send("a", "q", 0, 5);
        a.purge("q");
        lab.send("a", "q", 5, 9);
        a.send("q", once(9));
        a.send("q", 10);
        a.seek("q", "idle", StreamPosition.offset(7));
        Consumer consumer =
                a.<Integer>consume(
                        SPEC.group("g").from(StreamPosition.FIRST),
                        Integer.class,
                        one -> {
                            if (one.body() == 6) {
                                one.nack(Refusal.deadLetter("bad"));
                            } else if (one.body() != 8) {
                                one.ack();
                            }
                        });
        lab.pass(100);
        FrontEnd.lost(consumer);
        for (int i = 0; i < 4; i++) {
            a.send("q", "x".repeat(LARGE));
        }
        lab.pass(100);
    }

    private static void assertGroupsGoOn(OwnerSteps lab) {

        assertThat(lab.at("c").deadLetters("q", 9))
                .extracting(DeadLetter::reason)
                .containsExactly("bad");
        List<Long> offsets = new ArrayList<>();
        lab.at("c")
                .<Object>consume(
                        SPEC.group("g").autoAck(true),
                        Object.class,
                        one -> offsets.add(one.offset().orElseThrow()));
        lab.at("c").send("q", 15);
        lab.pass(500);
        assertThat(offsets).containsExactly(8L, 11L, 12L, 13L, 14L, 15L);
    }

    private static long firstEpoch(OwnerSteps lab) {
        List<Long> epochs = new ArrayList<>();
        Consumer consumer =
                lab.at("c")
                        .<Object>consume(
                                SPEC.group("idle").prefetch(1),
                                Object.class,
                                one -> epochs.add(one.epoch()));
        lab.pass(500);
        FrontEnd.lost(consumer);
        lab.pass(100);
        return epochs.get(0);
    }

    private static QueueMessage once(int body) {
        return QueueMessage.of(body).guarantee(Guarantee.EXACTLY_ONCE).dedupeId("once");
    }

    private static StreamInfo info(QueueClient client) {
        return client.info("q").orElseThrow().stream().orElseThrow();
    }

    private static List<StreamMessage> messages(QueueClient client) {
        List<StreamMessage> all = new ArrayList<>();
        StreamPage page = client.read("q", StreamPosition.FIRST, 1_000);
        while (!page.messages().isEmpty()) {
            all.addAll(page.messages());
            page = client.read("q", StreamPosition.offset(page.next()), 1_000);
        }
        return all;
    }

    private static List<Integer> bodies(List<StreamMessage> messages) {
        return messages.stream()
                .map(one -> new String(one.payload().bytes(), StandardCharsets.UTF_8))
                .map(Integer::valueOf)
                .toList();
    }
}
