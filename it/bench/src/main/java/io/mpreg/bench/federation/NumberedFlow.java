package io.mpreg.bench.federation;

import java.util.BitSet;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;

/** A sender of consecutive numbers, and the audit of their arrival. Thread-safe. */
final class NumberedFlow {

    private final String name;
    private final IntConsumer sender;
    private final AtomicInteger confirmed = new AtomicInteger();
    private final BitSet arrived = new BitSet();
    private int duplicated;
    private int reordered;
    private volatile String end = "";

    NumberedFlow(String name, IntConsumer sender) {
        this.name = name;
        this.sender = sender;
    }

    void sendUntilStopped(int perSecond) {
        try {
            for (long due = System.nanoTime(); end.isEmpty(); due += 1_000_000_000L / perSecond) {
                LockSupport.parkNanos(due - System.nanoTime());
                sender.accept(confirmed.get());
                confirmed.incrementAndGet();
            }
        } catch (RuntimeException e) {
            end = " " + e;
            throw e;
        }
    }

    void stop() {
        end = " stopped";
    }

    int confirmed() {
        return confirmed.get();
    }

    synchronized void arrived(int number) {
        if (arrived.get(number)) {
            duplicated++;
        } else if (number < arrived.length()) {
            reordered++;
        }
        arrived.set(number);
    }

    /** Returns whether the last of so many messages, or a later one, has arrived. */
    synchronized boolean hasReached(int count) {
        return arrived.length() >= count;
    }

    synchronized Map<String, Integer> faults() {
        return Map.of(
                "lost",
                confirmed.get() - arrived.cardinality(),
                "duplicated",
                duplicated,
                "reordered",
                reordered);
    }

    @Override
    public synchronized String toString() {
        return name + " " + arrived.cardinality() + "/" + confirmed + end;
    }
}
