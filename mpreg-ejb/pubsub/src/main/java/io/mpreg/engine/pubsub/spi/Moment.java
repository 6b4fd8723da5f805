package io.mpreg.engine.pubsub.spi;

/**
 * A place in the order of one node's publications and requests, which milliseconds cannot give.
 * Only the moments of one run can be compared.
 *
 * @param run a random number for the time from the node's start to its stop
 */
public record Moment(long run, long number) {

    /** Reads the text of {@link #toString}. */
    public static Moment parse(String text) {
        int dot = text.indexOf('.');
        return new Moment(
                Long.parseUnsignedLong(text.substring(0, dot), 16),
                Long.parseLong(text.substring(dot + 1)));
    }

    /** Returns the stored form. */
    @Override
    public String toString() {
        return Long.toHexString(run) + '.' + number;
    }
}
