package io.mpreg.jcache.codec;

import java.io.InvalidObjectException;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.Map;

/**
 * A limit on the work of hashing a deserialized graph. Sets that share their members can need
 * billions of steps although they take a few hundred bytes.
 */
final class NestingBudget {
    private static final long SPARE_STEPS = 2_000_000;
    private static final int STEPS_PER_BYTE = 16;

    private final long limit;

    /** The steps that hashing takes, for the collections that have been read. */
    private final IdentityHashMap<Object, Long> steps = new IdentityHashMap<>(4);

    /** Creates the budget of a stream with so many bytes. */
    NestingBudget(int size) {
        limit = SPARE_STEPS + (long) STEPS_PER_BYTE * size;
    }

    /** Returns whether an object is one of the JDK's collections, which hash all their members. */
    static boolean counts(Object object) {
        return !(object instanceof String)
                && object.getClass().getClassLoader() == null
                && (object instanceof Collection || object instanceof Map);
    }

    /** Books a collection that is complete, before the one that contains it hashes it. */
    void book(Object collection) throws InvalidObjectException {
        long sum;
        try {
            sum =
                    collection instanceof Map<?, ?> map
                            ? sum(map.keySet()) + sum(map.values())
                            : sum((Collection<?>) collection);
        } catch (RuntimeException unfinished) {
            // It wraps a collection that is still being read, and that is booked later.
            return;
        }
        if (sum > limit) {
            throw new InvalidObjectException(
                    "its collections contain each other more than " + limit + " times");
        }
        steps.put(collection, sum);
    }

    private long sum(Collection<?> members) {
        long sum = members.size();
        if (!steps.isEmpty() && sum <= limit) {
            for (Object member : members) {
                if (member != null && counts(member)) {
                    sum += steps.getOrDefault(member, 0L);
                }
            }
        }
        return sum;
    }
}
