package io.mpreg.engine.queue.cluster;

import static io.mpreg.api.stream.StreamPosition.FIRST;
import static io.mpreg.api.stream.StreamPosition.offset;
import static io.mpreg.engine.queue.cluster.OwnerSteps.fails;
import static io.mpreg.engine.queue.cluster.OwnerSteps.numbers;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Payload;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.api.stream.StreamInfo;
import io.mpreg.api.stream.StreamMessage;
import io.mpreg.api.stream.StreamPage;
import io.mpreg.api.stream.StreamStart;
import io.mpreg.engine.queue.spi.client.NodeQueueClient;
import io.mpreg.engine.queue.spi.client.PageSink;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BlockCodec;
import io.mpreg.wire.queue.StreamForms;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A stream of node a, used from the other nodes. */
class ForwardedStreamTest {

    private static final ConsumerSpec AUDIT = ConsumerSpec.of("s").group("audit").autoAck(true);

    private final OwnerSteps lab = new OwnerSteps(1);
    private final QueueClient b = lab.at("b");
    private final List<Delivery<Integer>> got = new ArrayList<>();

    @AfterEach
    void stop() {
        lab.close();
    }

    private void create(int replicas) {
        lab.at("a")
                .create(
                        QueueSpec.builder("s")
                                .retainTime(Duration.ofDays(1))
                                .replicas(replicas)
                                .build());
    }

    private List<Integer> offsets() {
        return got.stream().map(one -> (int) one.offset().orElseThrow()).toList();
    }

    private StreamInfo info() {
        return b.info("s").orElseThrow().stream().orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void everyOperationActsAtTheOwner(int replicas) {
        create(replicas);
        assertThat(lab.send("b", "s", 0, 600))
                .extracting(receipt -> (int) receipt.offset().orElseThrow())
                .isEqualTo(numbers(0, 600));

        Consumer consumer =
                lab.at("c").<Integer>consume(AUDIT.from(offset(9_999)), Integer.class, got::add);
        assertThat(consumer.start()).contains(new StreamStart(600, true));
        lab.send("b", "s", 600, 601);
        lab.pass(100);
        assertThat(b.seek("s", "audit", offset(599))).isEqualTo(new StreamStart(599, false));
        lab.pass(100);
        assertThat(offsets()).containsExactly(600, 599, 600);
        assertThat(got.get(0).epoch()).isPositive().isNotEqualTo(got.get(1).epoch());

        assertThat(b.read("s", offset(7), 2).messages())
                .extracting(StreamMessage::offset)
                .containsExactly(7L, 8L);
        assertThat(info().groups()).contains(new StreamInfo.Group("audit", 601, 0, 0));
        fails(ErrorCode.CONFLICT, () -> b.deleteGroup("s", "audit"));
        consumer.close();
        assertThat(b.deleteGroup("s", "audit")).isTrue();
        assertThat(b.deleteGroup("s", "audit")).isFalse();
    }

    @Test
    void aPageIsBoundedInBytes() {
        create(1);
        numbers(0, 5).forEach(n -> b.send("s", new Payload("x/y", new byte[400_000])));
        StreamPage page = b.read("s", FIRST, 100);
        assertThat(page.messages()).hasSizeBetween(1, 3).hasSize((int) page.next());
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void aPageInBlocksIsTheSameAtEveryNode(String node) {
        create(1);
        for (int i = 0; i < 400; i++) {
            QueueMessage message =
                    QueueMessage.of(new Payload("x/y", new byte[i < 100 ? 9 : 9_000]));
            var unused =
                    lab.at("a")
                            .sendAsync("s", i % 5 == 0 ? message.topic("t").priority(i) : message);
        }
        lab.pass(1_000);
        for (StreamForms.Read read :
                List.of(
                        new StreamForms.Read("s", offset(-1), 5_000, Optional.empty()),
                        new StreamForms.Read("s", offset(150), 100, Optional.empty()),
                        new StreamForms.Read("s", offset(336), 100, Optional.empty()),
                        new StreamForms.Read("s", offset(400), 1, Optional.empty()),
                        new StreamForms.Read("s", FIRST, 70, Optional.of("t")))) {
            StreamPage whole =
                    read.pattern()
                            .map(pattern -> b.read("s", read.from(), read.limit(), pattern))
                            .orElseGet(() -> b.read("s", read.from(), read.limit()));
            assertThat(inBlocks(node, read)).as("%s", read).isEqualTo(whole);
        }
    }

    private StreamPage inBlocks(String node, StreamForms.Read read) {
        List<byte[]> frames = new ArrayList<>();
        frames.add(
                ((NodeQueueClient) lab.at(node))
                        .readInBlocks(read, new PageSink("r", frames::add)));
        List<StreamMessage> messages = new ArrayList<>();
        Optional<StreamPage> page = Optional.empty();
        for (byte[] frame : frames) {
            BinaryReader in = BinaryReader.record(frame);
            assertThat(in.text()).isEqualTo("r");
            page = BlockCodec.page(in, messages);
        }
        return page.orElseThrow();
    }

    @Test
    void aDeliveryTellsWhatItsGroupHasMissed() {
        create(1);
        b.seek("s", "audit", FIRST);
        lab.send("b", "s", 0, 5);
        b.configure(QueueSpec.builder("s").retainTime(Duration.ofSeconds(5)).build());
        lab.pass(20_000);
        b.<Integer>consume(AUDIT, Integer.class, got::add);
        lab.send("b", "s", 5, 7);
        lab.pass(100);
        assertThat(offsets()).containsExactly(5, 6);
        assertThat(got).extracting(Delivery::missed).containsExactly(5L, 0L);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aConsumerThatFollowsItsStreamKeepsItsPosition(int replicas) {
        create(replicas);
        lab.send("b", "s", 0, 3);
        String owner = lab.owner("b", "s");
        String other = owner.equals("b") ? "c" : "b";
        Consumer consumer =
                lab.at(other).<Integer>consume(AUDIT.from(FIRST), Integer.class, got::add);
        lab.pass(1_000);

        lab.lose(owner);
        lab.rejoin(owner);
        lab.send(other, "s", 3, 5);
        lab.pass(3_000);

        assertThat(offsets()).isEqualTo(numbers(0, 5));
        assertThat(got).extracting(Delivery::epoch).containsOnly(got.get(0).epoch());
        assertThat(consumer.start()).contains(new StreamStart(0, false));
    }

    @Test
    void aSendWhoseAnswerWasLostIsAppendedOnceAlsoAfterARestart() {
        create(1);
        lab.network().cutOneWay("a", "b");
        numbers(0, 20).stream()
                .map(n -> b.sendAsync("s", QueueMessage.of(n).park(true)))
                .toList()
                .forEach(sent -> assertThat(lab.await(sent)).matches(SendReceipt::parked));
        lab.send("c", "s", 20, 320);
        lab.lose("a");
        lab.rejoin("a");
        lab.heal();

        assertThat(lab.disk("b").size()).isZero();
        assertThat(info().nextOffset()).isEqualTo(320);
    }

    @Test
    void aConsumerThatStartedWithoutAnOwnerEndsIfItsPositionIsRefused() {
        lab.create("a", "s");
        lab.lose("a");
        Consumer consumer = b.<Integer>consume(AUDIT.from(FIRST), Integer.class, got::add);
        assertThat(consumer.start()).isEmpty();
        lab.rejoin("a");
        lab.pass(1_000);
        assertThat(
                        fails(
                                        ErrorCode.BAD_REQUEST,
                                        () -> consumer.ended().toCompletableFuture().getNow(null))
                                .details())
                .containsEntry("field", "from");
    }
}
