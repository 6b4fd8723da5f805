package io.mpreg.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Payload;
import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.Subscription;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.client.connection.ClientSettings;
import io.mpreg.config.NodeConfiguration;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.pubsub.spi.SubscriptionView;
import io.mpreg.engine.session.PayloadCodec;
import io.mpreg.engine.session.spi.Dialect;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.ThreadTimers;
import io.mpreg.wire.topic.ListenerStop;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The Java client acknowledges a guaranteed message when its listener has returned. */
@Tag("slow")
class PersistentNameClientTest {

    private static final long TIMEOUT_S = 30;
    private static final SubscriptionSpec NAME =
            SubscriptionSpec.of("t").durable("d").persistent(true);

    private final ExecutorService workers = Executors.newCachedThreadPool();
    private final ThreadTimers timers = new ThreadTimers(Thread::new);
    private final BlockingQueue<String> got = new LinkedBlockingQueue<>();
    private final List<RemoteMpregClient> clients = new ArrayList<>();
    private final CountDownLatch hang = new CountDownLatch(1);
    private LocalNode node;
    private TopicClient publisher;

    @BeforeEach
    void start(@TempDir Path folder) {
        Map<String, String> keys = Map.of("mpreg.node.data-dir", folder.toString());
        node =
                LocalNode.start(
                        NodeConfiguration.read(key -> Optional.ofNullable(keys.get(key))).node(),
                        new Platform(Clock.system(), timers, workers, Thread::new));
        publisher = node.client("publisher", new PayloadCodec()).topics();
    }

    @AfterEach
    void stop() {
        clients.forEach(RemoteMpregClient::close);
        hang.countDown();
        node.close();
        timers.close();
        workers.shutdownNow();
    }

    private RemoteMpregClient connect(Dialect dialect, ClientThreads threads) {
        return connect(dialect, threads, Edition.DEFAULT);
    }

    private RemoteMpregClient connect(Dialect dialect, ClientThreads threads, Edition edition) {
        RemoteMpregClient client =
                new ProtocolClient(
                                new Wire(node, dialect),
                                ClientSettings.of("test"),
                                threads,
                                Codecs.inEdition(
                                        new ApplicationCodec.Unbound(new PayloadCodec()), edition))
                        .start();
        clients.add(client);
        return client;
    }

    private void publish(int from, int to) {
        for (int i = from; i < to; i++) {
            publisher.publish(
                    Publication.on("t")
                            .payload(Payload.json("" + i))
                            .guarantee(Guarantee.AT_LEAST_ONCE));
        }
    }

    private void expect(int from, int to) throws InterruptedException {
        for (int i = from; i < to; i++) {
            assertThat(got.poll(TIMEOUT_S, TimeUnit.SECONDS)).isEqualTo("" + i);
        }
    }

    private Subscription listen(RemoteMpregClient client) {
        return client.topics()
                .<Payload>subscribe(NAME, Payload.class, message -> got.add(message.body().text()));
    }

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void aRejectedMessageComesAgainBeforeThoseThatWereFetchedAhead(Dialect dialect)
            throws Exception {
        RemoteMpregClient client = connect(dialect, ClientThreads.own(), Edition.of("0.5"));
        listen(client).close();
        publish(0, 20);
        AtomicBoolean failed = new AtomicBoolean();
        // Skipped messages must cost no credit.
        client.topics()
                .<Payload>subscribe(
                        NAME.credit(21),
                        Payload.class,
                        message -> {
                            got.add(message.body().text());
                            if (message.body().text().equals("3") && !failed.getAndSet(true)) {
                                throw new IllegalStateException("not yet");
                            }
                        });
        expect(0, 4);
        expect(3, 20);
    }

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void aSharedNameGoesToTheNextClientWhenTheFirstEnds(Dialect dialect) throws Exception {
        Subscription first =
                connect(dialect, ClientThreads.own())
                        .topics()
                        .<Payload>subscribe(
                                NAME.shared(true),
                                Payload.class,
                                message -> got.add(message.body().text()));
        connect(dialect, ClientThreads.own())
                .topics()
                .<Payload>subscribe(
                        NAME.shared(true),
                        Payload.class,
                        message -> got.add("next " + message.body().text()));
        publish(0, 3);
        expect(0, 3);
        awaitKept(0);
        first.unsubscribe();
        publish(3, 4);
        assertThat(got.poll(TIMEOUT_S, TimeUnit.SECONDS)).isEqualTo("next 3");
    }

