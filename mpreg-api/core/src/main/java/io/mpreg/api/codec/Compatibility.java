package io.mpreg.api.codec;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.cache.GuardedRegions;
import io.mpreg.api.spi.Advice;

/**
 * The release whose behaviour a client gets where releases contradict each other. The client's
 * {@linkplain Codecs#compatible codec} carries it.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @since 0.4
 */
public enum Compatibility {
    /** The behaviour since 0.3.0. */
    CURRENT,

    /** The behaviour of 0.1.0 and 0.2.0. */
    V0_2;

    /** The release whose behaviour the client keeps, also as a system property outside a server. */
    public static final String KEY = "mpreg.client.compatibility";

    /**
     * Reads the value of {@link #KEY}; an empty one is the default.
     *
     * @throws MpregException {@link ErrorCode#BAD_CONFIGURATION} for an unknown release
     */
    public static Compatibility of(String release) {
        return switch (release.strip().replaceFirst("^[\"']?v?(\\d\\.\\d)(?:\\.0)?[\"']?$", "$1")) {
            case "0.1", "0.2" -> V0_2;
            case "", "0.3", "0.4" -> CURRENT;
            default ->
                    throw MpregException.of(
                            ErrorCode.BAD_CONFIGURATION,
                            KEY + " is '" + release + "'; write 0.2, or leave it out");
        };
    }

    /**
     * Returns the name of a region at the node. 0.2.0 had no guarded regions, so its programs get
     * an open region beside the guarded one.
     */
    public String region(String name) {
        if (this == CURRENT || !GuardedRegions.isGuarded(name)) {
            return name;
        }
        String open = name.replaceFirst("\\.", "-");
        Advice.warn(
                "with "
                        + KEY
                        + "=0.2, regions that begin with mpreg.guarded. are open to all, and are named mpreg-guarded. at the node");
        return open;
    }
}
