package io.mpreg.engine.queue.backup;

import io.mpreg.api.Ulid;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.spi.StoredCopies;
import io.mpreg.engine.queue.spi.StoredHead;
import io.mpreg.engine.queue.spi.StreamStore;
import io.mpreg.engine.queue.state.QueueContents;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.LongStream;

/**
 * The copies that a queue had when a restore began, as eight bytes each. A restore leaves them out,
 * so it doubles nothing. Not thread-safe.
 */
final class PresentCopies {
    /** The group of a stream's retained messages. */
    static final int RETAINED = Long.SIZE;

    /** The offset from which no retained message is listed. */
    static final long NO_RETAINED = Long.MAX_VALUE;

    private static final int READ_MESSAGES = 2_048;
    private static final int READ_BYTES = 1 << 20;

    private final long[] keys;
    private final BitSet matched = new BitSet();

    /** The keys of the copies that have failed, died or been released. */
    private final Set<Long> progressed = new HashSet<>();

    /**
     * Lists the copies of a queue, and the retained messages of a stream from an offset on, which
     * it reads.
     */
    PresentCopies(LiveQueue queue, long retainedFrom) {
        LongStream.Builder all = LongStream.builder();
        QueueContents.Snapshot messages = queue.call(state -> new QueueContents.Snapshot(state, 0));
        for (QueueContents.Message listed = messages.next();
                listed != null;
                listed = messages.next()) {
            for (long rest = groups(listed.head()); rest != 0; rest &= rest - 1) {
                int group = Long.numberOfTrailingZeros(rest);
                long key = key(listed.head().id(), group);
                all.add(key);
                if (hasProgress(listed.head(), listed.copies(), group)) {
                    progressed.add(key);
                }
            }
        }
        if (retainedFrom != NO_RETAINED) {
            StreamStore log = queue.stream("a restore").store();
            for (long at = Math.max(retainedFrom, log.first()), end = log.next(); at < end; ) {
                at =
                        log.read(
                                at,
                                READ_MESSAGES,
                                READ_BYTES,
                                (offset, head, content) -> all.add(key(head.id(), RETAINED)));
            }
        }
        keys = all.build().toArray();
        Arrays.sort(keys);
    }

    /** Returns the groups of a message; a BROADCAST or QUORUM counts as one copy. */
    static long groups(StoredHead head) {
        return head.terms().isDirected() ? 1 : head.groups();
    }

    /** Returns whether a copy of a message has a state of its own in the store. */
    static boolean hasProgress(StoredHead head, StoredCopies copies, int group) {
        return head.terms().isDirected()
                ? !copies.equals(StoredCopies.FRESH)
                : copies.failed().containsKey(group) || copies.dead().containsKey(group);
    }

    boolean hadProgress(Ulid id, int group) {
        return progressed.contains(key(id, group));
    }

    /** Returns whether any group has a message, or a stream has retained it. */
    boolean matchInAnyGroup(Ulid id) {
        boolean found = false;
        for (int group = 0; group <= RETAINED; group++) {
            found |= match(id, group);
        }
        return found;
    }

    boolean isEmpty() {
        return keys.length == 0;
    }

    /**
     * Returns whether the queue has a copy. Each matches once, since a sender may give two messages
     * one id.
     */
    boolean match(Ulid id, int group) {
        long key = key(id, group);
        int at = Arrays.binarySearch(keys, key);
        if (at < 0) {
            return false;
        }
        while (at > 0 && keys[at - 1] == key) {
            at--;
        }
        at = matched.nextClearBit(at);
        if (at == keys.length || keys[at] != key) {
            return false;
        }
        matched.set(at);
        return true;
    }

    private static long key(Ulid id, int group) {
        return mixed(mixed(mixed(id.high()) ^ id.low()) ^ group);
    }

    /* The finalizer of SplitMix64. */
    private static long mixed(long value) {
        long bits = (value ^ value >>> 30) * 0xBF58476D1CE4E5B9L;
        bits = (bits ^ bits >>> 27) * 0x94D049BB133111EBL;
        return bits ^ bits >>> 31;
    }
}
