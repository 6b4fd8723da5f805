package io.mpreg.engine.queue.state;

import io.mpreg.engine.time.Deadlines;
import org.jspecify.annotations.Nullable;

/**
 * The input and output of the current step: its time and its effects. A step is everything that
 * happens while the queue's lock is held once. Time stands still during a step.
 */
final class QueueStep {

    static final long NANOS_PER_MILLI = 1_000_000;

    private long now;
    private long millis;
    private long nextTick = Deadlines.NEVER;
    private @Nullable QueueEffects effects;

    void begin(long now, long millis) {
        this.now = now;
        this.millis = millis;
    }

    QueueEffects end() {
        QueueEffects collected = effects;
        effects = null;
        return collected == null ? QueueEffects.NONE : collected;
    }

    /** Returns the monotonic time in milliseconds. */
    long now() {
        return now;
    }

    /** Returns the wall-clock time in milliseconds since 1970. */
    long millis() {
        return millis;
    }

    QueueEffects effects() {
        if (effects == null) {
            effects = new QueueEffects();
        }
        return effects;
    }

    /** Requests a tick no later than a monotonic time. */
    void tickBy(long due) {
        if (due < nextTick) {
            nextTick = due;
            effects().tickAt(due);
        }
    }

    /** Records that the requested tick has come. */
    void ticked() {
        nextTick = Deadlines.NEVER;
    }

    /**
     * Converts a wall-clock time in a message's terms to monotonic time, so that setting the wall
     * clock does not change the remaining wait.
     */
    long toMonotonic(Copy copy, long time) {
        return timeAt(copy, time - copy.sentAt);
    }

    /** Returns the age that a message has at a monotonic time. */
    long ageAt(Copy copy, long time) {
        return Deadlines.after(copy.age(now, millis), Deadlines.after(time, -now));
    }

    /** Returns the monotonic time at which a message has an age. */
    long timeAt(Copy copy, long age) {
        return Deadlines.after(now, age - copy.age(now, millis));
    }

    boolean hasExpired(Copy copy) {
        return copy.expires() && toMonotonic(copy, copy.terms.expiresAt()) <= now;
    }

    boolean isBeforeItsTime(Copy copy) {
        return copy.terms.notBefore() != 0 && toMonotonic(copy, copy.terms.notBefore()) > now;
    }
}
