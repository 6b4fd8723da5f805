package io.mpreg.engine.consensus.raft;

import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The rule for when a leader cuts its next entry. Each entry costs a force on every replica, so
 * writes normally gather until the previous entry is committed. If the round trip is much longer
 * than a force, that would make each write wait for two round trips. Then entries follow each other
 * at a gap that leaves the disk idle for half of the time, and that grows when the nodes are busy.
 *
 * <p><b>Threads.</b> Used by the replica's thread. All times are nanoseconds.
 */
final class EntryPacer {
    /** The delay of an entry that has to wait for a commit. */
    static final long UNTIL_COMMIT = Long.MAX_VALUE;

    static final int MAX_ENTRIES = 32;

    /** Four full entries, which also fit the log's cache. */
    private static final long MAX_BYTES = 2 << 20;

    private static final long MIN_GAP = TimeUnit.MILLISECONDS.toNanos(1);

    /** The round trip, in gaps, from which the saved time outweighs the cost of smaller entries. */
    private static final int DISTANT_GAPS = 4;

    /**
     * The round trip is the fastest commit of this period and the last, so a busy node does not
     * look distant. A period has at least this length and these commits.
     */
    private static final long PERIOD = TimeUnit.MILLISECONDS.toNanos(500);

    private static final int SAMPLES = 8;

    private record Flight(long index, long bytes, long since) {}

    private final LongSupplier clock;
    private final LongSupplier forceTime;
    private final ArrayDeque<Flight> flights = new ArrayDeque<>();
    private long bytes;
    private long fastest = Long.MAX_VALUE;
    private long fastestBefore = Long.MAX_VALUE;
    private long latest;
    private long periodStart;
    private int samples;

    EntryPacer(LongSupplier clock, LongSupplier forceTime) {
        this.clock = clock;
        this.periodStart = clock.getAsLong();
        this.forceTime = forceTime;
    }

    void proposed(long index, long size) {
        flights.add(new Flight(index, size, clock.getAsLong()));
        bytes += size;
    }

    void committed(long index) {
        while (!flights.isEmpty() && flights.element().index <= index) {
            Flight flight = flights.remove();
            bytes -= flight.bytes;
            latest = clock.getAsLong() - flight.since;
            fastest = Math.min(fastest, latest);
            if (++samples >= SAMPLES && flight.since - periodStart >= PERIOD) {
                periodStart = flight.since;
                samples = 0;
                fastestBefore = fastest;
                fastest = Long.MAX_VALUE;
            }
        }
    }

    /** Returns whether a full entry may follow now. */
    boolean hasRoom() {
        return flights.size() < MAX_ENTRIES && bytes < MAX_BYTES;
    }

    /** Returns whether the majority is far enough away for several entries in flight. */
    boolean isDistant() {
        return roundTrip() != Long.MAX_VALUE && roundTrip() >= DISTANT_GAPS * diskGap();
    }

    /** Returns the time until an entry that could still grow may follow the uncommitted ones. */
    long delay() {
        if (!isDistant()) {
            return UNTIL_COMMIT;
        }
        // The time beyond the round trip was spent waiting for a processor, which larger entries
        // spare.
        long queueing = latest - roundTrip();
        if (flights.isEmpty() || (flights.size() == 1 && queueing < roundTrip() / 8)) {
            // A send that follows an acknowledgement does not wait at all.
            return 0;
        }
        // A quarter of the window stays free for round trips that take longer.
        long gap = Math.max(Math.max(diskGap(), 2 * queueing), roundTrip() / (MAX_ENTRIES * 3 / 4));
        return Math.max(0, flights.getLast().since + gap - clock.getAsLong());
    }

    private long roundTrip() {
        return Math.min(fastest, fastestBefore);
    }

    private long diskGap() {
        return Math.max(MIN_GAP, 2 * forceTime.getAsLong());
    }
}
