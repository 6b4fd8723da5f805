package io.mpreg.client;

import static io.mpreg.api.stream.StreamPosition.FIRST;
import static io.mpreg.api.stream.StreamPosition.NEXT;
import static io.mpreg.api.stream.StreamPosition.offset;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.mpreg.api.Attachment;
import io.mpreg.api.ErrorCode;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.stream.StreamInfo;
import io.mpreg.api.stream.StreamMessage;
import io.mpreg.api.stream.StreamPage;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.api.stream.StreamStart;
import io.mpreg.client.connection.ClientSettings;
import io.mpreg.client.link.Connector;
import io.mpreg.client.link.Link;
import io.mpreg.config.NodeConfiguration;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.queue.cluster.OwnerSteps;
import io.mpreg.engine.session.PayloadCodec;
import io.mpreg.engine.session.spi.Dialect;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.ThreadTimers;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A stream is the same in the node's JVM, and over both forms of the protocol. */
@Tag("slow")
class StreamClientTest {

    private static final long TIMEOUT_S = 30;
    private static final int MAX_PAYLOAD = 63 << 10;
    private static final ConsumerSpec AUDIT = ConsumerSpec.of("s").group("audit");

    enum Way {
        DIRECT,
        JSON,
        BINARY
    }

    private final ExecutorService workers = Executors.newCachedThreadPool();
    private final ThreadTimers timers = new ThreadTimers(Thread::new);
    private final BlockingQueue<Delivery<Payload>> got = new LinkedBlockingQueue<>();
    private final List<RemoteMpregClient> clients = new ArrayList<>();
    private volatile Link link;
    private LocalNode node;

    @BeforeEach
    void start(@TempDir Path folder) {
        Map<String, String> keys =
                Map.of(
                        "mpreg.node.data-dir",
                        folder.toString(),
                        "mpreg.transport.max-frame",
                        "64KiB");
        node =
                LocalNode.start(
                        NodeConfiguration.read(key -> Optional.ofNullable(keys.get(key))).node(),
                        new Platform(Clock.system(), timers, workers, Thread::new));
    }

    @AfterEach
    void stop() {
        clients.forEach(RemoteMpregClient::close);
        node.close();
        timers.close();
        workers.shutdownNow();
    }

    private QueueClient queues(Way way) {
        if (way == Way.DIRECT) {
            return node.client("test", new PayloadCodec()).queues();
        }
        Wire wire = new Wire(node, way == Way.JSON ? Dialect.JSON : Dialect.BINARY);
        Connector remembering =
                new Connector() {
                    @Override
                    public CompletionStage<Link> open(Link.Inbound inbound) {
                        return wire.open(inbound).thenApply(opened -> link = opened);
                    }

                    @Override
                    public Attachment attachment() {
                        return wire.attachment();
                    }

                    @Override
                    public String target() {
                        return wire.target();
                    }
                };
        RemoteMpregClient client =
                new ProtocolClient(
                                remembering,
                                ClientSettings.of("test"),
                                ClientThreads.own(),
                                new ApplicationCodec.Unbound(new PayloadCodec()))
                        .start();
        clients.add(client);
        return client.queues();
    }

    /** Creates the stream, whose messages have their offsets as payloads. */
    private QueueClient stream(Way way, int messages) {
        QueueClient queues = queues(way);
        queues.create(QueueSpec.builder("s").retainTime(Duration.ofDays(7)).build());
        for (int i = 0; i < messages; i++) {
            QueueMessage message = QueueMessage.of(number(i)).topic(i % 2 == 0 ? "even" : "odd");
            assertThat(
                            queues.send("s", i % 2 == 0 ? message : message.orderingKey("k" + i))
                                    .offset())
                    .hasValue(i);
        }
        return queues;
    }

    private static Payload number(long value) {
        return Payload.json(Long.toString(value));
    }

    private Delivery<Payload> acknowledge(long offset) throws Exception {
        Delivery<Payload> delivery = got.poll(TIMEOUT_S, TimeUnit.SECONDS);
        assertThat(delivery.offset()).hasValue(offset);
        assertThat(delivery.payload()).isEqualTo(number(offset));
        assertThat(delivery.ack().toCompletableFuture().get(TIMEOUT_S, TimeUnit.SECONDS)).isTrue();
        return delivery;
    }

    private static MpregException fails(ErrorCode code, ThrowingCallable call) {
        return OwnerSteps.fails(code, call);
    }

