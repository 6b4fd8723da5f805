package io.mpreg.engine.queue;

import static io.mpreg.engine.queue.StreamSteps.fromFirst;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Headers;
import io.mpreg.api.monitor.MonitorEvent;
import io.mpreg.api.monitor.TraceContext;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.engine.monitor.Spans;
import io.mpreg.engine.queue.StreamTaker.Taken;
import io.mpreg.engine.queue.spi.QueueGauges;
import io.mpreg.engine.queue.spi.client.NodeConsumer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The rules of leases that depend on time, on the store or on a second consumer. */
class StreamLeaseTest {

    private static final ConsumerSpec GROUP = fromFirst("g").prefetch(100);

    private final StreamSteps node = new StreamSteps();
    private final List<Taken> got = new ArrayList<>();

    @AfterEach
    void close() {
        node.close();
    }

    private NodeConsumer attach(ConsumerSpec spec) {
        NodeConsumer consumer = StreamTaker.attach(node, spec, true, got::add);
        node.settle();
        return consumer;
    }

    private QueueGauges.Stream gauges() {
        return node.engine.gauges().get("s").stream().orElseThrow();
    }

    private List<Long> offsets() {
        return got.stream().map(Taken::offset).toList();
    }

    private static List<Long> range(long from, long to) {
        return LongStream.range(from, to).boxed().toList();
    }

    private void acknowledgeAll() {
        while (!got.isEmpty()) {
            Taken.ack(got);
            got.clear();
            node.settle();
        }
    }

    @Test
    void aReplayNeedsNoStateForAnyMessage() {
        node.create();
        node.send(3_000);
        attach(GROUP);
        assertThat(offsets()).isEqualTo(range(0, 100));
        assertThat(node.stats("s").inFlight()).isEqualTo(100);

        acknowledgeAll();

        assertThat(gauges().leased()).isEqualTo(3_000);
        assertThat(gauges().expanded()).isZero();
        assertThat(node.stats("s").acknowledged()).isEqualTo(3_000);
        assertThat(node.info().groups().getFirst().lag()).isZero();
        assertThat(node.queue().load()).isZero();
    }

    @Test
    void aRangeIsConfirmedOnlyWhenItIsStoredAndThenSurvivesACrash() {
        node.create();
        node.send(20);
        attach(GROUP);
        CompletableFuture<Boolean> stored =
                Taken.ack(got.subList(0, 10)).getLast().toCompletableFuture();
        node.runAll();
        assertThat(stored).isNotDone();
        node.settle();
        assertThat(stored).isCompletedWithValue(true);

        Taken.ack(got.subList(10, 15));
        node.crash();
        got.clear();
        attach(GROUP);

        assertThat(offsets()).isEqualTo(range(10, 20));
        assertThat(got).allMatch(one -> one.seen().redelivered());
    }

    @Test
    void onlyTheEndOfABlockWithinABacklogWaitsToShareItsForce() {
        node.create();
        node.send(300);
        attach(GROUP);
        assertThat(confirmation(0, 50)).isDone();
        CompletableFuture<Boolean> waiting = confirmation(50, 100);
        assertThat(waiting).isNotDone();
        node.passMillis(10);
        assertThat(waiting).isCompletedWithValue(true);

        waiting = confirmation(100, 200);
        assertThat(waiting).isNotDone();
        assertThat(confirmation(200, 300)).as("the end of the backlog").isDone();
        assertThat(waiting).isDone();
    }

    @Test
    void aStopStoresTheRangesThatWait() {
        node.create();
        node.send(300);
        attach(GROUP);
        assertThat(confirmation(0, 100)).isNotDone();
        node.queue().close();
        node.settle();
        node.crash();
        assertThat(node.info().groups().getFirst().lag()).isEqualTo(200);
    }

    private CompletableFuture<Boolean> confirmation(int from, int to) {
        CompletableFuture<Boolean> last =
                Taken.ack(got.subList(from, to)).getLast().toCompletableFuture();
        node.settle();
        return last;
    }

