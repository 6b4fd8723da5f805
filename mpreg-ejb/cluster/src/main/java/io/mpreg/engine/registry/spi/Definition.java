package io.mpreg.engine.registry.spi;

import io.mpreg.api.Ulid;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/**
 * One entry of the registry.
 *
 * @param ids its random id, which a name that is made again does not share, followed by the ids of
 *     the definitions that were merged into it
 * @param version the log index of its last change; 0 while it is provisional
 * @param value the content, in the format of its kind; it must not be modified
 */
public record Definition(List<Long> ids, long version, byte[] value) {
    /** The ids of an untracked definition. No random id is 0. */
    public static final List<Long> UNTRACKED = List.of(0L);

    public Definition {
        ids = List.copyOf(ids);
    }

    /** Creates a definition that no registry has agreed on. */
    public static Definition provisional(long id, byte[] value) {
        return new Definition(List.of(id), 0, value);
    }

    /** Returns an id that is as unique as a ULID. */
    public static long idOf(Ulid unique) {
        return new SplittableRandom(unique.high() * 31 + unique.low()).nextLong(1, Long.MAX_VALUE);
    }

    public long id() {
        return ids.get(0);
    }

    /**
     * Returns whether it is one of a {@link Tenure}. These come and go too often for a tombstone
     * each, so an import can bring a removed one back.
     */
    public boolean isUntracked() {
        return ids.equals(UNTRACKED);
    }

    public boolean isProvisional() {
        return version == 0;
    }

    /** Returns whether another definition has the same ids and content. */
    public boolean saysTheSame(Definition other) {
        return ids.equals(other.ids) && Arrays.equals(value, other.value);
    }
}
