package io.mpreg.engine.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregRefusalException;
import io.mpreg.api.Ulid;
import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.ExceptionText;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.queue.pull.PullConsumer;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.spi.WaitingCall;
import io.mpreg.api.topic.Publication;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The failures of a consumer over a connection. */
class RemoteFailuresTest {

    @TempDir Path data;

    private static MpregClient client(ThreadedNode lab, UnaryOperator<String> rewrite) {
        return client(lab, "0.5", rewrite);
    }

    private static MpregClient client(
            ThreadedNode lab, String edition, UnaryOperator<String> rewrite) {
        return lab.client(
                "shop",
                Codecs.inEdition(new ApplicationCodec.Unbound(Codecs.plain()), Edition.of(edition)),
                inbound -> {
                    var session = lab.node.connect("shop", inbound);
                    return frame ->
                            session.accept(rewrite.apply(new String(frame, UTF_8)).getBytes(UTF_8));
                });
    }

    private static QueueClient newest(ThreadedNode lab, UnaryOperator<String> rewrite) {
        QueueClient queues = client(lab, rewrite).queues();
        queues.create(QueueSpec.builder("q").backoff(Duration.ZERO).build());
        return queues;
    }

    @Test
    void theEditionAndTheExceptionArriveAndTheStackIsStored() {
        Ulid id;
        try (ThreadedNode lab = new ThreadedNode(data)) {
            QueueClient queues = newest(lab, same -> same);
            id = queues.send("q", 1).messageId();
            queues.<Integer>consume(
                    ConsumerSpec.of("q"),
                    Integer.class,
                    any -> {
                        throw new IllegalStateException("no");
                    });
            await().until(() -> queues.deadLetter("q", id).isPresent());
            assertThat(queues.deadLetter("q", id).orElseThrow().attempts()).isEqualTo(20);
        }
        try (ThreadedNode lab = new ThreadedNode(data)) {
            assertThat(lab.client().queues().deadLetterException("q", id).orElseThrow().stack())
                    .contains("IllegalStateException", "RemoteFailuresTest");
        }
    }

    @Test
    void aFunctionByTopicIsTriedAgainAndItsRefusalIsADeadLetter() {
        try (ThreadedNode lab = new ThreadedNode(data)) {
            MpregClient shop = client(lab, same -> same);
            AtomicInteger calls = new AtomicInteger();
            shop.rpc()
                    .register(
                            FunctionSpec.named("bill").topics("orders"),
                            call -> {
                                throw calls.incrementAndGet() == 1
                                        ? new IllegalStateException("no")
                                        : new MpregRefusalException("unknown-customer", "no");
                            });
            Ulid id =
                    shop.topics()
                            .publish(Publication.on("orders").guarantee(Guarantee.AT_LEAST_ONCE))
                            .messageId();
            String queue = "mpreg.durable.function.bill";
            await().until(() -> shop.queues().deadLetter(queue, id).isPresent());

            assertThat(calls).hasValue(2);
            ExceptionText thrown = shop.queues().deadLetterException(queue, id).orElseThrow();
            assertThat(thrown.type()).isEqualTo(MpregRefusalException.class.getName());
            assertThat(thrown.stack()).contains("RemoteFailuresTest");
        }
    }

    @Test
    void aFunctionThatWaitsTellsItsNode() {
        try (ThreadedNode lab = new ThreadedNode(data)) {
            List<String> frames = new CopyOnWriteArrayList<>();
            MpregClient shop =
                    client(
                            lab,
                            frame -> {
                                frames.add(frame);
                                return frame;
                            });
            shop.rpc()
                    .register(
                            FunctionSpec.named("bill").topics("orders"),
                            call -> {
                                ((WaitingCall) call).renew();
                                return 0;
                            });
            shop.topics().publish(Publication.on("orders").guarantee(Guarantee.AT_LEAST_ONCE));

            await().until(() -> frames.toString().contains("rpc.return"));
            assertThat(frames.toString()).contains("rpc.progress", "\"waiting\":true");
        }
    }

