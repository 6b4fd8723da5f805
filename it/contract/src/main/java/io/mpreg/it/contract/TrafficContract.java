package io.mpreg.it.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Payload;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.api.topic.Publication;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.client.RemoteOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Traffic between Java clients, run once for each transport. */
@ExtendWith(ArquillianExtension.class)
public abstract class TrafficContract {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final int MESSAGES = 3_000;

    private static RemoteMpregClient connect(String url) {
        return MpregClients.connect(RemoteOptions.to(url).timeout(LIMIT).patience(LIMIT));
    }

    private static Payload payload(int seed) {
        Random random = new Random(seed);
        byte[] bytes = new byte[random.nextInt(1 << (5 + random.nextInt(11)))];
        random.nextBytes(bytes);
        return new Payload("application/octet-stream", bytes);
    }

    @Test
    void carryDurableMessagesInOrder() throws Exception {
        assertDurableMessagesArrive(Node.webSocket(), "traffic");
    }

    @Test
    void carryTheBlocksOfAStreamInOrder() throws Exception {
        assertStreamIsReplayed(Node.webSocket(), "traffic-stream");
    }

    /** The payloads are small enough for blocks, and fill the largest ones. */
    static void assertStreamIsReplayed(String url, String queue) throws Exception {
        BlockingQueue<Delivery<Payload>> got = new ArrayBlockingQueue<>(MESSAGES);
        List<Payload> payloads =
                IntStream.range(0, MESSAGES)
                        .mapToObj(TrafficContract::payload)
                        .filter(payload -> payload.size() < 16_000)
                        .toList();
        try (RemoteMpregClient client = connect(url)) {
            client.queues().create(QueueSpec.builder(queue).retainBytes(1 << 26).build());
            CompletableFuture.allOf(
                            payloads.stream()
                                    .map(
                                            one ->
                                                    client.queues()
                                                            .sendAsync(queue, QueueMessage.of(one)))
                                    .map(CompletionStage::toCompletableFuture)
                                    .toArray(CompletableFuture<?>[]::new))
                    .get(LIMIT.toSeconds(), TimeUnit.SECONDS);
            client.queues()
                    .<Payload>consume(
                            ConsumerSpec.of(queue).from(StreamPosition.FIRST).prefetch(1_000),
                            Payload.class,
                            delivery -> {
                                delivery.ack();
                                got.add(delivery);
                            });
            for (Payload payload : payloads) {
                assertThat(got.poll(LIMIT.toSeconds(), TimeUnit.SECONDS))
                        .isNotNull()
                        .returns(payload, Delivery::payload)
                        .returns(1, Delivery::attempt);
            }
            client.queues().delete(queue);
        }
    }

    static void assertDurableMessagesArrive(String url, String queue) throws Exception {
        BlockingQueue<Payload> got = new ArrayBlockingQueue<>(MESSAGES);
        try (RemoteMpregClient sender = connect(url);
                RemoteMpregClient receiver = connect(url)) {
            sender.queues().create(QueueSpec.named(queue));
            receiver.queues()
                    .<Payload>consume(
                            ConsumerSpec.of(queue).prefetch(200),
                            Payload.class,
                            delivery -> {
                                got.add(delivery.payload());
                                delivery.ack();
                            });
            List<CompletableFuture<SendReceipt>> receipts = new ArrayList<>();
            for (int i = 0; i < MESSAGES; i++) {
                CompletionStage<SendReceipt> sent =
                        sender.queues().sendAsync(queue, QueueMessage.of(payload(i)));
                receipts.add(sent.toCompletableFuture());
            }
            CompletableFuture.allOf(receipts.toArray(CompletableFuture<?>[]::new))
                    .get(LIMIT.toSeconds(), TimeUnit.SECONDS);
            for (int i = 0; i < MESSAGES; i++) {
                assertThat(got.poll(LIMIT.toSeconds(), TimeUnit.SECONDS))
                        .as("message %d", i)
                        .isEqualTo(payload(i));
            }
            // The last delivery may not be acknowledged yet, and the next transport would get it.
            sender.queues().delete(queue);
        }
    }

    @Test
    void carryUnconfirmedPublicationsInOrder() throws Exception {
        BlockingQueue<Integer> got = new ArrayBlockingQueue<>(MESSAGES + 2);
        Publication tick = Publication.on("traffic.tick");
        try (RemoteMpregClient receiver = connect(Node.webSocket());
                RemoteMpregClient sender = connect(Node.webSocket())) {
            receiver.topics()
                    .subscribe("traffic.*", Integer.class, message -> got.add(message.body()));
            for (int i = 0; i < MESSAGES; i++) {
                sender.topics().publishUnconfirmed(tick.payload(i));
            }
            sender.topics().publish(tick.payload(MESSAGES));
            // The node refuses this one, which does not disturb the next.
            sender.topics().publishUnconfirmed(Publication.on("mpreg.tick"));
            sender.topics().publish(tick.payload(MESSAGES + 1));

            for (int i = 0; i <= MESSAGES + 1; i++) {
                assertThat(got.poll(LIMIT.toSeconds(), TimeUnit.SECONDS)).isEqualTo(i);
            }
            assertThatThrownBy(
                            () ->
                                    sender.topics()
                                            .publishUnconfirmed(
                                                    tick.guarantee(Guarantee.AT_LEAST_ONCE)))
                    .hasMessageContaining("needs a confirmation");
        }
    }

    @Test
    void carryCallsAsWell() {
        try (RemoteMpregClient caller = connect(Node.webSocket());
                RemoteMpregClient provider = connect(Node.webSocket())) {
            provider.rpc().register(FunctionSpec.named("traffic.echo"), call -> call.args().get(0));
            for (int i = 0; i < 100; i++) {
                assertThat(caller.rpc().call("traffic.echo", i).as(Integer.class)).isEqualTo(i);
            }
        }
    }
}
