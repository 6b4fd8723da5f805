package io.mpreg.api.cache;

import io.mpreg.api.MpregException;
import io.mpreg.wire.name.SegmentEscape;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The names of guarded regions, which only one application in the server can use.
 *
 * <pre>{@code
 * CacheClient tokens = mpreg.cache(GuardedRegions.prefix("shop") + "tokens");
 * }</pre>
 *
 * <p>The name alone decides, so the guard holds before the region exists, on every node, and
 * whether or not the node is secured. Other applications, remote clients, administrators and other
 * clusters get {@link io.mpreg.api.ErrorCode#FORBIDDEN} for everything but the region's settings
 * and statistics. The region publishes no events, and its keys appear in no timeline or error text.
 *
 * <p>The guard does not hold against code that runs in the server and takes the application's name,
 * nor against a member of the cluster.
 *
 * <p><b>Threads.</b> Stateless.
 *
 * @since 0.3
 */
public final class GuardedRegions {

    private static final String START = "mpreg.guarded.";
    private static final Pattern NAME = Pattern.compile(Pattern.quote(START) + "([^.]+)\\.");

    private GuardedRegions() {}

    /**
     * Returns the start of the names of an application's guarded regions, such as {@code
     * mpreg.guarded.shop.}; a dot in the application's name becomes {@code %2E}.
     */
    public static String prefix(String application) {
        return START + SegmentEscape.segment(application) + '.';
    }

    /**
     * Returns the application in the name of a guarded region; empty for another name.
     *
     * @since 0.5
     */
    public static Optional<String> application(String region) {
        Matcher name = NAME.matcher(region);
        try {
            return name.lookingAt()
                    ? Optional.of(SegmentEscape.text(name.group(1)))
                    : Optional.empty();
        } catch (MpregException badEscape) {
            return Optional.empty();
        }
    }

    /** Returns whether a region is guarded. */
    public static boolean isGuarded(String region) {
        return region.startsWith(START);
    }
}
