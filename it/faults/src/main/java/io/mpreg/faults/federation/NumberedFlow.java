package io.mpreg.faults.federation;

import io.mpreg.history.DeliveryAudit;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;

/**
 * A blocking sender and its receiver, whose messages must arrive once and in order. Thread-safe.
 */
final class NumberedFlow {

    private final String name;
    private final DeliveryAudit audit;
    private final IntConsumer sender;
    private volatile int confirmed = -1;
    private volatile String end = "";

    NumberedFlow(String name, DeliveryAudit audit, IntConsumer sender) {
        this.name = name;
        this.audit = audit;
        this.sender = sender;
    }

    void sendUntilStopped(int perSecond) {
        try {
            for (long due = System.nanoTime(); end.isEmpty(); due += 1_000_000_000L / perSecond) {
                LockSupport.parkNanos(due - System.nanoTime());
                int number = audit.sending(List.of(name), name, name);
                sender.accept(number);
                audit.confirmed(number);
                confirmed = number;
            }
        } catch (RuntimeException e) {
            end = " " + e;
            throw e;
        }
    }

    void stop() {
        end = " stopped";
    }

    /** Returns the number of the last confirmed message. */
    int confirmed() {
        return confirmed;
    }

    /* A link promises to repeat nothing, so every arrival counts as the final one. */
    void arrived(int number) {
        audit.delivered(name, number, "");
        audit.acknowledged(name, number);
    }

    /** Returns whether the message of a number, or a later one, has arrived. */
    boolean hasReached(int number) {
        return audit.newestReceived(name) >= number;
    }

    @Override
    public String toString() {
        return name + " " + audit.newestReceived(name) + "/" + confirmed + end;
    }
}
