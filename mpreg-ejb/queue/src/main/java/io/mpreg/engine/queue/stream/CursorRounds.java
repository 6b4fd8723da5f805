package io.mpreg.engine.queue.stream;

import io.mpreg.api.MpregException;
import io.mpreg.api.queue.Durability;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.queue.spi.QueueStore.Progress;
import io.mpreg.engine.queue.state.StreamGroups;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Stores the changed cursors of a stream in <i>rounds</i>. One thread at a time encodes and passes
 * them on, so no older state overtakes a newer one. A round begins when the one before it is
 * stored, so all settlements during a force share one encoding.
 *
 * <p><b>Threads.</b> Thread-safe. No method blocks.
 */
final class CursorRounds {

    private static final Duration GATHERING = Duration.ofMillis(10);

    private final StreamHost queue;
    private final StreamContext context;

    // Guarded by this.
    private List<Progress> waiting = new ArrayList<>();
    private boolean due;
    private boolean writing;
    private int rounds;
    private boolean closing;
    private boolean gathering;

    /** True while the cursors of a round wait for their parts. */
    private boolean staging;

    CursorRounds(StreamContext context) {
        this.queue = context.queue();
        this.context = context;
    }

    /** Notifies {@code progress} when the changes of all earlier steps are stored. */
    @SuppressWarnings("ReferenceEquality") // the same instance
    void write(Progress progress) {
        synchronized (this) {
            if (progress != Progress.IGNORED) {
                waiting.add(progress);
            }
            due = true;
        }
        writeDue();
    }

    /** Works like {@link #write}, but begins no round before a short time has passed. */
    void writeSoon(Progress progress) {
        boolean first;
        boolean waits;
        synchronized (this) {
            waiting.add(progress);
            waits = !closing;
            first = !gathering;
            gathering |= waits;
        }
        if (!waits) {
            write(Progress.IGNORED);
        } else if (first) {
            context.workers().after(GATHERING, this::gathered);
        }
    }

    private void gathered() {
        synchronized (this) {
            gathering = false;
            due |= !waiting.isEmpty();
        }
        writeDue();
    }

    /** Stops waiting for earlier rounds, because the store may close before they end. */
    void hurry() {
        synchronized (this) {
            closing = true;
        }
        gathered();
    }

    synchronized boolean isAtWork() {
        return due || !waiting.isEmpty() || rounds > 0;
    }

    private synchronized void stage(boolean waits) {
        staging = waits;
    }

    private void writeDue() {
        while (true) {
            Round round;
            boolean overlaps;
            synchronized (this) {
                if (!due || writing || staging || (rounds > 0 && !closing)) {
                    return;
                }
                overlaps = rounds++ > 0;
                due = false;
                writing = true;
                round = new Round(waiting);
                waiting = new ArrayList<>();
            }
            try {
                // If an earlier round of writes is unfinished, write the unchanged cursors too.
                // That round has cleared their change flags but may not have stored them yet, and
                // this round's callers must not be told that their changes are stored before they
                // are.
                round.begin(queue.call(state -> state.streamGroups().takeChanged(overlaps)));
            } finally {
                synchronized (this) {
                    writing = false;
                }
            }
        }
    }

    /** The cursors of one encoding, and the callers that wait for them. */
    private final class Round implements Progress {
        private final List<Progress> confirmed;
        private final Durability level = queue.settings().durability();

        // Guarded by this.
        private List<StreamGroups.Write> writes = List.of();
        private int open;
        private @Nullable MpregException failure;

        Round(List<Progress> confirmed) {
            this.confirmed = confirmed;
        }

        void begin(List<StreamGroups.Write> changed) {
            synchronized (this) {
                writes = changed;
                open = changed.size() + 1;
            }
            if (changed.stream().allMatch(write -> write.parts().isEmpty())) {
                putCursors(changed);
            } else {
                putPartsFirst(changed);
            }
        }

        private void putPartsFirst(List<StreamGroups.Write> changed) {
            stage(true);
            List<CompletableFuture<Long>> stored = new ArrayList<>();
            changed.forEach(
                    write ->
                            write.parts().forEach((number, part) -> stored.add(put(number, part))));
            var unused =
                    Futures.allOf(stored)
                            .whenComplete(
                                    (done, reason) -> {
                                        if (reason == null) {
                                            putCursors(changed);
                                        } else {
                                            changed.forEach(skipped -> arrived(null));
                                            failed((MpregException) Futures.unwrap(reason));
                                        }
                                        stage(false);
                                        writeDue();
                                    });
        }

        private CompletableFuture<Long> put(int number, byte[] part) {
            CompletableFuture<Long> stored = new CompletableFuture<>();
            context.log()
                    .putCursor(
                            number,
                            part,
                            level,
                            new Continuation(stored::complete, stored::completeExceptionally));
            return stored;
        }

        private void putCursors(List<StreamGroups.Write> changed) {
            for (StreamGroups.Write write : changed) {
                context.log().putCursor(write.number(), write.state(), level, this);
            }
            arrived(null);
        }

        @Override
        public void reached(long ref, Durability reached) {
            arrived(null);
        }

        @Override
        public void failed(MpregException reason) {
            arrived(reason);
        }

        private void arrived(@Nullable MpregException reason) {
            List<StreamGroups.Write> all;
            MpregException why;
            synchronized (this) {
                failure = failure == null ? reason : failure;
                if (--open > 0) {
                    return;
                }
                all = writes;
                why = failure;
            }
            record(all, why == null);
            synchronized (CursorRounds.this) {
                rounds--;
            }
            try {
                confirm(why);
            } finally {
                writeDue();
            }
        }

        /*
         * Cursors whose write has failed count as changed again. The next round, which a settlement
         * or the tick begins, writes them.
         */
        private void record(List<StreamGroups.Write> all, boolean stored) {
            if (!stored) {
                queue.run(state -> state.streamGroups().failed(all));
            } else if (all.stream().anyMatch(StreamGroups.Write::isAwaited)) {
                all.stream()
                        .flatMap(write -> write.obsolete().stream())
                        .forEach(part -> context.log().putCursor(part, null, level, IGNORED));
                queue.run(state -> state.streamGroups().stored(all));
            }
        }

        private void confirm(@Nullable MpregException why) {
            for (Progress progress : confirmed) {
                if (why == null) {
                    progress.reached(0, level);
                } else {
                    progress.failed(why);
                }
            }
        }
    }
}
