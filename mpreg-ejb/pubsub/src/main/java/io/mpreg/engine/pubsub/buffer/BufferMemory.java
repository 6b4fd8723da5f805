package io.mpreg.engine.pubsub.buffer;

import io.mpreg.api.MpregException;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.pubsub.spi.MessageWeight;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.time.Platform;
import java.time.Duration;
import java.util.concurrent.atomic.LongAdder;

/**
 * Books pending messages on the node's memory budget. A message counts once, however many buffers
 * hold it. The account is updated in steps as messages are published, and once a second while any
 * are booked.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class BufferMemory {

    private static final long BOOKING_STEP = 256 << 10;

    /** Minimum number of booking steps in the budget, so that a small budget gets small steps. */
    private static final int MIN_STEPS = 64;

    private static final Duration SETTLE_INTERVAL = Duration.ofSeconds(1);

    private final MemoryBudget memory;
    private final MemoryAccount account;
    private final Platform platform;
    private final long bookingStep;
    private final LongAdder held = new LongAdder();

    /** Bytes published since the last update; guarded by the sequencer lock. */
    private long published;

    // Guarded by this.
    private long booked;
    private boolean timerSet;

    public BufferMemory(MemoryBudget memory, Platform platform) {
        this.memory = memory;
        this.account = memory.account("pubsub.messages");
        this.platform = platform;
        this.bookingStep = Math.max(1, Math.min(BOOKING_STEP, memory.limit() / MIN_STEPS));
    }

    /** Counts a message that entered a buffer. */
    void hold(UnifiedMessage message, int weight) {
        if (message.hold()) {
            held.add(weight);
        }
    }

    /** Counts a message that left a buffer. */
    void release(UnifiedMessage message, int weight) {
        if (message.release()) {
            held.add(-weight);
        }
    }

    /** Returns the size of the pending messages. */
    public long bytes() {
        return Math.max(0, held.sum());
    }

    /**
     * Counts a publication and returns whether the account needs an update. Needs the sequencer
     * lock.
     */
    public boolean isDue(UnifiedMessage message) {
        published += message.payload().weight();
        if (published < bookingStep) {
            return false;
        }
        published = 0;
        return true;
    }

    /**
     * Brings the account up to date.
     *
     * @return the bytes that do not fit; they are not booked
     */
    public synchronized long settle() {
        long more = bytes() - booked;
        if (more > 0 && !account.reserve(more)) {
            return more;
        }
        if (more < 0) {
            account.release(-more);
        }
        settled(more);
        return 0;
    }

    /** Brings the account up to date, even if that exceeds the budget. */
    public synchronized void settleAnyway() {
        long more = bytes() - booked;
        if (more > 0) {
            account.add(more);
        } else {
            account.release(-more);
        }
        settled(more);
    }

    private void settled(long more) {
        booked += more;
        if (booked > 0 && !timerSet) {
            timerSet = true;
            platform.timers().schedule(SETTLE_INTERVAL, this::onTimer);
        }
    }

    private void onTimer() {
        synchronized (this) {
            timerSet = false;
        }
        if (settle() > 0) {
            settleAnyway();
        }
    }

    /** Returns the budget of the whole node. */
    public long limit() {
        return memory.limit();
    }

    /** Returns whether there is room for a message that must not be dropped. */
    public boolean admits(UnifiedMessage message) {
        int weight = MessageWeight.of(message);
        boolean fits = account.reserve(weight);
        if (fits) {
            account.release(weight);
        }
        return fits;
    }

    public MpregException refusal() {
        return memory.refusal("the message");
    }
}
