package io.mpreg.engine.consensus.spi;

import java.util.Comparator;

/**
 * The last entry of a log. Of two logs, the one with the later end has all that was committed in
 * both.
 */
public record LogEnd(int term, long index) {
    public static final Comparator<LogEnd> ORDER =
            Comparator.comparingInt(LogEnd::term).thenComparingLong(LogEnd::index);
}