    @Test
    void aNodeWithoutLongRetriesRefusesTheFunction() {
        try (ThreadedNode lab = new ThreadedNode(data)) {
            MpregClient shop = client(lab, frame -> frame.replace("\"retries\"", "\"unknown\""));

            assertThatThrownBy(
                            () ->
                                    shop.rpc()
                                            .register(
                                                    FunctionSpec.named("bill").topics("orders"),
                                                    call -> 0))
                    .hasMessageContainingAll("too old", "mpreg.client.long-retries");
        }
    }

    @Test
    void aPullConsumerHasLongRetriesToo() {
        try (ThreadedNode lab = new ThreadedNode(data)) {
            QueueClient queues = newest(lab, same -> same);
            queues.send("q", 1);
            for (int attempt = 1; attempt <= 5; attempt++) {
                try (PullConsumer<Integer> consumer =
                        queues.openPull(ConsumerSpec.of("q"), Integer.class)) {
                    consumer.take(Duration.ofSeconds(20))
                            .orElseThrow()
                            .nack("no")
                            .toCompletableFuture()
                            .join();
                }
            }
            assertThat(queues.deadLetters("q", 1)).isEmpty();
        }
    }

    @Test
    void aNodeWithoutLongRetriesRefusesTheConsumer() {
        try (ThreadedNode lab = new ThreadedNode(data)) {
            QueueClient queues = newest(lab, frame -> frame.replace("\"retries\"", "\"unknown\""));
            assertThatThrownBy(
                            () ->
                                    queues.<Integer>consume(
                                            ConsumerSpec.of("q"), Integer.class, any -> {}))
                    .hasMessageContainingAll("too old", "mpreg.client.long-retries");
        }
    }

    @ParameterizedTest
    @CsvSource({"RELEASE,0", "DEAD_LETTER,1"})
    void theClientKeepsADeliveryThatItsNodeCannotPostpone(String action, int kept) {
        try (ThreadedNode lab = new ThreadedNode(data)) {
            // A node of 0.4.0 refuses the delay of a RELEASE like that of a DEAD_LETTER.
            QueueClient queues =
                    newest(
                            lab,
                            frame ->
                                    frame.contains("later")
                                            ? frame.replace("RELEASE", action)
                                            : frame);
            List<Delivery<Integer>> got = new CopyOnWriteArrayList<>();
            queues.<Integer>consume(ConsumerSpec.of("q"), Integer.class, got::add);
            queues.send("q", 1);
            await().until(() -> got.size() == 1);
            got.get(0).nack(Refusal.postpone(Duration.ofMillis(1), "later"));
            await().until(() -> got.size() == 2);

            assertThat(got.get(1).attempt()).isOne();
            assertThat(
                            got.get(1)
                                    .nack(Refusal.postpone(Duration.ofHours(1), "later"))
                                    .toCompletableFuture()
                                    .join())
                    .isTrue();
            assertThat(lab.node.queues().gauges().get("q").unacknowledged()).isEqualTo(kept);
        }
    }

    /* With the ordinary limit of five minutes, these tries would take half an hour. */
    @Test
    void theLongPausesOfEdition06Arrive() {
        try (ThreadedNode lab =
                new ThreadedNode(
                        data, ConfigKeys.settings(Map.of("mpreg.queue.long-backoff", "1ms")))) {
            QueueClient queues = client(lab, "0.6", same -> same).queues();
            queues.create(
                    QueueSpec.builder("q").backoff(Duration.ofMillis(1)).maxRetries(25).build());
            Ulid id = queues.send("q", 1).messageId();
            queues.<Integer>consume(
                    ConsumerSpec.of("q"), Integer.class, one -> one.nack(Refusal.requeue("no")));

            await().until(() -> queues.deadLetter("q", id).isPresent());
        }
    }
}
