package io.mpreg.engine.transport;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;

/**
 * Formats timestamps as ISO-8601 in UTC, always with milliseconds.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class TimestampFormat {

    private static final DateTimeFormatter SECONDS =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.").withZone(ZoneOffset.UTC);

    private volatile Known known = new Known(0, SECONDS.format(Instant.EPOCH));

    /** The most recently formatted second, which most timestamps share. */
    private record Known(long second, String text) {}

    public String text(Instant time) {
        long second = time.getEpochSecond();
        Known last = known;
        if (last.second() != second) {
            last = new Known(second, SECONDS.format(time));
            known = last;
        }
        int millis = time.getNano() / 1_000_000;
        char[] end = {
            (char) ('0' + millis / 100),
            (char) ('0' + millis / 10 % 10),
            (char) ('0' + millis % 10),
            'Z'
        };
        return last.text().concat(new String(end));
    }
}
