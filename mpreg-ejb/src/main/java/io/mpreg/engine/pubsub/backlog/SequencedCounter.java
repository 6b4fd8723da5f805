package io.mpreg.engine.pubsub.backlog;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/**
 * A counter that needs no atomic instruction, because it has one writer at a time.
 *
 * <p><b>Threads.</b> Written under the {@link Sequencer} lock; read by any thread.
 */
public final class SequencedCounter {

    private static final VarHandle VALUE;

    static {
        try {
            VALUE =
                    MethodHandles.lookup()
                            .findVarHandle(SequencedCounter.class, "value", long.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private long value;

    public void add(long change) {
        VALUE.setRelease(this, value + change);
    }

    public long get() {
        return (long) VALUE.getAcquire(this);
    }
}
