package io.mpreg.api.spi;

import io.mpreg.wire.text.LogText;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Warnings about input that is accepted, and probably does not mean what its author thinks. Each
 * text is logged once, and at most 1,000 are.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @since 0.4
 */
public final class Advice {
    private static final System.Logger LOG = System.getLogger(Advice.class.getName());
    private static final int MAX_TEXTS = 1_000;
    private static final Set<String> GIVEN = ConcurrentHashMap.newKeySet();

    private Advice() {}

    /** Logs a warning, unless it was logged before. */
    public static void warn(String text) {
        warn(text, text);
    }

    /** Logs a warning, unless one of the same kind was logged before. */
    public static void warn(String kind, String text) {
        log(System.Logger.Level.WARNING, kind, text);
    }

    /**
     * Logs a hint that needs no action, unless it was logged before.
     *
     * @since 0.5
     */
    public static void inform(String text) {
        log(System.Logger.Level.INFO, text, text);
    }

    private static void log(System.Logger.Level level, String kind, String text) {
        if (GIVEN.size() < MAX_TEXTS && !GIVEN.contains(kind) && GIVEN.add(kind)) {
            LOG.log(
                    level,
                    LogText.message(text)
                            + (GIVEN.size() < MAX_TEXTS
                                    ? ""
                                    : " (no further such warnings are logged)"));
        }
    }
}
