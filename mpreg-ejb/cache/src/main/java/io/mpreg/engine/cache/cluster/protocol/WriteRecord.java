package io.mpreg.engine.cache.cluster.protocol;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A replicated write or removal of a key.
 *
 * @param content present if and only if the state is LIVE
 */
public record WriteRecord(
        String key, WriteStamp stamp, State state, @Nullable WriteContent content) {

    /** The local state of a write. */
    public enum State {
        /** This node has the content. */
        LIVE,
        /** The write removed the entry. */
        GONE,
        /** The content was evicted or expired here; peers may still have it. */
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

    /** Returns this write without its content. */
    public WriteRecord evicted() {
        return new WriteRecord(key, stamp, State.EVICTED, null);
    }
}
