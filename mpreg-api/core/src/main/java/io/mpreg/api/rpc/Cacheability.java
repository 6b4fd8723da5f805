package io.mpreg.api.rpc;

import io.mpreg.api.MpregRequestException;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;

/**
 * The caching rules for a function's results, which are cached by arguments.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param timeToLive the positive time for which a result may be reused
 * @param tags the tags that invalidate results in the region {@link #REGION}
 * @param dependsOn cache entries, as {@code region:key}, whose removal invalidates the results
 * @since 0.1
 */
public record Cacheability(Duration timeToLive, Set<String> tags, Set<String> dependsOn) {

    /** The cache region that holds results. */
    public static final String REGION = "rpc.results";

    /**
     * Validates and copies the rules.
     *
     * @throws MpregRequestException if the time to live is not positive
     */
    public Cacheability {
        Objects.requireNonNull(timeToLive, "timeToLive");
        if (timeToLive.isNegative() || timeToLive.isZero()) {
            throw MpregRequestException.field(
                    "timeToLive", "it must be positive, was " + timeToLive);
        }
        tags = Set.copyOf(tags);
        dependsOn = Set.copyOf(dependsOn);
    }
}
