package io.mpreg.api.cache;

import java.util.Objects;

/**
 * A key that differs between two nodes, as {@link CacheClient#check} reports it.
 *
 * @param key the key
 * @param kind the kind of difference
 * @param node the peer that differs from the queried node
 * @since 0.1
 */
public record CacheDifference(String key, Kind kind, String node) {

    /** The kinds of difference. */
    public enum Kind {
        /** The nodes have different entries. */
        VALUE,
        /** The queried node has no entry. */
        MISSING_HERE,
        /** The peer has no entry. */
        MISSING_THERE
    }

    public CacheDifference {
        Objects.requireNonNull(key, "key");
        Objects.requireNonNull(kind, "kind");
        Objects.requireNonNull(node, "node");
    }
}
