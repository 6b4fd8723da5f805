package io.mpreg.adapters.load;

import java.util.BitSet;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;

/** Numbered messages from one sender to one receiver, and what became of each. */
final class Flow {

    /** The limit of sends without an answer, which keeps an emitter's buffer from overflowing. */
    private static final int MAX_OPEN = 32;

    private final boolean lossless;
    private final IntFunction<CompletionStage<?>> sender;

    // Guarded by this.
    private final BitSet open = new BitSet();
    private final BitSet confirmed = new BitSet();
    private final BitSet received = new BitSet();
    private int sent;
    private Throwable lastFailure;

    /**
     * Creates a flow.
     *
     * @param lossless whether every confirmed message must arrive
     */
    Flow(boolean lossless, IntFunction<CompletionStage<?>> sender) {
        this.lossless = lossless;
        this.sender = sender;
    }

    void send() {
        int number;
        synchronized (this) {
            if (open.cardinality() >= MAX_OPEN) {
                return;
            }
            number = sent++;
            open.set(number);
        }
        try {
            sender.apply(number).whenComplete((answer, failure) -> answered(number, failure));
        } catch (RuntimeException e) {
            answered(number, e);
        }
    }

    private synchronized void answered(int number, Throwable failure) {
        open.clear(number);
        if (failure == null) {
            confirmed.set(number);
        } else {
            lastFailure = failure;
        }
        notifyAll();
    }

    synchronized void received(int number) {
        received.set(number);
        notifyAll();
    }

    /**
     * Waits until a new message has passed, and all earlier ones are accounted for.
     *
     * @return the fault that remains after 30 s
     */
    synchronized Optional<String> awaitProgress() throws InterruptedException {
        int firstNew = sent;
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        while (fault(firstNew).isPresent() && deadline - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
        }
        return fault(firstNew);
    }

    private Optional<String> fault(int firstNew) {
        BitSet unanswered = open.get(0, firstNew);
        if (!unanswered.isEmpty()) {
            return Optional.of("no answer to the sends " + unanswered);
        }
        if (confirmed.length() <= firstNew) {
            return Optional.of("no new send is confirmed; the last failure was " + lastFailure);
        }
        if (received.length() <= firstNew) {
            return Optional.of("no new message arrives");
        }
        BitSet lost = confirmed.get(0, firstNew);
        lost.andNot(received);
        return lossless && !lost.isEmpty() ? Optional.of("lost " + lost) : Optional.empty();
    }
}
