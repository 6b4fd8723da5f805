package io.mpreg.engine.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.stream.StreamMessage;
import io.mpreg.api.stream.StreamPage;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.queue.spi.QueueGauges;
import io.mpreg.engine.session.spi.Dialect;
import io.mpreg.engine.transport.spi.Channel;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import io.mpreg.wire.bin.BlockCodec;
import io.mpreg.wire.bin.BlockCodec.Range;
import io.mpreg.wire.bin.Feature;
import io.mpreg.wire.bin.MessageType;
import io.mpreg.wire.bin.QueueCodec;
import io.mpreg.wire.bin.StringCache;
import io.mpreg.wire.json.Json;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Blocks and ranges on the wire, also from a client that makes mistakes. */
class BlockSessionTest {

    private final SessionNode node = new SessionNode();
    private final Wire wire = new Wire();
    private final Session session =
            node.sessions.open(
                    new Caller("test", "", Set.of(), Caller.Origin.REMOTE),
                    node.checked(wire),
                    Dialect.BINARY);

    private static final class Wire implements Channel {
        final List<Map<?, ?>> objects = new ArrayList<>();
        final List<BlockCodec.Block> blocks = new ArrayList<>();
        final List<QueueCodec.Pushed> singles = new ArrayList<>();
        final List<BitSet> notAcked = new ArrayList<>();
        final ArrayDeque<Sent> unsent = new ArrayDeque<>();
        final List<StreamPage> pages = new ArrayList<>();
        List<StreamMessage> begun = new ArrayList<>();
        int pageBlocks;
        boolean closed;
        boolean stalls;

        @Override
        public void send(byte[] frame, Sent through) {
            BinaryReader in = new BinaryReader(frame, new StringCache());
            for (int type = in.next(); type >= 0; type = in.next()) {
                switch (type) {
                    case MessageType.JSON -> objects.add((Map<?, ?>) Json.parse(in.rest()));
                    case MessageType.BLOCK -> blocks.add(BlockCodec.block(in));
                    case MessageType.PAGE_BLOCK -> {
                        in.text();
                        pageBlocks++;
                        if (BlockCodec.page(in, begun).map(pages::add).isPresent()) {
                            begun = new ArrayList<>();
                        }
                    }
                    case MessageType.DELIVERY -> singles.add(QueueCodec.pushed(in));
                    case MessageType.ALL_ACKED -> {
                        in.number();
                        notAcked.add(QueueCodec.notAcked(in));
                    }
                    default -> throw new AssertionError("a message of type " + type);
                }
            }
            if (stalls) {
                unsent.add(through);
            } else {
                through.sent();
            }
        }

        void resume() {
            stalls = false;
            unsent.remove().sent();
        }

        @Override
        public void close(int code, String reason) {
            closed = true;
        }
    }

    @AfterEach
    void close() {
        node.close();
    }

    private Map<?, ?> ask(String op, Object... fields) {
        session.frame(
                new BinaryWriter().json(Json.write(WireClient.request("r", op, fields))).toBytes());
        node.settle();
        return wire.objects.getLast();
    }

    private void fill(List<String> features, int messages) {
        ask("hello", "features", features);
        ask("queue.create", "queue", "s", "retainBytes", 1 << 24, "maxRetries", 1_000);
        for (int i = 0; i < messages; i++) {
            ask("queue.send", "queue", "s", "payload", i);
        }
    }

    private void consume(int prefetch) {
        ask("queue.consume", "queue", "s", "consumer", "c", "from", "FIRST", "prefetch", prefetch);
    }

    private BlockCodec.Block leaseOfTen() {
        fill(Feature.ALL, 10);
        consume(10);
        return wire.blocks.getFirst();
    }

    private static Range range(BlockCodec.Block block, int from, int count) {
        return new Range(block.head().idPrefix(), block.firstNumber() + from, count);
    }

    /** Acknowledges a range, and returns the places in it that have settled nothing. */
    private List<Integer> ack(Range range) {
        int replies = wire.notAcked.size();
        send(range);
        return wire.notAcked.get(replies).stream().boxed().toList();
    }

    private void send(Range range) {
        BinaryWriter out = new BinaryWriter();
        BlockCodec.ackRange(out, 77, range);
        session.frame(out.toBytes());
        node.settle();
    }

    private QueueGauges gauges() {
        return node.queues.gauges().get("s");
    }

    @Test
    void onlyAClientThatAsksGetsBlocks() {
        fill(List.of(Feature.ACKS, Feature.STREAMS), 10);
        consume(10);
        assertThat(wire.singles).hasSize(10);
        assertThat(wire.blocks).isEmpty();
    }

    private void fillWith(int... sizes) {
        fill(List.of(Feature.BLOCKS), 0);
        for (int size : sizes) {
            ask("queue.send", "queue", "s", "payload", "x".repeat(size - 2));
        }
    }

    @Test
    void aPageComesInBlocksUpToALargeMessage() {
        fillWith(70_000, 70_000, 70_000, 70_000, 300_000, 70_000, 70_000, 70_000, 3);
        ask("queue.read", "queue", "s", "from", "FIRST", "limit", 100);
        assertThat(wire.pageBlocks).isEqualTo(3);
        assertThat(wire.pages.getFirst().messages())
                .map(one -> one.payload().size())
                .containsExactly(
                        70_000, 70_000, 70_000, 70_000, 300_000, 70_000, 70_000, 70_000, 3);
    }

