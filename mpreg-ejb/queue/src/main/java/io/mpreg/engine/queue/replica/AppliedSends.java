package io.mpreg.engine.queue.replica;

import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** The results of the sends in one applied entry, by the ordinals of their attachments. */
final class AppliedSends {
    private static final long[] NONE = new long[0];

    private @Nullable BitSet repeats;

    /** Each offset plus one, so that 0 stands for none. */
    private long[] offsets = NONE;

    void repeated(int ordinal) {
        if (repeats == null) {
            repeats = new BitSet();
        }
        repeats.set(ordinal);
    }

    /** Returns whether a message was stored before. */
    boolean isRepeat(int ordinal) {
        return repeats != null && repeats.get(ordinal);
    }

    void offset(int ordinal, long offset) {
        if (ordinal >= offsets.length) {
            offsets = Arrays.copyOf(offsets, ordinal * 2 + 4);
        }
        offsets[ordinal] = offset + 1;
    }

    /** Returns the offset of a message, or {@link StreamStates#NO_OFFSET}. */
    long offset(int ordinal) {
        return ordinal < offsets.length ? offsets[ordinal] - 1 : StreamStates.NO_OFFSET;
    }
}
