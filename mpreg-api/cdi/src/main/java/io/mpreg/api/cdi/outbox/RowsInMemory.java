package io.mpreg.api.cdi.outbox;

import io.mpreg.api.cdi.outbox.OutboxRow.Head;
import io.mpreg.api.spi.Identity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Copies of the rows that this application is writing, so that its relay need not search the table
 * for them. A copy is no proof of its row, which a savepoint or a deadlock may have undone, so the
 * relay still looks for that row.
 *
 * <p>A row that does not fit is only in the table, and the relay then searches. So it does after a
 * commit of another deployment of the same owner.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class RowsInMemory {
    static final int MAX_ROWS = 10_000;
    static final int MAX_BYTES = 4 << 20;

    /** The time for which committed rows wait for an earlier one whose commit is under way. */
    static final long PATIENCE_MS = 25;

    private static final long NEVER = Long.MAX_VALUE;

    private final boolean used;
    private final OwnerCommits all;
    private final TreeMap<Long, Copy> copies = new TreeMap<>();
    private long bytes;

    /** The rows that have found no room. */
    private long overflows;

    /** The committed rows that the relay has not found in the table. */
    private long misses;

    private String lastMiss = "";

    /** The open transactions that have a row without a copy. */
    private int overflowing;

    private long ownBegun;
    private long ownEnded;

    /** The commits of other deployments that had ended at the last search. */
    private long othersSeen;

    /** Whether the table may have a committed row of this application that has no copy. */
    private boolean incomplete;

    private long blockedSince = NEVER;

    private enum State {
        OPEN,
        COMMITTING,
        ENDED
    }

    @SuppressWarnings("ArrayRecordComponent") // The body is neither copied nor compared.
    private record Copy(Writer writer, Head head, Identity caller, byte[] body) {}

    /**
     * Creates the copies.
     *
     * @param used false if other servers write rows that this relay must send in order with its own
     */
    RowsInMemory(boolean used, OwnerCommits all) {
        this.used = used;
        this.all = all;
    }

    synchronized long overflows() {
        return overflows;
    }

    /** Counts copies without a row, for the {@link RoutingCheck}. */
    synchronized void missed(List<OutboxRow> copies, List<OutboxRow> present) {
        if (present.size() < copies.size()) {
            misses += copies.size() - present.size();
            Set<String> found =
                    present.stream().map(row -> row.head.id()).collect(Collectors.toSet());
            copies.stream()
                    .map(row -> row.head)
                    .filter(head -> !found.contains(head.id()))
                    .findFirst()
                    .ifPresent(head -> lastMiss = head.destination() + " as " + head.id());
        }
    }

    /** Returns the destination and id of a row of the latest miss. */
    synchronized String lastMiss() {
        return lastMiss;
    }

    synchronized long misses() {
        return misses;
    }

    boolean isUsed() {
        return used;
    }

    /** The rows of one transaction. */
    final class Writer {
        private final List<Long> sequences = new ArrayList<>(1);
        private State state = State.OPEN;
        private boolean overflowed;

        /** Keeps the copy of a row that has just been inserted. */
        void add(Head head, Identity caller, byte[] body) {
            synchronized (RowsInMemory.this) {
                if (overflowed || copies.size() >= MAX_ROWS || bytes + body.length > MAX_BYTES) {
                    overflows++;
                    addWithoutCopy();
                } else if (state != State.ENDED) {
                    remove(head.sequence());
                    copies.put(head.sequence(), new Copy(this, head, caller, body));
                    bytes += body.length;
                    sequences.add(head.sequence());
                }
            }
        }

        /** Notes a row that is only in the table. */
        void addWithoutCopy() {
            synchronized (RowsInMemory.this) {
                if (state != State.ENDED && !overflowed) {
                    overflowed = true;
                    overflowing++;
                }
            }
        }

        void committing() {
            synchronized (RowsInMemory.this) {
                if (state == State.OPEN) {
                    state = State.COMMITTING;
                    ownBegun++;
                    all.begun().incrementAndGet();
                }
            }
        }

        /** Ends the transaction, and returns whether the relay has something to do. */
        boolean end(boolean committed) {
            synchronized (RowsInMemory.this) {
                if (state == State.ENDED) {
                    return false;
                }
                if (committed) {
                    committing();
                }
                // A commit that has failed on its way may still have reached the database.
                boolean possible = state == State.COMMITTING;
                if (possible) {
                    ownEnded++;
                    all.ended().incrementAndGet();
                }
                state = State.ENDED;
                overflowing -= overflowed ? 1 : 0;
                incomplete |= possible && (overflowed || !committed);
                if (!committed) {
                    sequences.forEach(RowsInMemory.this::remove);
                }
                return possible;
            }
        }
    }

    /** Removes the copy of a row, and returns whether there was one. */
    synchronized boolean remove(long sequence) {
        Copy gone = copies.remove(sequence);
        bytes -= gone == null ? 0 : gone.body.length;
        return gone != null;
    }

    /** Makes the next batch come from the table. */
    synchronized void requireSearch() {
        incomplete = true;
    }

    /**
     * Notes that a search begins, which sees all rows that are committed now. Returns whether all
     * rows since the last search have had a copy.
     */
    synchronized boolean searchBegins() {
        boolean complete = isComplete();
        incomplete = false;
        othersSeen = all.ended().get() - ownEnded;
        blockedSince = NEVER;
        return complete;
    }

    private boolean isComplete() {
        return used
                && !incomplete
                && overflowing == 0
                && all.begun().get() - ownBegun == othersSeen;
    }

    /**
     * Takes a batch of committed rows in the order of the table, which may be none. Returns empty
     * if only a search can tell the next rows.
     *
     * <p>It stops at a row whose commit is under way. The database may have finished that commit,
     * and later transactions may have waited for its locks.
     */
    Optional<List<OutboxRow>> take(long now) {
        return takeCopies(now)
                .map(
                        taken ->
                                taken.stream()
                                        .map(one -> new OutboxRow(one.head, one.caller, one.body))
                                        .toList());
    }

    private synchronized Optional<List<Copy>> takeCopies(long now) {
        if (!isComplete() || now - PATIENCE_MS >= blockedSince) {
            return Optional.empty();
        }
        List<Copy> taken = new ArrayList<>();
        long size = 0;
        boolean behindCommit = false;
        boolean blocked = false;
        for (Copy copy : copies.values()) {
            behindCommit |= copy.writer.state == State.COMMITTING;
            if (copy.writer.state == State.ENDED) {
                blocked = behindCommit;
                if (blocked
                        || taken.size() == OutboxTable.BATCH_ROWS
                        || size >= OutboxTable.BATCH_BYTES) {
                    break;
                }
                taken.add(copy);
                size += copy.body.length;
            }
        }
        taken.forEach(copy -> remove(copy.head.sequence()));
        blockedSince = blocked && taken.isEmpty() ? Math.min(blockedSince, now) : NEVER;
        return Optional.of(taken);
    }

    /** Returns the milliseconds until committed rows stop waiting for an earlier commit. */
    synchronized long patienceMs(long now) {
        return blockedSince == NEVER ? NEVER : blockedSince + PATIENCE_MS - now;
    }
}
