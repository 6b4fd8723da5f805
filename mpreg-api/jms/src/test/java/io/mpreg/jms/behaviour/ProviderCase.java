package io.mpreg.jms.behaviour;

import io.mpreg.api.queue.QueueStats;
import io.mpreg.jms.RunningNode;
import io.mpreg.jms.destination.MpregQueue;
import io.mpreg.jms.destination.MpregTopic;
import io.mpreg.jms.error.JmsErrors;
import jakarta.jms.Destination;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.Topic;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;

/** A test with a node of its own, whose contexts are closed after it. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
abstract class ProviderCase {

    /** A wait that only a failing test uses up. */
    static final long LONG = 20_000;

    static final Queue ORDERS = new MpregQueue("orders");
    static final Queue INVOICES = new MpregQueue("invoices");
    static final Topic NEWS = new MpregTopic("news");

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();

    RunningNode node;

    @BeforeEach
    void startNode() {
        node = closing(newNode());
    }

    RunningNode newNode() {
        return RunningNode.start();
    }

    @AfterEach
    void closeAll() throws Exception {
        while (!opened.isEmpty()) {
            opened.pop().close();
        }
    }

    <T extends AutoCloseable> T closing(T resource) {
        opened.push(resource);
        return resource;
    }

    JMSContext context(Way way) {
        return context(way, JMSContext.AUTO_ACKNOWLEDGE);
    }

    JMSContext context(Way way, int mode) {
        return closing(way.to(node).createContext(mode));
    }

    /** Sends on a connection of its own. */
    void send(Destination to, String... texts) {
        try (JMSContext context = Way.DIRECT.to(node).createContext()) {
            for (String text : texts) {
                context.createProducer().send(to, text);
            }
        }
    }

    /** Takes all that waits, on a connection of its own. */
    List<String> drain(Queue queue) {
        try (JMSContext context = Way.DIRECT.to(node).createContext()) {
            return drain(context.createConsumer(queue));
        }
    }

    static List<String> drain(JMSConsumer consumer) {
        List<String> all = new ArrayList<>();
        for (Message one = consumer.receiveNoWait(); one != null; one = consumer.receiveNoWait()) {
            all.add(shown(one));
        }
        return all;
    }

    static String next(JMSConsumer consumer) {
        return shown(Objects.requireNonNull(consumer.receive(LONG), "no message came"));
    }

    /** Returns the text of a message, with a mark if it is redelivered. */
    static String shown(Message message) {
        return JmsErrors.callUnchecked(
                () -> message.getBody(String.class) + (message.getJMSRedelivered() ? "*" : ""));
    }

    static <T> List<T> take(BlockingQueue<T> from, int count) throws InterruptedException {
        List<T> all = new ArrayList<>();
        while (all.size() < count) {
            all.add(Objects.requireNonNull(from.poll(LONG, TimeUnit.MILLISECONDS), "after " + all));
        }
        return all;
    }

    static String[] numbers(int count) {
        return IntStream.range(0, count).mapToObj(Integer::toString).toArray(String[]::new);
    }

    QueueStats stats(String queue) {
        return node.client("test").queues().info(queue).orElseThrow().stats();
    }

    static void await(Callable<Boolean> condition) {
        org.awaitility.Awaitility.await()
                .pollInterval(Duration.ofMillis(2))
                .atMost(Duration.ofMillis(LONG))
                .until(condition);
    }

    /** Starts a call on another thread, and returns once that thread waits or has ended. */
    static <T> Future<T> blocked(Callable<T> call) {
        java.util.concurrent.FutureTask<T> task = new java.util.concurrent.FutureTask<>(call);
        Thread thread = new Thread(task);
        thread.setDaemon(true);
        thread.start();
        await(() -> thread.getState().compareTo(Thread.State.WAITING) >= 0);
        return task;
    }

    /** Returns what an action throws, for an action within a listener. */
    static Object failureOf(Runnable action) {
        try {
            action.run();
            return "nothing";
        } catch (RuntimeException e) {
            return e.getClass();
        }
    }
}