    @ParameterizedTest
    @EnumSource
    void aGroupBeginsWhereItAsksAndRepeatsInANewEpochAfterASeek(Way way) throws Exception {
        QueueClient queues = stream(way, 3);
        Consumer consumer = queues.<Payload>consume(AUDIT.from(offset(1)), Payload.class, got::add);
        assertThat(consumer.start()).contains(new StreamStart(1, false));
        long epoch = acknowledge(1).epoch();
        assertThat(epoch).isPositive().isEqualTo(acknowledge(2).epoch());

        assertThat(queues.seek("s", "audit", offset(-5))).isEqualTo(new StreamStart(0, true));
        assertThat(acknowledge(0).epoch()).isPositive().isNotEqualTo(epoch);
        assertThat(acknowledge(1).missed()).isZero();

        StreamInfo info = queues.info("s").orElseThrow().stream().orElseThrow();
        assertThat(List.of(info.firstOffset(), info.nextOffset())).containsExactly(0L, 3L);
        assertThat(info.groups()).contains(new StreamInfo.Group("audit", 2, 1, 0));
        fails(ErrorCode.CONFLICT, () -> queues.deleteGroup("s", "audit"));
        assertThat(queues.deleteGroup("s", "nobody")).isFalse();

        queues.seek("s", "idle", FIRST);
        assertThat(queues.deleteGroup("s", "idle")).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void aReplayHasEveryFieldOfMessagesOfAnySize(Way way) throws Exception {
        QueueClient queues = stream(way, 0);
        List<QueueMessage> sent = new ArrayList<>();
        for (int i = 0; i < 2_500; i++) {
            int size = i == 2_000 ? MAX_PAYLOAD : i % 500 == 400 ? (16 << 10) - 1 : i % 3;
            QueueMessage message = QueueMessage.of(new Payload("x/" + i / 700, new byte[size]));
            message = i % 7 < 3 ? message.header("größe", "ü" + i / 50) : message;
            message = i % 11 < 2 ? message.topic("t." + i / 100) : message;
            sent.add(i % 2 == 0 ? message.orderingKey("schlüssel" + i) : message);
        }
        QueueClient sender = queues(Way.BINARY);
        sent.forEach(message -> sender.send("s", message));

        List<CompletionStage<Boolean>> acks = new CopyOnWriteArrayList<>();
        queues.<Payload>consume(
                AUDIT.from(FIRST).prefetch(1_500),
                Payload.class,
                delivery -> {
                    acks.add(delivery.ack());
                    got.add(delivery);
                });
        Set<String> ids = new HashSet<>();
        for (int i = 0; i < sent.size(); i++) {
            Delivery<Payload> delivery = got.poll(TIMEOUT_S, TimeUnit.SECONDS);
            QueueMessage message = sent.get(i);
            assertThat(delivery.offset()).hasValue(i);
            assertThat(delivery.payload()).isEqualTo(message.payload());
            assertThat(delivery.headers()).isEqualTo(message.headers());
            assertThat(delivery.topic()).isEqualTo(message.topic());
            assertThat(delivery.orderingKey()).isEqualTo(message.orderingKey());
            assertThat(ids.add(delivery.id())).isTrue();
            assertThat(acks.get(i).toCompletableFuture().get(TIMEOUT_S, TimeUnit.SECONDS)).isTrue();
        }
        assertThat(leased() > 0).isEqualTo(way == Way.BINARY);
        QueueClient direct = queues(Way.DIRECT);
        assertThat(sender.read("s", offset(3), 5_000))
                .isEqualTo(direct.read("s", offset(3), 5_000));
        assertThat(sender.read("s", FIRST, 99, "t.*"))
                .isEqualTo(direct.read("s", FIRST, 99, "t.*"));
    }

    @Test
    void aListenerThatFailsOrWaitsWithinABlockAffectsOnlyItsOwnMessage() throws Exception {
        QueueClient queues = stream(Way.BINARY, 20);
        queues.configure(
                QueueSpec.builder("s")
                        .backoff(Duration.ZERO)
                        .ackTimeout(Duration.ofSeconds(2))
                        .build());
        Map<Long, Integer> settled = new ConcurrentHashMap<>();
        queues.<Payload>consume(
                AUDIT.from(FIRST),
                Payload.class,
                delivery -> {
                    long offset = delivery.offset().orElseThrow();
                    if (delivery.attempt() == 1 && offset == 3) {
                        throw new IllegalStateException("rejected");
                    } else if (delivery.attempt() == 1 && offset == 5) {
                        throw new OutOfMemoryError("neither rejected nor acknowledged");
                    }
                    if (delivery.ack().toCompletableFuture().join()) {
                        settled.put(offset, delivery.attempt());
                    }
                });
        await().until(() -> settled.size() == 20);
        assertThat(settled).containsEntry(3L, 2).containsEntry(5L, 2).containsEntry(6L, 1);
        assertThat(leased()).isEqualTo(20);
    }

    @Test
    void aListenerMayAcknowledgeABlockInAnyOrder() throws Exception {
        QueueClient queues = stream(Way.BINARY, 200);
        List<Delivery<Payload>> held = new ArrayList<>();
        CompletableFuture<List<CompletionStage<Boolean>>> acks = new CompletableFuture<>();
        queues.<Payload>consume(
                AUDIT.from(FIRST).prefetch(200),
                Payload.class,
                delivery -> {
                    held.add(delivery);
                    if (held.size() == 200) {
                        Collections.shuffle(held.subList(50, 150), new Random(1));
                        acks.complete(held.stream().map(Delivery::ack).toList());
                    }
                });
        for (CompletionStage<Boolean> ack : acks.get(TIMEOUT_S, TimeUnit.SECONDS)) {
            assertThat(ack.toCompletableFuture().get(TIMEOUT_S, TimeUnit.SECONDS)).isTrue();
        }
        assertThat(leased()).isEqualTo(200);
        assertThat(queues.info("s").orElseThrow().stats().acknowledged()).isEqualTo(200);
    }

    private long leased() {
        return node.queues().gauges().get("s").stream().orElseThrow().leased();
    }

    @ParameterizedTest
    @EnumSource
    void pagesFollowEachOther(Way way) {
        QueueClient queues = stream(way, 5);
        StreamPage first = queues.read("s", StreamPosition.time(Instant.MIN), 2);
        assertThat(first.messages())
                .extracting(StreamMessage::payload)
                .containsExactly(number(0), number(1));
        StreamPage rest = queues.read("s", offset(first.next()), 100, "even");
        assertThat(rest.messages()).extracting(StreamMessage::offset).containsExactly(2L, 4L);
        assertThat(rest.next()).isEqualTo(5);
        assertThat(queues.read("s", NEXT, 1)).isEqualTo(new StreamPage(List.of(), 5, false));
        assertThat(queues.read("s", offset(Long.MAX_VALUE), 1))
                .isEqualTo(new StreamPage(List.of(), 5, true));
        assertThat(queues.read("s", StreamPosition.time(Instant.MAX), 1).next()).isEqualTo(5);
        assertThat(fails(ErrorCode.BAD_REQUEST, () -> queues.read("s", FIRST, 0)).details())
                .containsEntry("field", "limit");
        fails(ErrorCode.NOT_FOUND, () -> queues.read("none", FIRST, 1));
    }

    @ParameterizedTest
    @EnumSource(names = {"JSON", "BINARY"})
    void aPageHasAllFieldsOfItsMessages(Way way) {
        QueueClient queues = stream(way, 1);
        queues.send("s", new Payload("x/y", new byte[0]));
        queues.send(
                "s",
                QueueMessage.of(new Payload("x/z", new byte[] {0, -1}))
                        .topic("größe.a")
                        .priority(7)
                        .headers(new Headers(Map.of("k", "ü", "empty", ""))));
        StreamPage page = queues.read("s", offset(-1), 10);
        assertThat(page.messages()).hasSize(3);
        assertThat(page).isEqualTo(queues(Way.DIRECT).read("s", offset(-1), 10));
    }

    @Test
    void aPageEndsWhereItsReplyIsFull() {
        QueueClient queues = stream(Way.JSON, 0);
        for (int i = 0; i < 48; i++) {
            queues.send("s", new Payload("x/y", new byte[20_000]));
        }
        // Only in base64 do they exceed the longest reply.
        StreamPage page = queues.read("s", FIRST, 48);
        assertThat(page.messages()).hasSizeBetween(1, 47).hasSize((int) page.next());
        assertThat(queues(Way.BINARY).read("s", FIRST, 48).messages()).hasSize(48);
    }

    @ParameterizedTest
    @EnumSource
    void anotherQueueHasNoOffsetsAndRefusesTheOperationsOfStreams(Way way) throws Exception {
        QueueClient queues = queues(way);
        assertThat(queues.send("s", number(0)).offset()).isEmpty();
        assertThat(queues.info("s").orElseThrow().stream()).isEmpty();
        fails(ErrorCode.BAD_REQUEST, () -> queues.read("s", FIRST, 1));
        fails(ErrorCode.BAD_REQUEST, () -> queues.seek("s", "", FIRST));
        fails(ErrorCode.BAD_REQUEST, () -> queues.deleteGroup("s", ""));
        assertThatThrownBy(
                        () -> queues.<Payload>consume(AUDIT.from(FIRST), Payload.class, got::add))
                .hasMessageStartingWith("from: ");

        assertThat(queues.<Payload>consume(AUDIT.from(NEXT), Payload.class, got::add).start())
                .isEmpty();
        Delivery<Payload> delivery = got.poll(TIMEOUT_S, TimeUnit.SECONDS);
        assertThat(delivery.offset()).isEmpty();
        assertThat(delivery.epoch()).isZero();
    }

    @ParameterizedTest
    @EnumSource(names = {"JSON", "BINARY"})
    void aClientThatReconnectsGoesOnWhereItsGroupIs(Way way) throws Exception {
        QueueClient queues = stream(way, 2);
        queues.<Payload>consume(AUDIT.from(FIRST), Payload.class, got::add);
        acknowledge(0);
        long epoch = acknowledge(1).epoch();

        link.close();
        queues(Way.DIRECT).send("s", number(2));

        assertThat(acknowledge(2).epoch()).isEqualTo(epoch);
    }
}
