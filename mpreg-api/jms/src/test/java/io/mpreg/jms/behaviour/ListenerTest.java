package io.mpreg.jms.behaviour;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.jms.IllegalStateRuntimeException;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ListenerTest extends ProviderCase {

    private final BlockingQueue<Object> heard = new LinkedBlockingQueue<>();

    @ParameterizedTest
    @EnumSource(Way.class)
    void theListenersOfASessionTakeTurns(Way way) throws Exception {
        send(ORDERS, numbers(100));
        send(INVOICES, numbers(100));
        JMSContext context = context(way, JMSContext.DUPS_OK_ACKNOWLEDGE);
        context.setAutoStart(false);
        AtomicInteger inside = new AtomicInteger();
        List<String> orders = new CopyOnWriteArrayList<>();
        for (Queue queue : List.of(ORDERS, INVOICES)) {
            context.createConsumer(queue)
                    .setMessageListener(
                            message -> {
                                inside.incrementAndGet();
                                if (queue.equals(ORDERS)) {
                                    orders.add(shown(message));
                                }
                                context.createProducer().send(NEWS, "takes a moment");
                                heard.add(inside.getAndDecrement());
                            });
        }

        context.start();

        assertThat(take(heard, 200)).containsOnly(1);
        assertThat(orders).containsExactly(numbers(100));
        context.close();
        assertThat(stats("orders").acknowledged()).isEqualTo(100);
    }

    @ParameterizedTest
    @EnumSource(Way.class)
    void aMessageWhoseListenerThrowsComesAgainBeforeTheOthers(Way way) throws Exception {
        send(ORDERS, "a", "b", "c");

        context(way)
                .createConsumer(ORDERS)
                .setMessageListener(
                        message -> {
                            heard.add(shown(message));
                            if (shown(message).equals("b")) {
                                throw new IllegalStateException("expected by the test");
                            }
                        });

        assertThat(take(heard, 4)).containsExactly("a", "b", "b*", "c");
    }

    @ParameterizedTest
    @EnumSource(Way.class)
    void aRollbackInAListenerKeepsTheOrder(Way way) throws Exception {
        send(ORDERS, numbers(60));
        JMSContext context = context(way, JMSContext.SESSION_TRANSACTED);
        List<String> open = new ArrayList<>();

        context.createConsumer(ORDERS)
                .setMessageListener(
                        message -> {
                            String text = shown(message);
                            open.add(text.replace("*", ""));
                            if (open.size() == 3) {
                                if (text.endsWith("*")) {
                                    context.commit();
                                    heard.addAll(open);
                                } else {
                                    context.rollback();
                                }
                                open.clear();
                            }
                        });

        assertThat(take(heard, 60)).containsExactly((Object[]) numbers(60));
    }

    @ParameterizedTest
    @EnumSource(Way.class)
    void closeWaitsForTheListenerAndLeavesTheUnseenMessagesUnmarked(Way way) throws Exception {
        send(ORDERS, "a", "b", "c");
        JMSContext context = context(way);
        Semaphore gate = new Semaphore(0);
        context.createConsumer(ORDERS)
                .setMessageListener(
                        message -> {
                            heard.add(shown(message));
                            gate.acquireUninterruptibly();
                            context.createProducer().send(INVOICES, "still open");
                        });
        take(heard, 1);

        Future<?> closing = blocked(Executors.callable(context::close));
        await(() -> stats("orders").inFlight() == 1);
        assertThat(closing).isNotDone();
        gate.release();
        closing.get();

        assertThat(drain(INVOICES)).containsExactly("still open");
        assertThat(drain(ORDERS)).containsExactly("b", "c");
    }

    @Test
    void aListenerMayCloseItsConsumerButNeitherStopNorCloseItsContext() throws Exception {
        send(ORDERS, "a", "b");
        JMSContext context = context(Way.DIRECT);
        JMSConsumer consumer = context.createConsumer(ORDERS);

        consumer.setMessageListener(
                message -> {
                    heard.add(failureOf(context::stop));
                    heard.add(failureOf(context::close));
                    heard.add(failureOf(consumer::close));
                });

        assertThat(take(heard, 3))
                .containsExactly(
                        IllegalStateRuntimeException.class,
                        IllegalStateRuntimeException.class,
                        "nothing");
        context.close();
        assertThat(drain(ORDERS)).containsExactly("b");
    }

    @ParameterizedTest
    @EnumSource(Way.class)
    void aStoppedConnectionLeavesMessagesToOthersAndGoesOnAfterAStart(Way way) throws Exception {
        JMSContext context = context(way);
        context.createConsumer(ORDERS).setMessageListener(message -> heard.add(shown(message)));
        send(ORDERS, "before");
        take(heard, 1);

        context.stop();
        send(ORDERS, "meanwhile");
        assertThat(context(Way.DIRECT).createConsumer(ORDERS).receiveBody(String.class, LONG))
                .isEqualTo("meanwhile");
        context.start();
        context.createProducer().send(ORDERS, "after");

        assertThat(take(heard, 1)).containsExactly("after");
    }

    @ParameterizedTest
    @EnumSource(Way.class)
    void aRemovedListenerGivesWayToReceive(Way way) throws Exception {
        JMSConsumer consumer = context(way).createConsumer(ORDERS);
        consumer.setMessageListener(message -> heard.add(shown(message)));
        send(ORDERS, "a");
        take(heard, 1);
        assertThatThrownBy(consumer::receiveNoWait)
                .isInstanceOf(IllegalStateRuntimeException.class);

        consumer.setMessageListener(null);
        send(ORDERS, "b");

        assertThat(next(consumer)).isEqualTo("b");
    }

    @ParameterizedTest
    @EnumSource(Way.class)
    void aBlockedReceiveReturnsNullOnCloseAndFailsOnAnInterrupt(Way way) throws Exception {
        JMSContext context = context(way);
        JMSConsumer consumer = context.createConsumer(ORDERS);
        blocked(() -> heard.add(failureOf(consumer::receive))).cancel(true);
        assertThat(take(heard, 1)).containsExactly(JMSRuntimeException.class);
        send(ORDERS, "a");
        assertThat(next(consumer)).isEqualTo("a");
        Future<Message> receiving = blocked(consumer::receive);

        context.close();

        assertThat(receiving.get()).isNull();
    }

    @Test
    void withAPrefetchOfOneABusyListenerHoldsNothingBack() throws Exception {
        send(ORDERS, "a", "b");
        Semaphore gate = new Semaphore(0);
        closing(Way.DIRECT.to(node).prefetch(1).createContext())
                .createConsumer(ORDERS)
                .setMessageListener(
                        message -> {
                            heard.add(shown(message));
                            gate.acquireUninterruptibly();
                        });
        take(heard, 1);

        List<String> rest = drain(ORDERS);
        gate.release(2);

        assertThat(rest).containsExactly("b");
    }
}
