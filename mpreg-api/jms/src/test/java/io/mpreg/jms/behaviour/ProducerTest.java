package io.mpreg.jms.behaviour;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.queue.QueueSpec;
import jakarta.jms.CompletionListener;
import jakarta.jms.Destination;
import jakarta.jms.IllegalStateRuntimeException;
import jakarta.jms.InvalidDestinationRuntimeException;
import jakarta.jms.InvalidSelectorRuntimeException;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.Message;
import jakarta.jms.ResourceAllocationException;
import jakarta.jms.StreamMessage;
import jakarta.jms.TemporaryQueue;
import java.util.Arrays;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ProducerTest extends ProviderCase {

    private final BlockingQueue<Object> completed = new LinkedBlockingQueue<>();

    private CompletionListener recording(Function<Message, Object> action) {
        return new CompletionListener() {
            @Override
            public void onCompletion(Message message) {
                completed.add(action.apply(message));
            }

            @Override
            public void onException(Message message, Exception failure) {
                completed.add(failure.getClass());
            }
        };
    }

    @ParameterizedTest
    @EnumSource(Way.class)
    void asynchronousSendsArriveAndCompleteInOrderBeforeCloseReturns(Way way) {
        JMSContext context = context(way);
        JMSProducer producer = context.createProducer().setAsync(recording(ProviderCase::shown));
        String[] texts = numbers(200);

        Arrays.stream(texts).forEach(text -> producer.send(ORDERS, text));
        context.createProducer().send(ORDERS, "last");
        context.close();

        assertThat(completed).containsExactly((Object[]) texts);
        assertThat(drain(ORDERS)).hasSize(201).startsWith(texts).endsWith("last");
    }

    @ParameterizedTest
    @EnumSource(Way.class)
    void aRefusedAsynchronousSendReachesItsListenerInItsTurn(Way way) throws Exception {
        node.client("shop").queues().create(QueueSpec.builder("orders").maxDepth(1).build());
        JMSProducer producer =
                context(way).createProducer().setAsync(recording(ProviderCase::shown));

        producer.send(ORDERS, "fits").send(ORDERS, "does not").send(INVOICES, "elsewhere");

        assertThat(take(completed, 3))
                .containsExactly("fits", ResourceAllocationException.class, "elsewhere");
    }

    @Test
    void aCompletionListenerCannotEndTheWorkThatWaitsForIt() {
        JMSContext context = context(Way.DIRECT, JMSContext.SESSION_TRANSACTED);
        for (Runnable action :
                List.<Runnable>of(context::commit, context::rollback, context::close)) {
            context.createProducer()
                    .setAsync(recording(message -> failureOf(action)))
                    .send(ORDERS, "a");
        }

        context.commit();

        assertThat(completed).hasSize(3).containsOnly(IllegalStateRuntimeException.class);
        assertThat(drain(ORDERS)).hasSize(3);
    }

    @ParameterizedTest
    @EnumSource(Way.class)
    void priorityAndDelayApplyInQueuesAndSubscriptions(Way way) {
        JMSContext context = context(way);
        for (Destination to : List.of(ORDERS, NEWS)) {
            JMSConsumer consumer = context.createConsumer(to);
            context.createProducer().setPriority(9).setDeliveryDelay(3_600_000).send(to, "never");
            context.createProducer().setPriority(0).send(to, "low");
            context.createProducer().send(to, "usual");
            context.createProducer().setPriority(5).send(to, "high");
            assertThat(drain(consumer)).containsExactly("high", "usual", "low");

            context.createProducer().setDeliveryDelay(20).send(to, "soon");
            assertThat(next(consumer)).isEqualTo("soon");
        }
    }

    @ParameterizedTest
    @EnumSource(Way.class)
    void aBrowserPagesThroughTheMatchingMessagesThatAreDue(Way way) throws JMSException {
        JMSContext sender = context(Way.DIRECT);
        sender.createProducer().setProperty("n", 999).setDeliveryDelay(LONG).send(ORDERS, "late");
        for (int n = 0; n < 130; n++) {
            sender.createProducer().setProperty("n", n).send(ORDERS, Integer.toString(n));
        }
        JMSContext context = context(way);

        Enumeration<?> all = context.createBrowser(ORDERS, "n < 120 OR n > 900").getEnumeration();

        assertThat(Collections.list(all))
                .map(message -> shown((Message) message))
                .containsExactly(numbers(120));
        assertThatThrownBy(() -> context.createBrowser(ORDERS, "n <"))
                .isInstanceOf(InvalidSelectorRuntimeException.class);
    }

    @ParameterizedTest
    @EnumSource(Way.class)
    void aTemporaryQueueCarriesRepliesAndEndsWithItsConnection(Way way) throws JMSException {
        JMSContext asking = context(way);
        JMSContext answering = context(way);
        TemporaryQueue replies = asking.createTemporaryQueue();
        JMSConsumer consumer = asking.createConsumer(replies);
        asking.createProducer().setJMSReplyTo(replies).send(ORDERS, "question");
        Destination replyTo = answering.createConsumer(ORDERS).receive(LONG).getJMSReplyTo();

        answering.createProducer().send(replyTo, "answer");

        assertThat(next(consumer)).isEqualTo("answer");
        assertThatThrownBy(() -> answering.createConsumer(replyTo))
                .isInstanceOf(InvalidDestinationRuntimeException.class);
        assertThatThrownBy(replies::delete).hasMessageContaining("has a consumer");
        asking.close();
        assertThatThrownBy(() -> answering.createProducer().send(replyTo, "late"))
                .isInstanceOf(InvalidDestinationRuntimeException.class);
    }

    @Test
    void withoutTheCreationOfQueuesAMissingOneIsAnInvalidDestination() {
        JMSContext context = closing(Way.DIRECT.to(node).createQueues(false).createContext());

        assertThatThrownBy(() -> context.createConsumer(ORDERS))
                .isInstanceOf(InvalidDestinationRuntimeException.class);
    }

    @Test
    void aMapOrStreamMayHaveMoreItemsThanHeadersHaveCharacters() throws JMSException {
        JMSContext context = context(Way.REMOTE);
        StreamMessage stream = context.createStreamMessage();
        Map<String, Object> map = new HashMap<>();
        for (int i = 0; i < 140_000; i++) {
            stream.writeObject(i == 1 ? (Object) 'c' : (Object) (long) i);
            map.put("k" + i, i % 2 == 0 ? (Object) (short) i : (Object) i);
        }

        context.createProducer().send(ORDERS, stream).send(ORDERS, map);

        JMSConsumer consumer = context.createConsumer(ORDERS);
        StreamMessage received = (StreamMessage) consumer.receive(LONG);
        assertThat(List.of(received.readObject(), received.readObject())).containsExactly(0L, 'c');
        assertThat(map.equals(consumer.receiveBody(Map.class, LONG))).isTrue();
    }

    @Test
    void largeAsynchronousSendsWaitForASlowListener() throws Exception {
        Semaphore slow = new Semaphore(0);
        JMSProducer producer =
                context(Way.DIRECT, JMSContext.SESSION_TRANSACTED)
                        .createProducer()
                        .setAsync(
                                recording(
                                        message -> {
                                            slow.acquireUninterruptibly();
                                            return true;
                                        }));
        byte[] large = new byte[8 << 20];
        Future<JMSProducer> further;
        try {
            // The listener has the first, and eight wait.
            for (int i = 0; i < 9; i++) {
                producer.send(NEWS, large);
            }
            further = blocked(() -> producer.send(NEWS, "further"));
            assertThat(further).isNotDone();
        } finally {
            slow.release(10);
        }

        further.get();
        assertThat(take(completed, 10)).hasSize(10);
    }
}
