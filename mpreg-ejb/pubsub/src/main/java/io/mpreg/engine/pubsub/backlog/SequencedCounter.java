package io.mpreg.engine.pubsub.backlog;

import static java.lang.invoke.MethodHandles.lookup;

import io.mpreg.engine.memory.FieldHandles;
import java.lang.invoke.VarHandle;

/**
 * A counter that needs no atomic instruction, because it has one writer at a time.
 *
 * <p><b>Threads.</b> Written under the {@link Sequencer} lock; read by any thread.
 */
public final class SequencedCounter {

    private static final VarHandle VALUE = FieldHandles.of(lookup(), "value", long.class);

    private long value;

    public void add(long change) {
        VALUE.setRelease(this, value + change);
    }

    public long get() {
        return (long) VALUE.getAcquire(this);
    }
}
