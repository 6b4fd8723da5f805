package io.mpreg.bench.beans.app;

import io.mpreg.bench.report.Latencies;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One turn of load from several threads. It fails unless each order arrives exactly once.
 *
 * <p>At a fixed rate, each order is due at its own time, and its latency counts from then. So a
 * stall delays all orders that were due during it, although the senders were blocked.
 */
final class Turn {

    /** The most orders that are sent and have not arrived. */
    private static final int WINDOW = 2048;

    private static final int CACHED_KEYS = 1024;
    private static final long PAUSE_NANOS = 1_000_000;
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /** The pace of a turn. */
    enum Pace {
        /** As fast as the senders can. */
        PEAK,
        /** The same, and each order is timed from its send. */
        TIMED,
        /** At a fixed rate. */
        FIXED
    }

    private final Transport transport;
    private final Part part;
    private final Pace pace;
    private final double intervalNanos;
    private final AtomicLong tickets = new AtomicLong();

    // One thread waits for the time, or for arrivals, so that the others cost no processor
    // meanwhile.
    private final ReentrantLock timer = new ReentrantLock();
    private final ReentrantLock poller = new ReentrantLock();

    private final long countBefore = ArrivedOrders.count();
    private final long sumBefore = ArrivedOrders.sum();
    private final long start = System.nanoTime();
    private final long end;

    Turn(Transport transport, Part part, Pace pace, double rate, Duration length) {
        this.transport = transport;
        this.part = part;
        this.pace = pace;
        this.intervalNanos = 1e9 / rate;
        this.end = start + length.toNanos();
    }

    /** Returns the number of orders, and the seconds until the last one has arrived. */
    double[] run(int senders, ThreadFactory threads) throws Exception {
        List<Future<Long>> running = new ArrayList<>();
        for (int i = 0; i < senders; i++) {
            FutureTask<Long> sender = new FutureTask<>(part.isLocal() ? this::read : this::send);
            threads.newThread(sender).start();
            running.add(sender);
        }
        long sent = 0;
        for (Future<Long> sender : running) {
            sent += sender.get();
        }
        if (part.isOneWay()) {
            awaitArrivals(sent);
            if (arrived() != sent || ArrivedOrders.sum() - sumBefore != sent * (sent - 1) / 2) {
                throw new IllegalStateException("of " + sent + " orders, some have arrived twice");
            }
        }
        return new double[] {(double) sent, (System.nanoTime() - start) / 1e9};
    }

    /* A hit can take less time than a ticket or a look at the clock. */
    private long read() throws Exception {
        List<ShopOrder> keys =
                IntStream.range(0, CACHED_KEYS).mapToObj(key -> ShopOrder.of(key, 0)).toList();
        long reads = 0;
        do {
            for (ShopOrder key : keys) {
                check(key, transport.send(part, key));
            }
            reads += CACHED_KEYS;
        } while (System.nanoTime() - end < 0);
        return reads;
    }

    private long send() throws Exception {
        long sent = 0;
        for (ShopOrder order = next(); order != null; order = next()) {
            if (part.isOneWay()) {
                awaitArrivals(order.number() - WINDOW);
            }
            check(order, transport.send(part, order));
            if (!part.isOneWay()) {
                ArrivedOrders.time(order);
            }
            sent++;
        }
        return sent;
    }

    /** Returns the next order once it is due; null at the end of the turn. */
    private @Nullable ShopOrder next() {
        if (pace != Pace.FIXED) {
            long now = System.nanoTime();
            boolean over = now - end > 0 || (pace == Pace.TIMED && isFull());
            return over && tickets.get() > 0
                    ? null
                    : ShopOrder.of(tickets.getAndIncrement(), pace == Pace.TIMED ? now : 0);
        }
        timer.lock();
        try {
            long due = start + Math.round(tickets.get() * intervalNanos);
            if (due - end > 0 || isFull()) {
                return null;
            }
            for (long left = due - System.nanoTime(); left > 0; left = due - System.nanoTime()) {
                LockSupport.parkNanos(left);
            }
            return ShopOrder.of(tickets.getAndIncrement(), due);
        } finally {
            timer.unlock();
        }
    }

    private boolean isFull() {
        return tickets.get() >= Latencies.CAPACITY - WINDOW;
    }

    private long arrived() {
        return ArrivedOrders.count() - countBefore;
    }

    private void awaitArrivals(long count) throws TimeoutException {
        if (arrived() >= count) {
            return;
        }
        long begun = System.nanoTime();
        poller.lock();
        try {
            while (arrived() < count) {
                if (System.nanoTime() - begun > PATIENCE.toNanos()) {
                    throw new TimeoutException(
                            "only " + arrived() + " of " + count + " orders have arrived");
                }
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        } finally {
            poller.unlock();
        }
    }

    private static void check(ShopOrder order, long answer) {
        if (answer != order.number()) {
            throw new IllegalStateException(
                    "order " + order.number() + " got the answer for " + answer);
        }
    }
}
