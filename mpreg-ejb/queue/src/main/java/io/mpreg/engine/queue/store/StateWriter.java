package io.mpreg.engine.queue.store;

import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.MpregStorageException;
import io.mpreg.api.queue.Durability;
import io.mpreg.engine.journal.spi.AppendListener;
import io.mpreg.engine.journal.spi.JournalRecord;
import io.mpreg.engine.journal.spi.MovedRecords;
import io.mpreg.engine.queue.spi.QueueStore.Progress;
import io.mpreg.engine.queue.spi.StoredCopies;
import io.mpreg.engine.time.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Stores the states of an unfinished message's copies in one record, which each change replaces.
 * Few messages need one.
 *
 * <p><b>Threads.</b> Thread-safe; never blocks.
 */
final class StateWriter {

    private static final Duration RETRY = Duration.ofMillis(5);

    private final OpenJournal work;
    private final MovedRecords moves;
    private final Scheduler retries;

    /** The states by message reference. The map's monitor also guards the order of appends. */
    private final Map<Long, State> byRef = new HashMap<>();

    StateWriter(OpenJournal work, MovedRecords moves, Scheduler retries) {
        this.work = work;
        this.moves = moves;
        this.retries = retries;
    }

    /** Registers a recovered record. */
    void known(long ref, long sequence, long position, StoredCopies states) {
        synchronized (byRef) {
            byRef.put(ref, new State(sequence, position, states));
        }
    }

    /**
     * Changes the state of an unfinished message. Changes that arrive while its record is in flight
     * share the next record.
     */
    void change(long ref, UnaryOperator<StoredCopies> change, Durability level, Progress progress) {
        boolean waits = level != Durability.MEMORY;
        try {
            synchronized (byRef) {
                State state = byRef.get(ref);
                if (state == null) {
                    Optional<JournalRecord> message = work.journal.read(moves.resolve(ref));
                    if (message.isEmpty()) {
                        // Another thread has finished the message, so there is no state left to
                        // change.
                        progress.reached(ref, level);
                        return;
                    }
                    state = new State(message.get().sequence(), 0, StoredCopies.FRESH);
                    byRef.put(ref, state);
                }
                StoredCopies before = state.states;
                state.states = change.apply(before);
                if (state.next != null) {
                    state.next.add(progress);
                    state.forcesNext |= level == Durability.DISK;
                    return;
                }
                try {
                    write(state, level, waits ? List.of(progress) : List.of());
                } catch (MpregException e) {
                    state.states = before;
                    throw e;
                }
            }
            if (!waits) {
                progress.reached(ref, level);
            }
        } catch (MpregLimitException e) {
            // The journal's write buffer is full, so try again shortly.
            retries.after(RETRY, () -> change(ref, change, level, progress));
        } catch (MpregException e) {
            progress.failed(e);
        }
    }

    /*
     * The caller holds the lock on byRef.
     */
    private void write(State state, Durability level, List<Progress> callbacks) {
        byte[] record = StateRecord.write(state.sequence, state.states);
        Replacing done = new Replacing(state, level, callbacks);
        state.position =
                work.journal.tryNote(JournalStore.STATE, record, JournalStore.safe(level), done);
        state.next = new ArrayList<>(0);
        state.forcesNext = false;
    }

    /** Writes the changes that have arrived in the meantime, if any. */
    private void writeNext(State state, Durability level) {
        List<Progress> callbacks;
        MpregException failure;
        synchronized (byRef) {
            callbacks = state.next == null ? List.of() : state.next;
            state.next = null;
            if (callbacks.isEmpty()) {
                return;
            }
            try {
                if (!state.finished) {
                    write(state, state.forcesNext ? Durability.DISK : level, callbacks);
                    return;
                }
                failure = null;
            } catch (MpregLimitException e) {
                state.next = callbacks;
                retries.after(RETRY, () -> writeNext(state, level));
                return;
            } catch (MpregException e) {
                failure = e;
            }
        }
        for (Progress progress : callbacks) {
            if (failure == null) {
                // The message is finished, so the change is no longer needed.
                progress.reached(state.position, level);
            } else {
                progress.failed(failure);
            }
        }
    }

    /** Returns the sequence of a message, or 0 if it has no state record. */
    long sequence(long ref) {
        synchronized (byRef) {
            State state = byRef.get(ref);
            return state == null ? 0 : state.sequence;
        }
    }

    /** Forgets the state of a message; returns the position of its record, 0 if it has none. */
    long forget(long ref) {
        synchronized (byRef) {
            State state = byRef.remove(ref);
            if (state == null) {
                return 0;
            }
            state.finished = true;
            return state.position;
        }
    }

    private static final class State {
        private final long sequence;
        private long position;
        private StoredCopies states;
        private boolean finished;

        /** The callbacks that wait for the next record; null if no record is in flight. */
        private @Nullable List<Progress> next;

        /** True if one of these callbacks waits for stable storage. */
        private boolean forcesNext;

        State(long sequence, long position, StoredCopies states) {
            this.sequence = sequence;
            this.position = position;
            this.states = states;
        }
    }

    /** Releases the previous record once the new one is durable. */
    private final class Replacing implements AppendListener {
        private final State state;
        private final long before;
        private final Durability level;
        private final List<Progress> callbacks;

        Replacing(State state, Durability level, List<Progress> callbacks) {
            this.state = state;
            this.before = state.position;
            this.level = level;
            this.callbacks = callbacks;
        }

        @Override
        public void onDurable(long position) {
            if (before != 0) {
                work.discard(before);
            }
            callbacks.forEach(progress -> progress.reached(position, level));
            writeNext(state, level);
        }

        @Override
        public void onFailure(MpregStorageException failure) {
            callbacks.forEach(progress -> progress.failed(failure));
            writeNext(state, level);
        }
    }
}
