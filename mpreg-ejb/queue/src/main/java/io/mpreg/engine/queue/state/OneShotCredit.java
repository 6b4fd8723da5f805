package io.mpreg.engine.queue.state;

/**
 * The credit of a pull consumer. It exists only during a <i>grant</i>, and no settlement renews it.
 * Guarded by the queue's lock.
 */
final class OneShotCredit {

    private boolean open;
    private boolean served;
    private boolean draining;
    private int left;
    private long bytesLeft;

    /** Begins a grant. Its last delivery may exceed the bytes. */
    void open(int deliveries, long bytes) {
        if (open) {
            throw new IllegalStateException("the former grant has not ended");
        }
        open = true;
        left = deliveries;
        bytesLeft = bytes;
    }

    void spend(int bytes) {
        served = true;
        bytesLeft -= bytes;
        left = bytesLeft > 0 ? left - 1 : 0;
    }

    /** Makes the last delivery the last of its grant. */
    void exhaust() {
        left = 0;
    }

    /** Makes an open grant end without a delivery if nothing waits for the consumer. */
    void drain() {
        draining = open;
    }

    void close() {
        open = false;
        served = false;
        draining = false;
        left = 0;
    }

    int left() {
        return left;
    }

    boolean isOpen() {
        return open;
    }

    /** Returns whether the open grant has had a delivery. */
    boolean hasServed() {
        return served;
    }

    boolean isDraining() {
        return draining;
    }
}
