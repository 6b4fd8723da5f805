package io.mpreg.engine.cache.cluster.protocol;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * That a key was written, or taken away, by somebody.
 *
 * @param key the key
 * @param stamp the write
 * @param state what is known of it
 * @param content what was written; there if and only if it is live
 */
public record WriteRecord(
        String key, WriteStamp stamp, State state, @Nullable WriteContent content) {

    /** What is known of a write. */
    public enum State {
        /** It is here. */
        LIVE,
        /** It took the entry away. */
        GONE,
        /** It is not here any more, although it may be at others: it made room or its time came. */
        EVICTED
    }

    public WriteRecord {
        Objects.requireNonNull(key, "key");
        Objects.requireNonNull(stamp, "stamp");
        if ((state == State.LIVE) != (content != null)) {
            throw new IllegalArgumentException(state + " with content " + content);
        }
    }

    public static WriteRecord live(String key, WriteStamp stamp, WriteContent content) {
        return new WriteRecord(key, stamp, State.LIVE, content);
    }

    public static WriteRecord gone(String key, WriteStamp stamp) {
        return new WriteRecord(key, stamp, State.GONE, null);
    }

    public boolean isLive() {
        return state == State.LIVE;
    }

    /** The same write, of which only the stamp is left. */
    public WriteRecord evicted() {
        return new WriteRecord(key, stamp, State.EVICTED, null);
    }
}
