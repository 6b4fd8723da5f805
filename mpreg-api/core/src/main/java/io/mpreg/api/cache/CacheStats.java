package io.mpreg.api.cache;

/**
 * The statistics of a region since it was created.
 *
 * @param hitRate hits divided by reads, from 0 to 1; 0 without reads
 * @param size the current number of entries
 * @param bytes the current size of the values
 * @param evictions the number of entries evicted
 * @param memoryEvictions the evictions caused by the node's memory budget rather than the region's
 *     capacity
 * @param refusals the writes that a region which never evicts had no room for
 * @since 0.1
 */
public record CacheStats(
        long hits,
        long misses,
        double hitRate,
        long size,
        long bytes,
        long loads,
        double averageLoadMs,
        long evictions,
        long expirations,
        long invalidations,
        long memoryEvictions,
        long refusals) {

    /** Creates statistics without refusals. */
    public CacheStats(
            long hits,
            long misses,
            double hitRate,
            long size,
            long bytes,
            long loads,
            double averageLoadMs,
            long evictions,
            long expirations,
            long invalidations,
            long memoryEvictions) {
        this(
                hits,
                misses,
                hitRate,
                size,
                bytes,
                loads,
                averageLoadMs,
                evictions,
                expirations,
                invalidations,
                memoryEvictions,
                0);
    }

    /** Creates statistics without memory evictions. */
    public CacheStats(
            long hits,
            long misses,
            double hitRate,
            long size,
            long bytes,
            long loads,
            double averageLoadMs,
            long evictions,
            long expirations,
            long invalidations) {
        this(
                hits,
                misses,
                hitRate,
                size,
                bytes,
                loads,
                averageLoadMs,
                evictions,
                expirations,
                invalidations,
                0);
    }
}
