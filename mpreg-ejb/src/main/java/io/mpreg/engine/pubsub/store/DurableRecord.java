package io.mpreg.engine.pubsub.store;

import io.mpreg.api.Payload;
import io.mpreg.engine.pubsub.spi.DurableStore;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A record in the journal.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. Compared by identity.
 */
final class DurableRecord implements DurableStore.Ticket {

    private final JournalDurables store;
    private final String name;
    private final int bytes;
    private final AtomicBoolean released = new AtomicBoolean();
    private volatile long position;

    /** Creates a record whose payload has {@code bytes} bytes; 0 if it has none. */
    DurableRecord(JournalDurables store, String name, long position, int bytes) {
        this.store = store;
        this.name = name;
        this.bytes = bytes;
        this.position = position;
    }

    String name() {
        return name;
    }

    long position() {
        return position;
    }

    void moveTo(long other) {
        position = other;
    }

    @Override
    public int bytes() {
        return bytes;
    }

    @Override
    public Payload read() {
        return store.read(this);
    }

    @Override
    public void release() {
        if (released.compareAndSet(false, true)) {
            store.release(this);
        }
    }
}
