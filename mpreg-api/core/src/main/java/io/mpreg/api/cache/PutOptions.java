package io.mpreg.api.cache;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * The options of a cache write.
 *
 * @param timeToLive overrides the region's time to live; 0 for no limit
 * @param tags the tags that can invalidate the entry
 * @param dependsOn keys of the same region, or {@code region:key}. The entry is dropped when one of
 *     them is removed, invalidated, evicted or expires. Overwriting one does not drop it; call
 *     {@link CacheClient#invalidateDependency} for that
 * @param cost the time it took to compute the value; for a loaded entry, the load time by default
 * @param ifAbsent whether to keep an existing entry
 * @param weight the charge against the region's byte limit, instead of the value's size; at least 0
 * @param quality any finite number, for {@link RegionSpec.Conflict#HIGHEST_QUALITY}; has no effect
 *     on a node without peers
 * @since 0.1
 */
public record PutOptions(
        Optional<Duration> timeToLive,
        Set<String> tags,
        Set<String> dependsOn,
        Duration cost,
        boolean ifAbsent,
        OptionalInt weight,
        double quality) {

    /** The default options. */
    public static final PutOptions NONE =
            new PutOptions(Optional.empty(), Set.of(), Set.of(), Duration.ZERO, false);

    /** Creates options with the default weight and quality. */
    public PutOptions(
            Optional<Duration> timeToLive,
            Set<String> tags,
            Set<String> dependsOn,
            Duration cost,
            boolean ifAbsent) {
        this(timeToLive, tags, dependsOn, cost, ifAbsent, OptionalInt.empty(), 0);
    }

    public PutOptions {
        Objects.requireNonNull(timeToLive, "timeToLive");
        tags = Set.copyOf(tags);
        dependsOn = Set.copyOf(dependsOn);
        Objects.requireNonNull(cost, "cost");
        Objects.requireNonNull(weight, "weight");
    }

    public PutOptions timeToLive(Duration life) {
        return with(Optional.of(life), tags, dependsOn, cost, ifAbsent);
    }

    public PutOptions tags(String... words) {
        return with(timeToLive, Set.of(words), dependsOn, cost, ifAbsent);
    }

    public PutOptions dependsOn(String... keys) {
        return with(timeToLive, tags, Set.of(keys), cost, ifAbsent);
    }

    public PutOptions cost(Duration computation) {
        return with(timeToLive, tags, dependsOn, computation, ifAbsent);
    }

    public PutOptions ifAbsent(boolean value) {
        return with(timeToLive, tags, dependsOn, cost, value);
    }

    public PutOptions weight(int bytes) {
        return new PutOptions(
                timeToLive, tags, dependsOn, cost, ifAbsent, OptionalInt.of(bytes), quality);
    }

    public PutOptions quality(double value) {
        return new PutOptions(timeToLive, tags, dependsOn, cost, ifAbsent, weight, value);
    }

    private PutOptions with(
            Optional<Duration> timeToLive,
            Set<String> tags,
            Set<String> dependsOn,
            Duration cost,
            boolean ifAbsent) {
        return new PutOptions(timeToLive, tags, dependsOn, cost, ifAbsent, weight, quality);
    }
}
