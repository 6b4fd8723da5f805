package io.mpreg.engine.cache.store;

import io.mpreg.engine.cache.spi.KeyRef;
import io.mpreg.wire.cache.EntryOrigin;
import java.time.Duration;
import java.util.Set;

/**
 * The attributes of an entry besides its key and value.
 *
 * @param tags the tags that can invalidate it
 * @param inputs the keys it depends on
 * @param cost the time it took to compute
 * @param weight its charge against the byte limit, or {@link #BY_SIZE}
 * @param quality its rank in a conflict
 * @param expires whether the deadline applies
 * @param deadline the expiry time on the monotonic clock, in nanoseconds
 * @param lifetime the identity of the deadline on all nodes: its value on the node that set it
 * @param origin the {@link EntryOrigin} of the value
 */
public record EntryAttributes(
        Set<String> tags,
        Set<KeyRef> inputs,
        Duration cost,
        int weight,
        double quality,
        boolean expires,
        long deadline,
        long lifetime,
        String origin) {

    /** The weight that stands for the size of the value. */
    public static final int BY_SIZE = -1;

    /** The default attributes: no tags, inputs or deadline. */
    public static final EntryAttributes PLAIN =
            new EntryAttributes(Set.of(), Set.of(), Duration.ZERO, BY_SIZE, 0, false, 0, 0);

    /** Creates attributes from tags that may include the origin, as clients and peers send them. */
    public EntryAttributes(
            Set<String> tags,
            Set<KeyRef> inputs,
            Duration cost,
            int weight,
            double quality,
            boolean expires,
            long deadline,
            long lifetime) {
        this(
                EntryOrigin.with(tags, EntryOrigin.NONE),
                inputs,
                cost,
                weight,
                quality,
                expires,
                deadline,
                lifetime,
                EntryOrigin.in(tags));
    }

    /** Returns the tags together with the origin, as they are sent to other nodes. */
    public Set<String> sentTags() {
        return EntryOrigin.with(tags, origin);
    }

    /** Returns whether a reader of that origin may have the value. */
    public boolean fits(String reader) {
        return EntryOrigin.fits(origin, reader);
    }

    /** Returns these attributes for a value that an atomic operation has changed. */
    public EntryAttributes withoutOrigin() {
        return origin.isEmpty()
                ? this
                : new EntryAttributes(
                        tags, inputs, cost, weight, quality, expires, deadline, lifetime);
    }

    /** Returns the remaining nanoseconds, at least 0; {@link Long#MAX_VALUE} without a deadline. */
    public long lifeAt(long now) {
        return expires ? Math.max(0, deadline - now) : Long.MAX_VALUE;
    }

    /** Returns a copy with a deadline. */
    public EntryAttributes expiringAfter(Duration life, long now) {
        long end = now + nanos(life);
        return new EntryAttributes(tags, inputs, cost, weight, quality, true, end, end, origin);
    }

    /** Returns a copy with a new lifetime; 0 for no limit. */
    public EntryAttributes living(Duration life, long now) {
        return life.isZero() ? endingWith(PLAIN) : expiringAfter(life, now);
    }

    /** Returns whether these have the lifetime of others, but an earlier deadline. */
    public boolean endBefore(EntryAttributes other) {
        return expires
                && other.expires
                && lifetime == other.lifetime
                && deadline - other.deadline < 0;
    }

    /** Returns a copy with the deadline of others. */
    public EntryAttributes endingWith(EntryAttributes other) {
        return new EntryAttributes(
                tags,
                inputs,
                cost,
                weight,
                quality,
                other.expires,
                other.deadline,
                other.lifetime,
                origin);
    }

    /** Converts a duration to nanoseconds, capped at a hundred years. */
    public static long nanos(Duration duration) {
        Duration most = Duration.ofDays(36_500);
        return (duration.compareTo(most) > 0 ? most : duration).toNanos();
    }

    /** Returns whether this is the {@link #PLAIN} instance. */
    @SuppressWarnings("ReferenceEquality") // a shortcut: an equal instance takes the general path
    public boolean isPlain() {
        return this == PLAIN;
    }
}
