package io.mpreg.api.codec;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;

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

    /** The configuration key, and outside a server the system property. */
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
}
