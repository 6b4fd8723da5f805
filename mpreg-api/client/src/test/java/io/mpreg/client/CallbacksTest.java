package io.mpreg.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Attachment;
import io.mpreg.api.Correlation;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.DeliveryListener;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.RedriveSpec;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.client.connection.ClientSettings;
import io.mpreg.client.connection.Connection;
import io.mpreg.client.connection.PushHandler;
import io.mpreg.client.connection.RegistrationIds;
import io.mpreg.client.link.Connector;
import io.mpreg.client.link.Link;
import io.mpreg.client.queue.RemoteQueues;
import io.mpreg.client.rpc.RemoteProviders;
import io.mpreg.client.rpc.RemoteRpc;
import io.mpreg.client.topic.RemoteTopics;
import io.mpreg.wire.Fields;
import io.mpreg.wire.bin.Feature;
import io.mpreg.wire.json.Json;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Some continuations lost their correlation id, an Error in a callback left its delivery or
 * invocation open, and dropped messages used up a subscription's credit.
 */
class CallbacksTest {

    private static final String MESSAGE_ID = "01ARZ3NDEKTSV4RRFFQ69G5FAV";
    private static final String TIME = "2026-01-01T00:00:00Z";

    private final List<Fields> requests = new ArrayList<>();
    private final List<String> correlations = new ArrayList<>();
    private final Deque<Runnable> tasks = new ArrayDeque<>();
    private final Connection connection =
            new Connection(new AgreeingNode(), ClientSettings.of("test"), new QueuedThreads());
    private final RemoteQueues queues =
            new RemoteQueues(connection, Codecs.plain(), new RegistrationIds());
    private final RemoteProviders providers = new RemoteProviders(connection, Codecs.plain());
    private final RemoteRpc rpc = new RemoteRpc(connection, Codecs.plain(), providers);
    private boolean overloaded;

    @BeforeEach
    void connect() {
        connection.start(PushHandler.NONE);
    }

    @Test
    void continuationsRunUnderTheCallersCorrelationId() {
        Correlation.run(
                "order",
                () -> {
                    observe(queues.sendViaAsync("a", QueueMessage.of(1), SendStrategy.FANOUT_ALL));
                    observe(queues.redriveAsync("q", RedriveSpec.all()));
                    observe(rpc.submitAsync(RpcRequest.of(Command.of("c", "f"))));
                });
        assertThat(correlations).as("continuations on the reader thread").isEmpty();
        runTasks();
        assertThat(correlations).containsExactly("order", "order", "order");
    }

    @Test
    void batchedAcknowledgementsKeepTheirOwnCorrelationIds() {
        consume(
                delivery -> {
                    observe(delivery.extend(Duration.ofSeconds(1)));
                    observe(delivery.ack());
                },
                "a",
                "b");
        assertThat(sent("queue.ack")).hasSize(1);
        assertThat(correlations).containsExactly("a", "b", "a", "b");
    }

    @Test
    void anErrorInAListenerRejectsTheDeliveryAndTheConsumerGoesOn() {
        consume(
                delivery -> {
                    throw new AssertionError("on purpose");
                },
                "a",
                "b");
        assertThat(sent("queue.nack"))
                .extracting(nack -> nack.text("delivery"))
                .containsExactly("a", "b");
    }

    @Test
    void aDeliveryWithoutAThreadIsReleased() {
        overloaded = true;
        consume(delivery -> observe(delivery.ack()), "a");
        assertThat(sent("queue.nack"))
                .extracting(nack -> nack.text("action"))
                .containsExactly("RELEASE");
    }

    @Test
    void aCancellationWithoutAThreadStillReachesTheFunction() {
        CompletableFuture<Object> result = new CompletableFuture<>();
        rpc.register(
                FunctionSpec.named("f"),
                call -> {
                    call.onCancel(() -> result.cancel(false));
                    return result;
                });
        Fields invocation = Fields.of(Map.of("invocation", "1", "function", "f"));
        providers.invoke(invocation);
        runTasks();

        overloaded = true;
        providers.cancelled(invocation);

        assertThat(result).isCancelled();
    }

    @Test
    void anErrorInAFunctionFailsTheInvocation() {
        rpc.register(
                FunctionSpec.named("f"),
                call -> {
                    throw new AssertionError("on purpose");
                });
        providers.invoke(new Fields(Map.of("function", "f", "invocation", "i")));
        runTasks();
        assertThat(sent("rpc.return"))
                .extracting(reply -> reply.object("error").text("message"))
                .containsExactly("on purpose");
    }

    @Test
    void droppedMessagesGiveTheirCreditBack() {
        RemoteTopics topics =
                new RemoteTopics(connection, Codecs.plain(), new RegistrationIds(), 1);
        List<Object> received = new ArrayList<>();
        String id = topics.subscribe(SubscriptionSpec.of("a"), Object.class, received::add).id();
        overloaded = true;
        topics.message(
                new Fields(
                        Map.of(
                                "subscription",
                                id,
                                "topic",
                                "a",
                                "messageId",
                                MESSAGE_ID,
                                "timestamp",
                                TIME)));
        assertThat(received).isEmpty();
        assertThat(sent("credit")).hasSize(1);
    }

    /* Each id serves as both the delivery id and the correlation id of one delivery. */
    private void consume(DeliveryListener<Object> listener, String... ids) {
        String consumer = queues.consume(ConsumerSpec.of("q"), Object.class, listener).id();
        for (String id : ids) {
            Map<String, Object> push =
                    Map.of(
                            "consumer",
                            consumer,
                            "queue",
                            "q",
                            "delivery",
                            id,
                            "messageId",
                            MESSAGE_ID,
                            "timestamp",
                            TIME,
                            "headers",
                            Map.of("correlationId", id));
            queues.consumers().delivery(new Fields(push));
        }
        runTasks();
    }

    private void observe(CompletionStage<?> stage) {
        stage.thenRun(() -> correlations.add(Correlation.current().orElse("none")));
    }

    private List<Fields> sent(String op) {
        return requests.stream().filter(request -> request.text("op").equals(op)).toList();
    }

    private void runTasks() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    /** Records every request and confirms it at once. */
    private final class AgreeingNode implements Connector {
        @Override
        public CompletionStage<Link> open(Link.Inbound inbound) {
            return CompletableFuture.completedFuture(
                    new Link() {
                        @Override
                        public void send(byte[] frame) {
                            Fields request = Fields.of(Json.parse(frame));
                            requests.add(request);
                            inbound.frame(reply(request.text("id")));
                        }

                        @Override
                        public void close() {}
                    });
        }

        private static byte[] reply(String id) {
            return Json.write(
                    Map.of(
                            "op",
                            "ok",
                            "id",
                            id,
                            "features",
                            List.of(Feature.ACKS),
                            "messageId",
                            MESSAGE_ID,
                            "requestId",
                            "r",
                            "provider",
                            "p"));
        }

        @Override
        public Attachment attachment() {
            return Attachment.REMOTE;
        }

        @Override
        public String target() {
            return "test";
        }
    }

    /** Queues callbacks for the test's thread. Timers never fire. */
    private final class QueuedThreads implements ClientThreads {
        @Override
        public Executor callbacks() {
            return task -> {
                if (overloaded) {
                    throw new RejectedExecutionException();
                }
                tasks.add(task);
            };
        }

        @Override
        public Runnable after(Duration delay, Runnable action) {
            return () -> {};
        }

        @Override
        public long millis() {
            return 0;
        }

        @Override
        public void close() {}
    }
}