    /* A name is not listed at the moment at which its subscriber leaves. */
    private void awaitKept(int messages) {
        Awaitility.await()
                .pollInterval(Duration.ofMillis(5))
                .atMost(Duration.ofSeconds(TIMEOUT_S))
                .until(
                        () ->
                                node.exchange()
                                        .subscriptionViews()
                                        .mapToInt(SubscriptionView::pending)
                                        .reduce(Integer::sum)
                                        .equals(OptionalInt.of(messages)));
    }

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void theNextSubscriberBeginsWhereTheListenerHasNotReturned(Dialect dialect) throws Exception {
        RemoteMpregClient dying = connect(dialect, ClientThreads.own());
        dying.topics()
                .<Payload>subscribe(
                        NAME,
                        Payload.class,
                        message -> {
                            String number = message.body().text();
                            got.add(number);
                            if (number.equals("1")) {
                                throw new IllegalStateException("expected by the test");
                            }
                            if (number.equals("3")) {
                                hang.await();
                            }
                        });
        publish(0, 10);
        expect(0, 4);
        dying.close();

        assertThat(listen(connect(dialect, ClientThreads.own())).replayed()).isEqualTo(7);
        expect(3, 10);
        awaitKept(0);
    }

    @Test
    void aReplacementRepeatsNothing() throws Exception {
        TopicClient topics = connect(Dialect.BINARY, ClientThreads.own()).topics();
        topics.<Payload>subscribe(
                NAME.id("s"),
                Payload.class,
                message -> {
                    got.add(message.body().text());
                    hang.await();
                });
        publish(0, 5);
        expect(0, 1);

        topics.<Payload>subscribe(
                NAME.id("s"), Payload.class, message -> got.add(message.body().text()));
        publish(5, 7);
        hang.countDown();

        expect(1, 7);
        awaitKept(0);
    }

    @Test
    void anEarlierClientOnTheBridgeHasReadWhatItWasGiven() {
        String subscribe =
                """
        {"op":"subscribe","id":"1","patterns":["t"],"durable":"d","persistent":true}""";
        node.connect("earlier", frame -> got.add(new String(frame, StandardCharsets.UTF_8)))
                .accept(subscribe.getBytes(StandardCharsets.UTF_8));
        Awaitility.await().until(() -> String.join("", got).contains("replayed"));

        publish(0, 3);

        awaitKept(0);
        assertThat(String.join("", got)).contains("\"payload\":2").doesNotContain("mark");
    }

    @Test
    void aStoppingListenerAcknowledgesNothingMore() throws Exception {
        RemoteMpregClient stopping = connect(Dialect.BINARY, ClientThreads.own());
        stopping.topics()
                .<Payload>subscribe(
                        NAME,
                        Payload.class,
                        message -> {
                            got.add(message.body().text());
                            if (message.body().text().equals("1")) {
                                throw new ListenerStop();
                            }
                        });
        publish(0, 4);
        expect(0, 4);
        stopping.close();

        listen(connect(Dialect.BINARY, ClientThreads.own()));
        expect(1, 4);
    }

    @Test
    void aMessageThatFoundNoThreadComesAgain() throws Exception {
        AtomicBoolean refuses = new AtomicBoolean();
        ClientThreads own = ClientThreads.own();
        listen(
                connect(
                        Dialect.BINARY,
                        new ClientThreads() {
                            @Override
                            public Executor callbacks() {
                                return task -> {
                                    if (refuses.getAndSet(false)) {
                                        throw new RejectedExecutionException(
                                                "expected by the test");
                                    }
                                    own.callbacks().execute(task);
                                };
                            }

                            @Override
                            public Runnable after(Duration delay, Runnable action) {
                                return own.after(delay, action);
                            }

                            @Override
                            public long millis() {
                                return own.millis();
                            }

                            @Override
                            public void close() {
                                own.close();
                            }
                        }));
        refuses.set(true);
        publish(0, 1);
        Awaitility.await().pollInterval(Duration.ofMillis(5)).untilFalse(refuses);
        publish(1, 2);

        awaitKept(0);
        assertThat(got).endsWith("0", "1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSubscriberThatHasLostItsNamePassesNoRejectedMessage(boolean replaced) throws Exception {
        RemoteMpregClient client = connect(Dialect.BINARY, ClientThreads.own(), Edition.of("0.5"));
        listen(client).close();
        publish(0, 5);
        Subscription first =
                client.topics()
                        .<Payload>subscribe(
                                NAME.id("s"),
                                Payload.class,
                                message -> {
                                    got.add(message.body().text());
                                    hang.await();
                                    throw new IllegalStateException("not yet");
                                });
        expect(0, 1);
        if (replaced) {
            client.topics()
                    .subscribe(SubscriptionSpec.of("other").id("s"), Payload.class, message -> {});
        } else {
            listen(connect(Dialect.BINARY, ClientThreads.own()));
            expect(0, 5);
        }
        hang.countDown();
        first.ended()
                .toCompletableFuture()
                .exceptionally(displaced -> null)
                .get(TIMEOUT_S, TimeUnit.SECONDS);
        assertThat(got).isEmpty();
    }
}
