package io.mpreg.reactive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.WaitingMessage;
import io.mpreg.api.topic.Publication;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Outgoing channels. */
class OutgoingTest extends ChannelCase {

    private final MpregException away = MpregException.of(ErrorCode.UNAVAILABLE, "away");

    /** A send that the test answers. */
    private record Send(QueueMessage message, CompletableFuture<Object> answer) {}

    private Upstream emitter(String... attributes) {
        return new Upstream(channels(int.class).outgoing(ChannelConfig.of(name, attributes)));
    }

    private Channels answeredBy(BlockingQueue<Send> sends) {
        QueueClient queues =
                proxy(
                        QueueClient.class,
                        (self, method, arguments) -> {
                            Send send =
                                    new Send(
                                            (QueueMessage) arguments[1], new CompletableFuture<>());
                            sends.add(send);
                            return send.answer();
                        });
        return stoppedLater(
                rig.channels(
                        int.class,
                        proxy(MpregClient.class, (self, method, arguments) -> queues),
                        Duration.ofHours(1)));
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static void assertRejected(
            CompletableFuture<Void> settled, ErrorCode code, String text) {
        assertThatThrownBy(settled::get)
                .cause()
                .hasMessageContaining(text)
                .isInstanceOfSatisfying(
                        MpregException.class,
                        failure -> assertThat(failure.code()).isEqualTo(code));
    }

    private Object take() {
        var delivery =
                other.queues().take(name, Integer.class, Duration.ofSeconds(20)).orElseThrow();
        delivery.ack();
        return delivery.body();
    }

    @Test
    void acknowledgedMessagesAreInTheQueueInOrder() throws Exception {
        Upstream emitter = emitter("max-inflight-messages=16");
        List<CompletableFuture<Void>> all = new ArrayList<>();
        for (Object number : numbers(0, 500)) {
            all.add(emitter.send(number));
        }

        CompletableFuture.allOf(all.toArray(CompletableFuture[]::new)).get();

        assertThat(
                        other.queues().browse(name, 1000).stream()
                                .<Object>map(any -> Integer.valueOf(any.payload().text())))
                .isEqualTo(numbers(0, 500));
    }

    @Test
    void aPayloadMayBeBytesOrAWholeMessage() throws Exception {
        Upstream emitter = emitter();
        emitter.send(new byte[] {0, -1});
        emitter.send(QueueMessage.of("text").header("region", "eu")).get();

        List<WaitingMessage> waiting = other.queues().browse(name, 10);

        assertThat(waiting.get(0).payload())
                .isEqualTo(new Payload("application/octet-stream", new byte[] {0, -1}));
        assertThat(waiting.get(1).headers().get("region")).contains("eu");
    }

    @Test
    void badMessagesAreRejectedAndTheChannelGoesOn() throws Exception {
        Upstream emitter = emitter("max-inflight-messages=1");
        List<Object> circle = new ArrayList<>();
        circle.add(circle);

        assertRejected(emitter.send(Publication.on("a")), ErrorCode.BAD_REQUEST, "QueueMessage");
        assertRejected(emitter.send(new byte[17 << 20]), ErrorCode.PAYLOAD_TOO_LARGE, "");
        assertRejected(emitter.send(circle), ErrorCode.CONVERSION, "JSON");
        emitter.send(1).get();

        assertThat(take()).isEqualTo(1);
        assertThat(warnings).singleElement().asString().contains(name, "rejected");
    }

    @Test
    void aFullQueueHoldsTheStreamBackAndLosesNothing() throws Exception {
        other.queues().create(QueueSpec.builder(name).maxDepth(5).build());
        Upstream emitter = emitter("max-inflight-messages=40");
        List<CompletableFuture<Void>> all = new ArrayList<>();
        for (Object number : numbers(0, 40)) {
            all.add(emitter.send(number));
        }
        all.get(4).get();

        assertThat(all.get(5)).isNotDone();
        assertThat(emitter.demand.availablePermits()).isLessThanOrEqualTo(5);
        for (Object number : numbers(0, 40)) {
            assertThat(take()).isEqualTo(number);
        }
        CompletableFuture.allOf(all.toArray(CompletableFuture[]::new)).get();
    }

    @Test
    void maxWaitRejectsWithTheCause() throws Exception {
        other.queues().create(QueueSpec.builder(name).maxDepth(1).build());
        Upstream emitter = emitter("max-wait=50ms");
        emitter.send(1).get();

        assertRejected(emitter.send(2), ErrorCode.LIMIT_REACHED, name);
    }

    @ParameterizedTest
    @ValueSource(strings = {"exactly-once", "at-least-once"})
    void repetitionsOfAPublicationDoNotFloodItsReceivers(String guarantee) throws Exception {
        name += guarantee;
        other.queues().create(QueueSpec.builder(name).maxDepth(1).build());
        other.queues().bind(QueueBinding.of(name, name));
        other.queues().create(QueueSpec.named(name + "-roomy"));
        other.queues().bind(QueueBinding.of(name + "-roomy", name));
        List<Integer> heard = new CopyOnWriteArrayList<>();
        other.topics().subscribe(name, Integer.class, message -> heard.add(message.body()));
        Upstream emitter = emitter("topic=" + name, "guarantee=" + guarantee);
        emitter.send(1).get();

        CompletableFuture<Void> second = emitter.send(2);
        await().until(() -> warnings.stream().anyMatch(line -> line.contains("keeps trying")));
        assertThat(take()).isEqualTo(1);
        second.get();

        assertThat(take()).isEqualTo(2);
        emitter.send(3).get();
        await().until(() -> heard.contains(3));
        assertThat(heard).containsExactly(1, 2, 3);
        assertThat(other.queues().browse(name + "-roomy", 10)).hasSize(3);
    }

    @Test
    void aPublicationBringsItsOwnTopic() throws Exception {
        CompletableFuture<String> topic = new CompletableFuture<>();
        other.topics()
                .subscribe(name + ".#", Integer.class, message -> topic.complete(message.topic()));

        emitter("topic=" + name).send(Publication.on(name + ".eu").payload(1)).get();

        assertThat(topic.get()).isEqualTo(name + ".eu");
    }

    @Test
    void refusedMessagesAreRepeatedInOrderUnderTheirIds() throws Exception {
        BlockingQueue<Send> sends = new LinkedBlockingQueue<>(10);
        Upstream emitter =
                new Upstream(
                        answeredBy(sends)
                                .outgoing(ChannelConfig.of(name, "guarantee=exactly-once")));
        CompletableFuture<Void> first = emitter.send(1);
        CompletableFuture<Void> second = emitter.send(2);
        List<Send> refused = List.of(sends.take(), sends.take());

        refused.get(1).answer().completeExceptionally(away);
        refused.get(0).answer().completeExceptionally(away);

        for (Send earlier : refused) {
            Send again = sends.take();
            assertThat(second).isNotDone();
            assertThat(again.message().messageId()).isPresent();
            assertThat(again.message()).isEqualTo(earlier.message());
            again.answer().complete("receipt");
        }
        CompletableFuture.allOf(first, second).get();
    }

    @Test
    void aRefusedMessageThatALaterOneHasPassedIsRejected() throws Exception {
        BlockingQueue<Send> sends = new LinkedBlockingQueue<>(10);
        Upstream emitter = new Upstream(answeredBy(sends).outgoing(ChannelConfig.of(name)));
        CompletableFuture<Void> first = emitter.send(1);
        CompletableFuture<Void> second = emitter.send(2);
        List<Send> both = List.of(sends.take(), sends.take());

        both.get(0).answer().completeExceptionally(away);
        both.get(1).answer().complete("receipt");

        assertRejected(first, ErrorCode.UNAVAILABLE, "a later message");
        second.get();
        assertThat(sends).isEmpty();
    }

    @Test
    void aStopRejectsWhatIsNotConfirmedAndCancelsTheStream() throws Exception {
        BlockingQueue<Send> sends = new LinkedBlockingQueue<>(10);
        Channels channels = answeredBy(sends);
        Upstream emitter = new Upstream(channels.outgoing(ChannelConfig.of(name)));
        CompletableFuture<Void> first = emitter.send(1);
        CompletableFuture<Void> second = emitter.send(2);
        CompletableFuture<Void> third = emitter.send(3);
        sends.take();
        Send confirmed = sends.take();
        // Once the channel sends the next one, it listens for that answer.
        sends.take();
        confirmed.answer().complete("receipt");

        channels.stop(Duration.ZERO);

        assertRejected(first, ErrorCode.UNAVAILABLE, "has ended");
        assertRejected(third, ErrorCode.UNAVAILABLE, "has ended");
        second.get();
        assertThat(emitter.cancelled).isTrue();
        assertRejected(emitter.send(4), ErrorCode.UNAVAILABLE, "has ended");
    }
}
