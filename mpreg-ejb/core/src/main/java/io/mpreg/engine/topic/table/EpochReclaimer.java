package io.mpreg.engine.topic.table;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import java.util.function.IntConsumer;

/**
 * Delays the reuse of removed nodes until no reader can see them.
 *
 * <p>This is epoch-based reclamation (K. Fraser, Practical lock-freedom, 2004). A reader announces
 * the epoch in which it starts. The epoch advances when all active readers have announced the
 * current one, so an item retired in epoch e is invisible in epoch e + 2.
 *
 * <p><b>Threads.</b> One writer at a time; any number of concurrent readers. Readers never wait.
 */
final class EpochReclaimer {

    private static final VarHandle CELL = MethodHandles.arrayElementVarHandle(long[].class);

    private static final int ADVANCE_EVERY = 8;
    private static final int KINDS = 3;

    /** A reader's announcement: the epoch in which it began. */
    static final class Announcement {

        private static final long FREE = 0;
        private static final long HELD = 1;

        // Padding gives the one used cell its own cache line.
        private final long[] cells = new long[16];

        /** Marks the reader as in use but not reading. */
        void pause() {
            CELL.setRelease(cells, 8, HELD);
        }

        /** Marks the reader as available. */
        void free() {
            CELL.setRelease(cells, 8, FREE);
        }

        private long get() {
            return (long) CELL.getVolatile(cells, 8);
        }
    }

    private final IntConsumer reclaim;
    private final Limbo[] limbos = {new Limbo(), new Limbo(), new Limbo()};

    private volatile long epoch = KINDS;
    private volatile Announcement[] readers = {};
    private int sinceTried;

    EpochReclaimer(IntConsumer reclaim) {
        this.reclaim = reclaim;
    }

    /** Registers a reader. */
    synchronized Announcement join() {
        Announcement[] more = Arrays.copyOf(readers, readers.length + 1);
        more[readers.length] = new Announcement();
        readers = more;
        return more[more.length - 1];
    }

    /** Unregisters an idle reader. */
    synchronized void leave(Announcement reader) {
        readers = Arrays.stream(readers).filter(r -> r != reader).toArray(Announcement[]::new);
    }

    /** Claims and announces a shared reader; returns false if it is in use. */
    boolean enter(Announcement reader) {
        return CELL.compareAndSet(reader.cells, 8, Announcement.FREE, epoch);
    }

    /** Announces a reader that the caller owns. */
    void announce(Announcement reader) {
        CELL.setVolatile(reader.cells, 8, epoch);
    }

    /** Returns the current epoch, for an optimistic reader that does not announce itself. */
    long epoch() {
        return epoch;
    }

    /**
     * Validates an optimistic read: returns whether nothing visible since an epoch has been
     * reclaimed. Otherwise the data read is unreliable.
     */
    boolean validate(long begun) {
        VarHandle.loadLoadFence();
        return epoch - begun < 2;
    }

    /** Retires an unreachable item. Items are reclaimed in this order. */
    void retire(int what) {
        keep(what);
        if (++sinceTried >= ADVANCE_EVERY) {
            advance();
        }
    }

    /** Keeps an item that has just become unreachable for a full epochs period. */
    void keep(int what) {
        limbos[(int) (epoch % KINDS)].add(what);
    }

    /** Advances the epoch if possible and reclaims the expired items. */
    void advance() {
        sinceTried = 0;
        VarHandle.fullFence();
        long now = epoch;
        for (Announcement reader : readers) {
            long begun = reader.get();
            if (begun > Announcement.HELD && begun != now) {
                return;
            }
        }
        epoch = now + 1;
        // A reader that sees any later write also sees the new epoch.
        VarHandle.storeStoreFence();
        limbos[(int) ((now + 2) % KINDS)].drain(reclaim);
    }

    /** Returns the number of items awaiting reclamation. */
    int waiting() {
        return limbos[0].size + limbos[1].size + limbos[2].size;
    }

    private static final class Limbo {
        private int[] ids = new int[16];
        private int size;

        void add(int id) {
            if (size == ids.length) {
                ids = Arrays.copyOf(ids, size * 2);
            }
            ids[size++] = id;
        }

        void drain(IntConsumer reclaim) {
            for (int i = 0; i < size; i++) {
                reclaim.accept(ids[i]);
            }
            size = 0;
            if (ids.length > 1 << 12) {
                ids = new int[16];
            }
        }
    }
}
