package io.mpreg.bench.reactive.probe;

import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueStats;
import io.mpreg.bench.reactive.probe.Way.Item;
import jakarta.inject.Inject;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The measurement of one round. It checks that no message is missing, and answers the seconds. */
@WebServlet("/round")
public class RoundServlet extends HttpServlet {

    /** The messages that a sender may be ahead. */
    static final int WINDOW = 1024;

    private static final long serialVersionUID = 1L;
    private static final int PATIENCE_SECONDS = 60;

    @Inject transient MpregClient mpreg;
    @Inject transient ChannelWay channels;

    private transient @Nullable Way plain;

    /** One way, and its load. */
    private record Round(Way way, String name, int messages, String text) {}

    @Override
    protected synchronized void doPost(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        String name = request.getParameter("way");
        Round round =
                new Round(
                        name.equals("api") ? plain() : channels,
                        name,
                        Integer.parseInt(request.getParameter("messages")),
                        "x".repeat(Integer.parseInt(request.getParameter("bytes"))));
        try {
            long nanos =
                    switch (request.getParameter("part")) {
                        case "send" -> send(round);
                        case "consume" -> drain(round, name + ".consume");
                        case "process" -> process(round);
                        default -> produce(round, round.way().heard(), round.way()::publish);
                    };
            response.getWriter().print(nanos / 1e9);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ServletException(e);
        }
    }

    private Way plain() {
        if (plain == null) {
            for (String queue :
                    List.of("api.consume", "api.process", "channel.consume", "channel.process")) {
                mpreg.queues().create(QueueSpec.named(queue));
            }
            plain = new PlainWay(mpreg);
        }
        return plain;
    }

    private long send(Round round) throws InterruptedException {
        Semaphore confirmed = new Semaphore(0);
        long nanos =
                produce(
                        round,
                        confirmed,
                        item -> round.way().send(item).thenRun(confirmed::release));
        empty(round, round.name() + ".send");
        return nanos;
    }

    private long process(Round round) throws InterruptedException {
        long nanos = drain(round, round.name() + ".process");
        empty(round, round.name() + ".processed");
        return nanos;
    }

    /** Fills a paused queue, and returns the time until all its messages are acknowledged. */
    private long drain(Round round, String queue) throws InterruptedException {
        mpreg.queues().pause(queue);
        Semaphore confirmed = new Semaphore(0);
        produce(
                round,
                confirmed,
                item ->
                        mpreg.queues()
                                .sendAsync(queue, QueueMessage.of(item))
                                .thenRun(confirmed::release));
        long goal = stats(queue).acknowledged() + round.messages();
        long start = System.nanoTime();
        mpreg.queues().resume(queue);
        while (stats(queue).acknowledged() < goal) {
            if (System.nanoTime() - start > TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS)) {
                throw new IllegalStateException(queue + " is not emptied: " + stats(queue));
            }
            TimeUnit.MILLISECONDS.sleep(2);
        }
        return System.nanoTime() - start;
    }

    private QueueStats stats(String queue) {
        return mpreg.queues().info(queue).orElseThrow().stats();
    }

    private void empty(Round round, String queue) {
        long found = mpreg.queues().purge(queue);
        if (found != round.messages()) {
            throw new IllegalStateException(
                    queue + " has " + found + " of " + round.messages() + " messages");
        }
    }

    /** Returns the time until each message has released a permit. */
    private static long produce(Round round, Semaphore done, Consumer<Item> send)
            throws InterruptedException {
        done.release(WINDOW);
        long start = System.nanoTime();
        for (int number = 0; number < round.messages(); number++) {
            acquire(done, 1);
            send.accept(new Item(number, round.text()));
        }
        acquire(done, WINDOW);
        return System.nanoTime() - start;
    }

    private static void acquire(Semaphore done, int permits) throws InterruptedException {
        if (!done.tryAcquire(permits, PATIENCE_SECONDS, TimeUnit.SECONDS)) {
            throw new IllegalStateException("messages are missing");
        }
    }
}
