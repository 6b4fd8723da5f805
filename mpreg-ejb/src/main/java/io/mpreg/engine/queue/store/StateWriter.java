package io.mpreg.engine.queue.store;

import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.MpregStorageException;
import io.mpreg.api.queue.Durability;
import io.mpreg.engine.journal.spi.AppendListener;
import io.mpreg.engine.journal.spi.JournalRecord;
import io.mpreg.engine.journal.spi.SyncLevel;
import io.mpreg.engine.queue.spi.QueueStore.Progress;
import io.mpreg.engine.queue.spi.StoredCopies;
import io.mpreg.engine.time.Platform;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * What became of the copies of messages where it is not simply that they are done: one record for
 * each such message, a new one in place of the last for every change. Few messages have one.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads; never waits.
 */
final class StateWriter {

    private static final Duration RETRY = Duration.ofMillis(5);

    private final JournalStore.OpenJournal work;
    private final MovedRecords moves;
    private final Platform platform;

    /** By the reference of the message; its own lock guards the map and the order of appends. */
    private final Map<Long, State> byRef = new HashMap<>();

    StateWriter(JournalStore.OpenJournal work, MovedRecords moves, Platform platform) {
        this.work = work;
        this.moves = moves;
        this.platform = platform;
    }

    /** Takes in what was found in the journal. */
    void known(long ref, long sequence, long position, StoredCopies states) {
        synchronized (byRef) {
            byRef.put(ref, new State(sequence, position, states));
        }
    }

    /**
     * Changes the state of a message that is not finished. What changes while a record is on its
     * way to the disk goes into the next one together.
     */
    void change(long ref, UnaryOperator<StoredCopies> change, Durability level, Progress progress) {
        try {
            synchronized (byRef) {
                State state = byRef.get(ref);
                if (state == null) {
                    Optional<JournalRecord> message = work.journal.read(moves.resolve(ref));
                    if (message.isEmpty()) {
                        // Finished by somebody else in the meantime.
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
                    return;
                }
                try {
                    write(state, level, List.of(progress));
                } catch (MpregException e) {
                    state.states = before;
                    throw e;
                }
            }
        } catch (MpregLimitException e) {
            // The journal has no room for this moment.
            platform.timers().schedule(RETRY, () -> again(ref, change, level, progress));
        } catch (MpregException e) {
            progress.failed(e);
        }
    }

    /* Under the lock. */
    private void write(State state, Durability level, List<Progress> told) {
        byte[] record = StateRecord.write(state.sequence, state.states);
        SyncLevel safe = level == Durability.DISK ? SyncLevel.DISK : SyncLevel.OS;
        Replacing done = new Replacing(state, level, told);
        state.position = work.journal.tryNote(JournalStore.STATE, record, safe, done);
        state.next = new ArrayList<>(0);
    }

    /** Writes what has changed meanwhile, if anything has. */
    private void writeNext(State state, Durability level) {
        List<Progress> told;
        MpregException failure;
        synchronized (byRef) {
            told = state.next == null ? List.of() : state.next;
            state.next = null;
            if (told.isEmpty()) {
                return;
            }
            try {
                if (!state.finished) {
                    write(state, level, told);
                    return;
                }
                failure = null;
            } catch (MpregLimitException e) {
                state.next = told;
                platform.timers().schedule(RETRY, () -> writeLater(state, level));
                return;
            } catch (MpregException e) {
                failure = e;
            }
        }
        for (Progress progress : told) {
            if (failure == null) {
                // With the message nothing of this is needed any more.
                progress.reached(state.position, level);
            } else {
                progress.failed(failure);
            }
        }
    }

    private void writeLater(State state, Durability level) {
        try {
            platform.workers().execute(() -> writeNext(state, level));
        } catch (RejectedExecutionException e) {
            writeNext(state, level);
        }
    }

    private void again(
            long ref, UnaryOperator<StoredCopies> change, Durability level, Progress progress) {
        try {
            platform.workers().execute(() -> change(ref, change, level, progress));
        } catch (RejectedExecutionException e) {
            change(ref, change, level, progress);
        }
    }

    /** The sequence of a message that has a state; 0 if it has none. */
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

        /** Who waits for what changed while a record is on its way; null if none is. */
        private @Nullable List<Progress> next;

        State(long sequence, long position, StoredCopies states) {
            this.sequence = sequence;
            this.position = position;
            this.states = states;
        }
    }

    /** Releases the record before when the new one is safe. */
    private final class Replacing implements AppendListener {
        private final State state;
        private final long before;
        private final Durability level;
        private final List<Progress> told;

        Replacing(State state, Durability level, List<Progress> told) {
            this.state = state;
            this.before = state.position;
            this.level = level;
            this.told = told;
        }

        @Override
        public void onDurable(long position) {
            if (before != 0) {
                work.release(before, 0, Durability.OS, Progress.IGNORED);
            }
            told.forEach(progress -> progress.reached(position, level));
            writeNext(state, level);
        }

        @Override
        public void onFailure(MpregStorageException failure) {
            told.forEach(progress -> progress.failed(failure));
            writeNext(state, level);
        }
    }
}
