package io.mpreg.engine.queue.spi.client;

import java.util.regex.Pattern;

/**
 * The ids of deliveries: a scope, a separator, and the delivery's number at the owner of its queue.
 * So the owner recognises an id that any node has made.
 */
public final class DeliveryIds {

    /** The separator after the number of a queue on the consumer's node. */
    public static final char LOCAL = '-';

    /** The separator after the number of an attachment to another node. */
    public static final char FORWARDED = '.';

    /** The separator of a FIRE_AND_FORGET delivery, of which the owner keeps no trace. */
    public static final char UNTRACKED = '_';

    /** A number that no delivery has. */
    private static final long NONE = -1;

    private static final int RADIX = 36;
    private static final Pattern OF_UNTRACKED = Pattern.compile("[0-9a-z]+_[0-9a-z]+");

    private DeliveryIds() {}

    public static String of(long scope, char separator, long number) {
        return Long.toString(scope, RADIX) + separator + Long.toString(number, RADIX);
    }

    /** Returns the part before the number in the ids of a queue on the consumer's node. */
    public static String localPrefix(int queue) {
        return Integer.toString(queue, RADIX) + LOCAL;
    }

    /** Returns the part before the number in the id of such a delivery; empty for any other id. */
    public static String localPrefix(String id) {
        return id.substring(0, id.lastIndexOf(LOCAL) + 1);
    }

    /** Returns whether an id is that of a FIRE_AND_FORGET delivery. */
    public static boolean isUntracked(String id) {
        return id.indexOf(UNTRACKED) >= 0 && OF_UNTRACKED.matcher(id).matches();
    }

    /** Returns the number in an id; for a malformed id, one that no delivery has. */
    public static long number(String id) {
        int start = Math.max(id.lastIndexOf(LOCAL), id.lastIndexOf(FORWARDED)) + 1;
        try {
            return start == 0 ? NONE : Long.parseLong(id, start, id.length(), RADIX);
        } catch (NumberFormatException e) {
            return NONE;
        }
    }
}
