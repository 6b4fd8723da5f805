package io.mpreg.engine.queue.store;

import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.MpregStorageException;
import io.mpreg.api.queue.Durability;
import io.mpreg.engine.journal.spi.AppendListener;
import io.mpreg.engine.queue.spi.QueueStore.Progress;
import io.mpreg.engine.time.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Stores the cursors of one stream, each in one record that the next state replaces. One write of a
 * cursor is in flight at a time, and the states that arrive meanwhile share the next.
 *
 * <p>A removal is a record too, which is released after the one that it replaces. So no crash
 * brings an older state back.
 *
 * <p><b>Threads.</b> Thread-safe; never blocks.
 */
final class CursorWriter {

    /** The cursor that holds the first and the next offset of the stream's log. */
    static final int BOUNDS = -1;

    private static final Duration RETRY = Duration.ofMillis(5);

    private final OpenJournal work;
    private final Scheduler retries;
    private final int queue;

    // Guarded by this, as are the fields of the slots.
    private final Map<Integer, Slot> slots = new HashMap<>();
    private boolean dropped;

    CursorWriter(OpenJournal work, Scheduler retries, int queue) {
        this.work = work;
        this.retries = retries;
        this.queue = queue;
    }

    /** Registers a recovered record. */
    synchronized void known(int bit, long position) {
        slots.computeIfAbsent(bit, Slot::new).position = position;
    }

    /** Replaces a cursor. The state is asked for just before its write; null removes the cursor. */
    void put(int bit, State state, Durability level, Progress progress) {
        Slot slot;
        synchronized (this) {
            slot = slots.computeIfAbsent(bit, Slot::new);
            if (slot.waiting == null) {
                slot.waiting = new Write(slot);
            }
            slot.waiting.replace(state, level, progress);
            if (slot.busy) {
                return;
            }
            slot.busy = true;
        }
        writeNext(slot);
    }

    /** Releases all records. Later ones are released as soon as they are written. */
    void drop() {
        List<Long> positions = new ArrayList<>();
        synchronized (this) {
            dropped = true;
            for (Slot slot : slots.values()) {
                positions.add(slot.position);
                slot.position = 0;
            }
        }
        positions.forEach(this::discard);
    }

    private void writeNext(Slot slot) {
        Write write;
        synchronized (this) {
            write = slot.waiting;
            slot.waiting = null;
            slot.busy = write != null;
        }
        if (write != null) {
            write.start();
        }
    }

    private void discard(long position) {
        if (position != 0) {
            work.discard(position);
        }
    }

    /** The source of a cursor's bytes. */
    @FunctionalInterface
    interface State {
        byte @Nullable [] get();
    }

    private static final class Slot {
        private final int bit;

        /** The position of the durable record; 0 if there is none. */
        private long position;

        private boolean busy;
        private @Nullable Write waiting;

        Slot(int bit) {
            this.bit = bit;
        }
    }

    /** One state with the callbacks of all states that it has replaced. */
    private final class Write implements AppendListener {
        private final Slot slot;
        private final List<Progress> callbacks = new ArrayList<>(1);
        private State state = () -> null;
        private boolean removes;
        private Durability level = Durability.OS;

        Write(Slot slot) {
            this.slot = slot;
        }

        void replace(State later, Durability wanted, Progress progress) {
            state = later;
            level = wanted == Durability.DISK ? wanted : level;
            if (!Progress.IGNORED.equals(progress)) {
                callbacks.add(progress);
            }
        }

        void start() {
            byte[] value = state.get();
            removes = value == null;
            byte[] record = StreamRecords.cursor(new StreamRecords.Cursor(queue, slot.bit, value));
            try {
                work.journal.tryNote(JournalStore.CURSOR, record, JournalStore.safe(level), this);
            } catch (MpregLimitException e) {
                // The journal's write buffer is full, so try again shortly.
                retries.after(RETRY, this::start);
            } catch (MpregException e) {
                failed(e);
            }
        }

        @Override
        public void onDurable(long position) {
            long before;
            boolean kept;
            synchronized (CursorWriter.this) {
                before = slot.position;
                kept = !removes && !dropped;
                slot.position = kept ? position : 0;
            }
            discard(before);
            discard(kept ? 0 : position);
            try {
                callbacks.forEach(progress -> progress.reached(position, level));
            } finally {
                writeNext(slot);
            }
        }

        @Override
        public void onFailure(MpregStorageException failure) {
            failed(failure);
        }

        private void failed(MpregException reason) {
            try {
                callbacks.forEach(progress -> progress.failed(reason));
            } finally {
                writeNext(slot);
            }
        }
    }
}