    @Test
    void theFirstDeliveriesAfterACrashAreWatchedAndTheRestIsLeased() {
        node.create();
        node.send(1_000);
        attach(GROUP);
        node.crash();
        got.clear();

        attach(GROUP);
        assertThat(gauges().leased()).isZero();
        acknowledgeAll();
        assertThat(gauges().leased()).isGreaterThan(500);
    }

    @Test
    void aMessageWhoseDelayIsOverOrThatHasYetToExpireKeepsItsPlace() {
        node.create();
        node.send(
                10,
                i ->
                        switch (i) {
                            case 2 -> QueueMessage.of("over").delay(Duration.ofSeconds(1));
                            case 4 -> QueueMessage.of("alive").timeToLive(Duration.ofHours(1));
                            case 6 -> QueueMessage.of("later").delay(Duration.ofSeconds(20));
                            case 8 -> QueueMessage.of("gone").timeToLive(Duration.ofSeconds(1));
                            default -> QueueMessage.of("m");
                        });
        node.pass(Duration.ofSeconds(5));
        attach(GROUP);
        assertThat(offsets()).containsExactly(0L, 1L, 2L, 3L, 4L, 5L, 7L, 9L);
        assertThat(gauges().leased()).isEqualTo(8);
        assertThat(node.stats("s").expired()).isEqualTo(1);

        acknowledgeAll();
        node.pass(Duration.ofSeconds(15));
        assertThat(offsets()).containsExactly(6L);
    }

    @Test
    void aDelayedMessageWaitsForTheKeyOfALease() {
        node.create();
        node.send(
                6,
                i ->
                        QueueMessage.of("m")
                                .orderingKey(i == 1 || i == 4 ? "same" : "k" + i)
                                .delay(Duration.ofSeconds(i == 1 ? 5 : 0)));
        attach(GROUP);
        node.pass(Duration.ofSeconds(6));
        assertThat(offsets()).containsExactly(0L, 2L, 3L, 4L, 5L);

        Taken.ack(got.subList(3, 4));
        node.settle();
        assertThat(offsets()).endsWith(1L);
    }

    @Test
    void aKeyInALeaseIsKeptFromAConsumerWithoutBlocks() {
        node.create();
        node.send(4, i -> QueueMessage.of("m").orderingKey("k" + i));
        attach(GROUP.prefetch(4));
        List<Taken> others = new ArrayList<>();
        StreamTaker.attach(node, GROUP, false, others::add);
        node.send(1, any -> QueueMessage.of("m").orderingKey("k2"));
        assertThat(gauges().leased()).isEqualTo(4);
        assertThat(others).isEmpty();

        got.get(2).nack(Refusal.release());
        node.settle();
        got.addAll(others);
        assertThat(offsets()).containsExactly(0L, 1L, 2L, 3L, 2L);
    }

    @Test
    void fewHotKeysMostlyGoSingly() {
        node.create();
        node.send(2_000, i -> QueueMessage.of("m").orderingKey("k" + i % 3));
        attach(GROUP);
        assertThat(offsets()).containsExactly(0L, 1L, 2L);
        acknowledgeAll();
        assertThat(node.stats("s").acknowledged()).isEqualTo(2_000);
        assertThat(gauges().leased()).isEqualTo(3);
    }

    @Test
    void aLeaseTimesOutByTheLongerOfTheOldAndTheNewSetting() {
        node.create(spec -> spec.ackTimeout(Duration.ofSeconds(10)).backoff(Duration.ZERO));
        node.send(5);
        attach(GROUP);
        node.configure(spec -> spec.ackTimeout(Duration.ofSeconds(20)));
        node.pass(Duration.ofSeconds(15));
        assertThat(got).hasSize(5);
        node.pass(Duration.ofSeconds(6));
        assertThat(got.subList(5, 10)).allMatch(one -> one.seen().attempt() == 2);

        acknowledgeAll();
        node.send(5);
        node.configure(spec -> spec.ackTimeout(Duration.ofSeconds(1)));
        node.send(5);
        node.pass(Duration.ofMillis(1_500));
        assertThat(offsets().subList(10, got.size())).isEqualTo(range(10, 15));
    }

