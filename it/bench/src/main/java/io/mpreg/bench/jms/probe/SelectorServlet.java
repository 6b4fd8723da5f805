package io.mpreg.bench.jms.probe;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServletRequest;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A consumer that sends one message for each that it receives, so its queue keeps its depth. If the
 * request names a queue to {@code skip}, a new consumer with a selector meanwhile looks for one
 * message behind all others there, and then waits for another that never comes.
 *
 * <p>Answers with the messages of the first consumer, its seconds, and the seconds of the search.
 */
@WebServlet("/selector")
public class SelectorServlet extends ProbeServlet {

    private static final long serialVersionUID = 1L;

    private static final String TEXT = "x".repeat(100);
    private static final long WANTED = -1;
    private static final int PATIENCE_MS = 60_000;
    private static final int WAIT_MS = 100;

    static void send(JMSProducer producer, Queue queue, long number) {
        producer.setProperty(Backlog.NUMBER, number).send(queue, TEXT);
    }

    @Override
    String measure(HttpServletRequest request) throws Exception {
        ConnectionFactory factory = factory();
        Queue queue = destination(Queue.class, request, "queue");
        int depth = number(request, "depth");
        long first = number(request, "first");
        AtomicBoolean over = new AtomicBoolean();
        Future<Double> search = CompletableFuture.completedFuture(0.0);
        long received = 0;
        double seconds;
        try (JMSContext jms = factory.createContext();
                JMSConsumer consumer = jms.createConsumer(queue)) {
            JMSProducer producer = jms.createProducer();
            if (request.getParameter("skip") != null) {
                Queue deep = destination(Queue.class, request, "skip");
                send(producer, deep, WANTED);
                search = begin(() -> search(factory, deep, over));
            }
            long start = System.nanoTime();
            long end = start + nanos(request);
            do {
                send(producer, queue, first + received + depth);
                expect(first + received++, consumer);
            } while (System.nanoTime() - end < 0);
            seconds = (System.nanoTime() - start) / 1e9;
        } finally {
            over.set(true);
        }
        return received + " " + seconds + " " + search.get();
    }

    private static double search(ConnectionFactory factory, Queue queue, AtomicBoolean over)
            throws JMSException {
        long start = System.nanoTime();
        try (JMSContext jms = factory.createContext();
                JMSConsumer consumer = jms.createConsumer(queue, Backlog.NUMBER + " < 0")) {
            expect(WANTED, consumer);
            double seconds = (System.nanoTime() - start) / 1e9;
            while (!over.get()) {
                if (consumer.receive(WAIT_MS) != null) {
                    throw new IllegalStateException("the selector has let a second message pass");
                }
            }
            return seconds;
        }
    }

    private static void expect(long number, JMSConsumer consumer) throws JMSException {
        Message message = consumer.receive(PATIENCE_MS);
        Long found = message == null ? null : message.getLongProperty(Backlog.NUMBER);
        if (found == null || found != number) {
            throw new IllegalStateException("expected message " + number + ", but got " + found);
        }
    }
}
