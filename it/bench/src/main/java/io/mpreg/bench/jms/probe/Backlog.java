package io.mpreg.bench.jms.probe;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** The numbered messages that are sent, but not yet handled by all their beans. */
final class Backlog {

    /** The one that the senders and beans of this application share. */
    static final Backlog SHARED = new Backlog();

    /** The property with the number of a message. */
    static final String NUMBER = "serial";

    private static final int LIMIT = 512;
    private static final int PATIENCE_S = 60;

    private final Semaphore places = new Semaphore(LIMIT);
    private final Map<Long, AtomicInteger> awaited = new ConcurrentHashMap<>();
    private final AtomicLong numbers = new AtomicLong();
    private final AtomicLong surplus = new AtomicLong();

    private Backlog() {}

    /** Waits for a place, and returns the number of the message that takes it. */
    long add(int receivers) throws InterruptedException, TimeoutException {
        acquire(1);
        long number = numbers.incrementAndGet();
        awaited.put(number, new AtomicInteger(receivers));
        return number;
    }

    void handled(long number) {
        AtomicInteger receivers = awaited.get(number);
        int left = receivers == null ? -1 : receivers.decrementAndGet();
        if (left == 0) {
            awaited.remove(number);
            places.release();
        } else if (left < 0) {
            surplus.incrementAndGet();
        }
    }

    /** Waits until all messages are handled, and fails if one ever was too often. */
    void awaitEmpty() throws InterruptedException, TimeoutException {
        acquire(LIMIT);
        places.release(LIMIT);
        if (surplus.get() > 0) {
            throw new IllegalStateException(surplus + " deliveries were repetitions");
        }
    }

    private void acquire(int count) throws InterruptedException, TimeoutException {
        if (!places.tryAcquire(count, PATIENCE_S, TimeUnit.SECONDS)) {
            throw new TimeoutException(
                    awaited.size() + " messages were not handled within " + PATIENCE_S + " s");
        }
    }
}