    @Test
    void aRateOrAKeyAffinityGetsNoLeases() {
        node.create();
        node.send(50);
        attach(fromFirst("owners").keyAffinity(true));
        node.configure(spec -> spec.maxInFlight(60));
        attach(GROUP);
        assertThat(got).hasSize(60);
        assertThat(gauges().leased()).isZero();
    }

    @Test
    void aBlockFitsTheLongestFrameOfItsClient() {
        node.create();
        node.send(100, any -> QueueMessage.of("x".repeat(10_000)));
        attach(GROUP);
        assertThat(got.subList(0, 90)).allMatch(one -> one.lease() != null);
    }

    @Test
    void aLargePayloadGoesSinglyInItsPlace() {
        node.create();
        node.send(20, i -> QueueMessage.of(i == 12 ? "x".repeat(20_000) : "m"));
        attach(GROUP);
        assertThat(offsets()).isEqualTo(range(0, 20));
        assertThat(gauges().leased()).isEqualTo(12);
    }

    @Test
    void aBlockEndsBeforeADamagedMessageAndTheNextDeliverySaysSo() {
        node.create();
        node.send(600);
        node.store.damage(7);
        attach(GROUP);
        assertThat(offsets()).hasSize(100).doesNotContain(7L).isSorted();
        assertThat(got)
                .filteredOn(one -> one.seen().missed() > 0)
                .map(Taken::offset)
                .containsExactly(8L);
        assertThat(gauges().leased()).isEqualTo(7);

        acknowledgeAll();
        assertThat(node.stats("s").acknowledged()).isEqualTo(599);
    }

    @Test
    void aSeekDuringTheReadVoidsTheBlock() {
        node.create();
        node.send(50);
        node.store.duringRead = () -> node.stream().seek("g", StreamPosition.offset(40));
        attach(GROUP);
        assertThat(offsets()).isEqualTo(range(40, 50));
    }

    @Test
    void aPauseDuringTheReadHoldsTheBlockBack() {
        node.create();
        node.send(50);
        node.store.duringRead = () -> node.queue().pause(true);
        attach(GROUP);
        assertThat(got).isEmpty();
        node.queue().pause(false);
        node.settle();
        assertThat(offsets()).isEqualTo(range(0, 50));
    }

    @Test
    void theTimelineHasEachMessageOfALeaseWithItsCorrelation() {
        node.create();
        node.send(70, i -> QueueMessage.of("m").header(Headers.CORRELATION_ID, "c" + i));
        attach(GROUP);
        acknowledgeAll();
        assertThat(gauges().expanded()).isZero();
        for (String correlation : List.of("c0", "c1", "c69")) {
            assertThat(node.monitor.client().timelineOfCorrelation(correlation))
                    .map(MonitorEvent::type)
                    .containsExactly("queue.enqueued", "queue.delivered", "queue.acknowledged");
        }
    }

    @Test
    void aTracedMessageOfALeaseHasItsSpan() {
        node.create();
        String parent = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
        node.send(
                10,
                i ->
                        i < 3
                                ? QueueMessage.of("m")
                                : QueueMessage.of("m").header(Headers.TRACE_PARENT, parent));
        List<Spans.Step> traced = new ArrayList<>();
        node.monitor.traceWith(
                (step, name, context, correlation, nanos) -> {
                    traced.add(step);
                    return new Spans.OpenSpan() {
                        @Override
                        public TraceContext context() {
                            return context;
                        }

                        @Override
                        public void end(String error) {}
                    };
                });
        attach(GROUP);
        acknowledgeAll();
        assertThat(gauges().leased()).isEqualTo(10);
        assertThat(traced).hasSize(7).containsOnly(Spans.Step.PROCESS);
    }

    @Test
    void consumersOfAGroupShareABacklog() {
        node.create();
        List<Taken> others = new ArrayList<>();
        attach(GROUP);
        StreamTaker.attach(node, GROUP, true, others::add);
        node.send(200);
        assertThat(got).hasSize(100);
        assertThat(others).hasSize(100);
        assertThat(gauges().leased()).isPositive();
    }
}
