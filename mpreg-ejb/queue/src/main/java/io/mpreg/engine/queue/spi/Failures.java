package io.mpreg.engine.queue.spi;

import io.mpreg.api.Ulid;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The failed deliveries of a copy, and the pause before its next one.
 *
 * @param count their number
 * @param retryAge the age of the message, in milliseconds, at which the pause after the last one
 *     ends; 0 for no pause. An age needs no conversion between the clocks of two nodes. A pause
 *     takes the place of the delay that the message was sent with. A negative value is the
 *     complement of {@link #unreadableSince}.
 * @param error the beginning of the last one's text
 * @param move present if another queue may have the message too; the pause has no end then
 * @param crashes the deliveries during which the consumer or this node was lost. They are not in
 *     the count.
 */
public record Failures(int count, long retryAge, String error, Optional<Move> move, int crashes) {
    /** The failures of a copy that has not failed. */
    public static final Failures NONE = new Failures(0, 0);

    /** The age at which the pause of a released copy has ended. */
    public static final long RELEASED = 1;

    /**
     * The move of one message to another queue, whose outcome is not known.
     *
     * @param id the key by which the target knows the message
     * @param age the age of the message when the move began
     * @param delayed true if the message keeps the delay that it was sent with
     */
    public record Move(String target, Ulid id, long age, boolean delayed) {}

    /** Creates failures without crashes. */
    public Failures(int count, long retryAge, String error, Optional<Move> move) {
        this(count, retryAge, error, move, 0);
    }

    /** Creates failures without a text. */
    public Failures(int count, long retryAge) {
        this(count, retryAge, "", Optional.empty());
    }

    /** Creates failures without a text from their stored {@link #counts}. */
    public static Failures ofCounts(long counts, long retryAge) {
        return new Failures((int) counts, retryAge).withCrashes((int) (counts >>> Integer.SIZE));
    }

    /** Returns both counts as they are stored. Release 0.3.0 reads only the lower half. */
    public long counts() {
        return ((long) crashes << Integer.SIZE) | count;
    }

    public Failures withCrashes(int number) {
        return new Failures(count, retryAge, error, move, number);
    }

    /** Returns whether the delay that the message was sent with no longer applies. */
    public boolean endsDelay() {
        return count > 0 || retryAge != 0;
    }

    /**
     * Returns the age at which a consumer first failed to decode the message, if it waits for that
     * reason.
     */
    public OptionalLong unreadableSince() {
        return retryAge < 0 ? OptionalLong.of(~retryAge) : OptionalLong.empty();
    }
}