    @Test
    void aClientThatAsksForMorePagesThanItReadsGetsErrorsAndKeepsItsConnection() {
        fillWith(IntStream.generate(() -> 10_000).limit(95).toArray());
        wire.stalls = true;
        for (int i = 0; i < 100; i++) {
            ask("queue.read", "queue", "s", "from", "FIRST", "limit", 100);
        }
        wire.resume();
        assertThat(wire.closed).isFalse();
        assertThat(wire.pages).hasSizeBetween(60, 99).allMatch(page -> page.next() == 95);
        assertThat(wire.objects.getLast().toString()).contains("MPREG-1413", "outbox");
    }

    @Test
    void aRangeThatOverlapsOrComesTwiceSettlesEachDeliveryOnce() {
        BlockCodec.Block block = leaseOfTen();
        assertThat(ack(range(block, 2, 4))).isEmpty();
        assertThat(ack(range(block, 2, 4))).containsExactly(0, 1, 2, 3);
        assertThat(ack(range(block, -2, 14))).containsExactly(0, 1, 4, 5, 6, 7, 12, 13);
        assertThat(ack(range(block, 0, 10))).hasSize(10);
        assertThat(gauges().counts().acknowledged()).isEqualTo(10);
    }

    @Test
    void aRangeThatIsNotLeasedToTheSessionSettlesNothing() {
        BlockCodec.Block block = leaseOfTen();
        assertThat(ack(range(block, 10, 1_024))).hasSize(1_024);
        assertThat(ack(new Range("zz-", block.firstNumber(), 10))).hasSize(10);
        assertThat(node.connect().ok("queue.ack", "delivery", range(block, 0, 1).id(0)).toString())
                .contains("acknowledged=0");
        assertThat(gauges().counts().acknowledged()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"5, 0", "5, 1025", "9223372036854775807, 2"})
    void anImpossibleRangeIsRefusedByItsId(long first, int count) {
        BlockCodec.Block block = leaseOfTen();
        send(new Range(block.head().idPrefix(), first, count));
        assertThat(wire.objects.getLast().toString())
                .contains("MPREG-1400", "id=" + Long.toString(77, 36), "range");
        assertThat(ack(range(block, 0, 10))).isEmpty();
    }

    @Test
    void anyRequestMayNameADeliveryOfABlockAndARangeMayNameSingleOnes() {
        BlockCodec.Block block = leaseOfTen();
        Range all = range(block, 0, 10);
        assertThat(ask("queue.extend", "delivery", all.id(1), "ms", 60_000).get("op"))
                .isEqualTo("ok");
        assertThat(ask("queue.ack", "delivery", all.id(2)).toString()).contains("acknowledged=1");
        ask("queue.nack", "delivery", all.id(3), "action", "RELEASE");
        assertThat(wire.singles.getFirst().delivery()).isEqualTo(all.id(10));
        assertThat(ask("queue.nack", "delivery", all.id(3)).toString()).contains("MPREG-1404");

        assertThat(ack(range(block, 0, 11))).containsExactly(2, 3);
        assertThat(gauges().counts().acknowledged()).isEqualTo(10);
    }

    @Test
    void aCancelledConsumerMayStillSettleItsBlock() {
        BlockCodec.Block block = leaseOfTen();
        ask("queue.cancel", "consumer", "c");
        assertThat(ack(range(block, 0, 6))).isEmpty();
        session.closed("gone");
        node.settle();
        assertThat(gauges().unacknowledged()).isZero();
        assertThat(gauges().counts().acknowledged()).isEqualTo(6);
    }

    @Test
    void aBlockThatWasNeverSentReturnsAtTheCancellation() {
        fill(Feature.ALL, 10);
        wire.stalls = true;
        ask("ping");
        consume(10);
        ask("queue.cancel", "consumer", "c");
        wire.resume();
        node.settle();
        assertThat(wire.blocks).isEmpty();
        assertThat(gauges().stream().orElseThrow().leased()).isEqualTo(10);
        assertThat(gauges().unacknowledged()).isZero();

        consume(10);
        assertThat(wire.singles).hasSize(10).noneMatch(QueueCodec.Pushed::marked);
    }

    @Test
    void aClientThatNeverAcknowledgesGetsItsMessagesAgainAndNoMoreThanItsPrefetch() {
        fill(Feature.ALL, 100);
        consume(10);
        BlockCodec.Block first = wire.blocks.getFirst();
        for (int second = 0; second < 200; second++) {
            node.time.advance(Duration.ofSeconds(1));
            ask("ping");
            assertThat(gauges().unacknowledged()).isLessThanOrEqualTo(10);
        }
        assertThat(wire.singles).anyMatch(one -> one.attempt() > 2);
        assertThat(ack(range(first, 0, 10))).hasSize(10);
    }

    @Test
    void aDeliveryThatIsHeldWhileManyBlocksPassCanStillBeSettled() {
        fill(Feature.ALL, 400);
        consume(20);
        List<Range> held = new ArrayList<>();
        for (int i = 0; i < 12; i++) {
            BlockCodec.Block block = wire.blocks.get(i);
            held.add(range(block, 0, 1));
            assertThat(ack(range(block, 1, block.deliveries().size() - 1))).isEmpty();
        }
        assertThat(gauges().stream().orElseThrow().expanded())
                .as("the rests of the leases that the session has given up")
                .isBetween(1L, 11L);
        assertThat(held).allMatch(range -> ack(range).isEmpty());
    }
}
