package io.mpreg.engine.queue.state;

import io.mpreg.engine.queue.spi.Failures;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * One consumer group's way through a stream during one epoch: its cursor, and the <i>window</i> of
 * open offsets that are on the heap as copies or in leases. A seek replaces the whole feed, so a
 * load or a dead letter that was under way changes only the old one. Guarded by the queue's lock.
 *
 * <p>Every open offset below the <i>load position</i> is in the window, and no other is.
 *
 * <p>Messages that wait for long, and those behind their keys, must not keep the others out. So a
 * window with such a message becomes <i>wide</i> when it is full, until it is empty again.
 */
public final class GroupFeed {

    /** The maximum number of messages in an ordinary window. Beyond it the group waits. */
    public static final int WINDOW = 10_000;

    /** The maximum number of messages in a wide window, which is the default depth of a queue. */
    public static final int WIDE_WINDOW = 100_000;

    /** The maximum number of messages of one load. */
    public static final int LOAD = 256;

    /**
     * The size up to which the cursor may grow by the offsets in the window, each of which can add
     * one byte to the ranges. The rest of the store's limit is for one more load or lease, and the
     * name.
     */
    private static final int CURSOR_BYTES = 12_000;

    private static final int MAX_RANGE_BYTES = 20;
    private static final int USUAL_FAILURE_BYTES = 7;

    /**
     * The unreadable messages whose start of the wait is stored. More would take the room of the
     * window. The wait of the others begins again after a restart.
     */
    private static final int MAX_STORED_WAITS = 128;

    private final GroupCursor cursor;
    private long end;
    private long position;
    private long seenBelow;
    private int window;
    private int dying;

    /** The part of the untold count that copies in the window carry. */
    private long telling;

    private boolean changed;
    private boolean stored;
    private boolean loading;
    private boolean resting;
    private boolean full;
    private boolean hasLongWait;
    private boolean wide;

    /**
     * Creates a feed with an empty window.
     *
     * @param end the offset behind the stream's last message
     * @param stored true if the store has the cursor. Until then nothing is loaded, so that no
     *     crash takes back an epoch or a position that a consumer has seen.
     */
    public GroupFeed(GroupCursor cursor, long end, boolean stored) {
        this.cursor = cursor;
        this.end = end;
        this.stored = stored;
        this.changed = !stored;
    }

    /** Creates the feed of a group that has no stored cursor. It stands at 0, and loads nothing. */
    public static GroupFeed withoutCursor(String group) {
        return new GroupFeed(
                new GroupCursor(GroupCursor.Standing.RESERVED, Optional.of(group), 0, 0), 0, false);
    }

    public GroupCursor cursor() {
        return cursor;
    }

    // Storing

    /** Returns whether the cursor has to be written, and takes it for written from now on. */
    public boolean takeChange() {
        boolean due = changed;
        changed = false;
        return due;
    }

    /** Records that a write of the cursor has failed. */
    public void notWritten() {
        changed = true;
    }

    public boolean isStored() {
        return stored;
    }

    /** Records that the store has the cursor of this epoch. */
    public void stored() {
        stored = true;
    }

    // Loading

    /** Sets the offset behind the stream's last message. */
    public void extendTo(long offset) {
        end = offset;
    }

    /** Lets no load begin until {@link #resume}. */
    public void rest() {
        resting = true;
    }

    /** Returns whether a load can begin. */
    public boolean canLoad() {
        return stored && !loading && !resting && nextToLoad() < end && hasRoom();
    }

    /** Returns whether messages may enter the window although no load can begin now. */
    public boolean isPending() {
        return !stored || loading || (resting && nextToLoad() < end);
    }

    private boolean hasRoom() {
        if (wide) {
            return window < WIDE_WINDOW;
        }
        if (window >= WINDOW) {
            return false;
        }
        int rest = window + cursor.failures.size() * USUAL_FAILURE_BYTES;
        // The stored cursor has a size limit, and settling a loaded message out of order may add a
        // range of offsets to it. So load only while the cursor has room. Offsets below untouched()
        // passed this check when they were first loaded, and may always be reloaded.
        return rest + cursor.open.ranges() * MAX_RANGE_BYTES < CURSOR_BYTES
                || nextToLoad() < cursor.untouched()
                || rest + cursor.open.writtenBytes() < CURSOR_BYTES;
    }

    /** Returns whether messages wait for room in the window. */
    public boolean isFull() {
        return nextToLoad() < end && !hasRoom();
    }

    /** Records that a message of the window waits for long. */
    void noteLongWait() {
        hasLongWait = true;
    }

    /** Makes a full window wide if it needs that and the node allows it, or else ordinary. */
    void resize(BooleanSupplier allowed) {
        wide = hasLongWait && (wide || isFull()) && allowed.getAsBoolean();
    }

