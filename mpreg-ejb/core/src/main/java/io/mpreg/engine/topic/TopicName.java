package io.mpreg.engine.topic;

import io.mpreg.wire.name.SegmentMatcher;
import io.mpreg.wire.name.TopicGrammar;
import org.jspecify.annotations.Nullable;

/**
 * A valid topic: 1 to 32 segments joined by dots, without wildcards.
 *
 * <p>It caches its segment keys for the topic table, so the text is parsed only once.
 *
 * <p><b>Threads.</b> Immutable.
 */
public final class TopicName implements Comparable<TopicName> {

    /** The first segment of the control plane, where only the node itself may publish. */
    public static final String CONTROL_PREFIX = "mpreg.";

    private final String value;
    private final int hash;
    private final boolean control;
    private final long[] keys;
    private final long @Nullable [] seconds;

    /**
     * Parses a topic.
     *
     * @throws io.mpreg.api.MpregRequestException {@link io.mpreg.api.ErrorCode#BAD_REQUEST} naming
     *     the segment and the reason
     */
    public TopicName(String value) {
        this.value = value;
        this.keys = new long[TopicGrammar.checkTopic(value)];
        SegmentKeys.of(value, keys);
        this.seconds = seconds();
        this.hash = value.hashCode();
        this.control = value.startsWith(CONTROL_PREFIX);
    }

    private long @Nullable [] seconds() {
        long all = 0;
        for (long key : keys) {
            all |= key;
        }
        if (all >= 0) {
            return null;
        }
        long[] found = new long[keys.length];
        int from = 0;
        for (int i = 0; i < keys.length; i++) {
            if (keys[i] < 0) {
                found[i] = SegmentKeys.second(value, from);
            }
            from = SegmentMatcher.end(value, from) + 1;
        }
        return found;
    }

    /**
     * Parses a topic.
     *
     * @throws io.mpreg.api.MpregRequestException {@link io.mpreg.api.ErrorCode#BAD_REQUEST} naming
     *     the segment and the reason
     */
    public static TopicName of(String value) {
        return new TopicName(value);
    }

    public String value() {
        return value;
    }

    /** Returns whether this topic belongs to the control plane. */
    public boolean isControl() {
        return control;
    }

    /** Returns the number of segments. */
    public int segments() {
        return keys.length;
    }

    /** Returns whether the first keys alone identify all segments. */
    public boolean isPlain() {
        return seconds == null;
    }

    /** Returns a segment's {@link SegmentKeys key}. */
    public long key(int segment) {
        return keys[segment];
    }

    /** Returns the second key of a segment whose key is negative. */
    public long second(int segment) {
        return seconds == null ? SegmentKeys.TEXT : seconds[segment];
    }

    /** Returns a segment's offset in the text. */
    public int start(int segment) {
        int from = 0;
        for (int i = 0; i < segment; i++) {
            from = value.indexOf('.', from) + 1;
        }
        return from;
    }

    @Override
    public int compareTo(TopicName other) {
        return value.compareTo(other.value);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof TopicName that && value.equals(that.value);
    }

    @Override
    public int hashCode() {
        return hash;
    }

    @Override
    public String toString() {
        return value;
    }
}
