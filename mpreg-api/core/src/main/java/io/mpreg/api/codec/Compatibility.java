package io.mpreg.api.codec;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.cache.GuardedRegions;
import io.mpreg.api.spi.Advice;
import io.mpreg.wire.text.SavedText;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The release that a program was written for. It selects the defaults of its {@link
 * io.mpreg.api.edition.Edition}.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @since 0.4
 */
public enum Compatibility {
    /** Edition 0.4, which a program has if it names none. */
    CURRENT("0.4"),

    /** Edition 0.2, also for programs of 0.1.0. */
    V0_2("0.2"),

    /**
     * Edition 0.3.
     *
     * @since 0.5
     */
    V0_3("0.3"),

    /**
     * Edition 0.5.
     *
     * @since 0.5
     */
    V0_5("0.5"),

    /**
     * Edition 0.6.
     *
     * @since 0.6
     */
    V0_6("0.6");

    /**
     * The release that the application was written for, from {@code 0.2} to {@code 0.6}. It sets
     * the defaults of further keys. See {@code docs/reference/editions.md}. Default: {@code 0.4}.
     */
    public static final String KEY = "mpreg.client.compatibility";

    private static final Pattern VERSION =
            Pattern.compile("[\"']?[vV]?(\\d{1,4}\\.\\d{1,4})(?:\\.\\d+)?[\"']?");

    private final String number;

    Compatibility(String number) {
        this.number = number;
    }

    /**
     * Returns all editions in the order of their releases.
     *
     * @since 0.5
     */
    public static List<Compatibility> oldestFirst() {
        return List.of(V0_2, V0_3, CURRENT, V0_5, V0_6);
    }

    /**
     * Returns its value of {@link #KEY}.
     *
     * @since 0.5
     */
    public String number() {
        return number;
    }

    /**
     * Reads the value of {@link #KEY}; an empty one is the default.
     *
     * @throws MpregException {@link ErrorCode#BAD_CONFIGURATION} for an unknown release
     */
    public static Compatibility of(String release) {
        String text = SavedText.strip(release);
        if (text.isEmpty()) {
            return CURRENT;
        }
        Matcher version = VERSION.matcher(text);
        String named = version.matches() ? version.group(1) : "";
        for (Compatibility known : values()) {
            if (known.number.equals(named.equals("0.1") ? V0_2.number : named)) {
                return known;
            }
        }
        throw MpregException.of(
                ErrorCode.BAD_CONFIGURATION,
                "%s is '%s', which %s write 0.2, 0.3, 0.4, 0.5 or 0.6"
                        .formatted(
                                KEY,
                                text,
                                named.isEmpty()
                                        ? "is no edition;"
                                        : "this version of MPREG does not know; upgrade MPREG, or"));
    }

    /**
     * Returns the name of a region at the node. 0.2.0 had no guarded regions, so its programs get
     * an open region beside the guarded one.
     */
    public String region(String name) {
        if (this != V0_2 || !GuardedRegions.isGuarded(name)) {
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