    /** Returns true once each time that the group begins to wait for room in its window. */
    public boolean beginsToWait() {
        boolean begins = !full && isFull();
        full |= begins;
        return begins;
    }

    /** Returns the lowest open offset that is not in the window. */
    public long nextToLoad() {
        return cursor.open.ceiling(position);
    }

    /** Begins a load at {@link #nextToLoad}, and returns the number of messages to read. */
    public int beginLoad() {
        loading = true;
        full = false;
        long from = nextToLoad();
        long to = from < cursor.untouched() ? Math.min(end, cursor.untouched()) : end;
        return (int) Math.min(to - from, Math.min(LOAD, room()));
    }

    /** Returns the number of messages that the window lacks to its limit. */
    int room() {
        return (wide ? WIDE_WINDOW : WINDOW) - window;
    }

    /** Takes the message at {@link #nextToLoad} into the window. */
    public void admit(long offset) {
        admit(offset, 1);
    }

    /** Takes the messages from {@link #nextToLoad} on into the window. They must all be open. */
    void admit(long from, int count) {
        position = from + count;
        window += count;
    }

    /** Ends a load. After a failure no other one begins until {@link #resume}. */
    public void endLoad(boolean failed) {
        loading = false;
        resting = failed;
    }

    public void resume() {
        resting = false;
    }

    /** Closes the open offsets from the load position up to one, and returns their number. */
    public long missUpTo(long offset) {
        long count = cursor.open.count(position, offset);
        if (count > 0) {
            cursor.close(position, offset);
            position = offset;
            countMissed(count);
        }
        return count;
    }

    /**
     * Closes an offset that is not in the window, unless the cursor has no room for another range.
     */
    public void skip(long offset) {
        if (offset >= position
                && (offset == cursor.open.tail()
                        || window + cursor.open.writtenBytes() < CURSOR_BYTES)) {
            cursor.close(offset, offset + 1);
            changed = true;
        }
    }

    // The window

    /** Records that a listener may have had the open offsets below one. */
    public void seenBelow(long offset) {
        seenBelow = Math.max(seenBelow, offset);
    }

    /** Returns whether a listener may have had an offset in this epoch. */
    public boolean mayBeSeen(long offset) {
        return offset < seenBelow;
    }

    long seenBelow() {
        return seenBelow;
    }

    /** Returns the number of messages in the window. */
    public int window() {
        return window;
    }

    /** Returns whether the feed has work that needs the stream's tick. */
    public boolean isBusy() {
        return window > 0 || resting || (changed && cursor.epoch() > 0);
    }

    /** Records the failed deliveries of an offset in the window. */
    public void failed(long offset, Failures failures) {
        if (failures.unreadableSince().isEmpty() || cursor.failures.size() < MAX_STORED_WAITS) {
            cursor.fail(offset, failures);
            changed = true;
        }
    }

    /**
     * Settles an offset in the window for good.
     *
     * @param told the missed messages that its deliveries have reported
     */
    public void close(long offset, long told) {
        cursor.untold -= told;
        telling -= told;
        closeRange(offset, offset + 1);
    }

    /** Settles the offsets in the window from one up to, and without, another for good. */
    void closeRange(long from, long to) {
        cursor.close(from, to);
        window -= (int) (to - from);
        hasLongWait &= window > 0;
        changed = true;
    }

    /** Closes an offset in the window whose message is lost. A later delivery tells for it. */
    public void miss(long offset, long told) {
        close(offset, 0);
        telling -= told;
        countMissed(1);
    }

    private void countMissed(long count) {
        cursor.missed += count;
        cursor.untold += count;
        changed = true;
    }

    /** Returns the missed messages that no delivery reports yet; the caller's delivery does. */
    public long tell() {
        long news = cursor.untold - telling;
        telling = cursor.untold;
        return news;
    }

    /** Returns the number of missed messages that no settled delivery has reported. */
    public long untold() {
        return cursor.untold;
    }

    /** Returns the number of all missed messages, if the stream begins at an offset. */
    public long missed(long first) {
        return cursor.missed + cursor.open.count(position, first);
    }

    /** Returns the number of open offsets in a range that are not in the window. */
    public long unloaded(long from, long to) {
        return cursor.open.count(Math.max(position, from), to);
    }

    /** Counts the messages in the window that wait for their dead letters to be stored. */
    public void addDying(int change) {
        dying += change;
    }

    /** Returns whether the window has messages, and each of them is a copy. */
    public boolean canUnload() {
        return window > 0 && dying == 0 && !loading;
    }

    /** Empties the window, whose copies the caller has dropped. Their offsets stay open. */
    public void unload() {
        position = 0;
        window = 0;
        hasLongWait = false;
        telling = 0;
    }
}
