package io.mpreg.engine.transport;

import java.util.concurrent.atomic.LongAdder;

/**
 * Traffic and refusal counters for all connections of a node.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class TransportCounts {

    private final LongAdder framesIn = new LongAdder();
    private final LongAdder bytesIn = new LongAdder();
    private final LongAdder framesOut = new LongAdder();
    private final LongAdder bytesOut = new LongAdder();
    private final LongAdder messagesOut = new LongAdder();
    private final LongAdder malformed = new LongAdder();
    private final LongAdder overflows = new LongAdder();
    private final LongAdder requestOverflows = new LongAdder();
    private final LongAdder replaced = new LongAdder();
    private final LongAdder refusedByBreaker = new LongAdder();

    public void received(int bytes) {
        framesIn.increment();
        bytesIn.add(bytes);
    }

    void sent(int messages, int bytes) {
        framesOut.increment();
        bytesOut.add(bytes);
        messagesOut.add(messages);
    }

    public void malformed() {
        malformed.increment();
    }

    /** Counts a connection that was closed because its peer does not read. */
    public void overflowed() {
        overflows.increment();
    }

    /** Counts a connection that was closed because too many of its requests waited. */
    public void requestsOverflowed() {
        requestOverflows.increment();
    }

    /** Counts an oversized reply that was replaced by an error. */
    public void replaced() {
        replaced.increment();
    }

    public void refusedByBreaker() {
        refusedByBreaker.increment();
    }

    public long replacedReplies() {
        return replaced.sum();
    }

    public long breakerRefusals() {
        return refusedByBreaker.sum();
    }

    public long framesIn() {
        return framesIn.sum();
    }

    public long bytesIn() {
        return bytesIn.sum();
    }

    public long framesOut() {
        return framesOut.sum();
    }

    public long bytesOut() {
        return bytesOut.sum();
    }

    public long messagesOut() {
        return messagesOut.sum();
    }

    public long malformedFrames() {
        return malformed.sum();
    }

    public long requestOverflows() {
        return requestOverflows.sum();
    }

    public long overflows() {
        return overflows.sum();
    }
}
