package io.mpreg.wire.queue;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.codec.Compatibility;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.JsonException;

/**
 * The rejection of a delivery whose payload its consumer cannot decode. It asks for a dead letter,
 * as clients of earlier releases do. The queue recognises the reason, and first lets the message
 * wait for another version of the application.
 */
public final class UnreadablePayload {

    /** The start of the reason, which the error follows. */
    public static final String REASON = "not readable: ";

    private static final String WAITS = Refusal.unreadable("").reason();

    private UnreadablePayload() {}

    /** Returns the code and the text of a codec's failure. */
    public static String error(RuntimeException failure) {
        ErrorCode code =
                failure instanceof MpregException known ? known.code() : ErrorCode.CONVERSION;
        String text = failure.getMessage();
        return code.id()
                + ": "
                + (text == null || text.isEmpty() ? failure.getClass().getName() : text);
    }

    /** Returns the rejection for a codec's failure. */
    public static Refusal refusal(RuntimeException failure) {
        // Without the colon after its code, the queue takes it for an ordinary dead letter.
        return waits(failure)
                ? refusal(error(failure))
                : refusal(error(failure).replaceFirst(": ", " - "));
    }

    /** Returns whether the message waits for another version, as it does since 0.3.0. */
    public static boolean waits(RuntimeException failure) {
        return !(failure instanceof MpregException known
                && known.details().containsKey(Compatibility.KEY));
    }

    /**
     * Returns whether a subscriber that takes one case of a sealed type passes over the others.
     * Without strict checks, another method may share its name and wait for them.
     */
    public static boolean skipsOtherCases(SubscriptionSpec spec, Edition edition) {
        return !spec.shared() || edition.has(EditionOption.STRICT_CHECKS);
    }

    /** Returns whether a codec's failure only says that the value is another case of its type. */
    public static boolean isOtherCase(RuntimeException failure) {
        return failure instanceof MpregException known && known.details().containsKey("otherCase");
    }

    /** Returns the rejection for an {@link #error}. */
    public static Refusal refusal(String error) {
        return Refusal.deadLetter(REASON + error);
    }

    /** Returns whether a rejection says that the payload does not fit the consumer's type. */
    public static boolean is(Refusal refusal) {
        return refusal.action() == Refusal.Action.DEAD_LETTER && refusal.reason().startsWith(WAITS);
    }

    /**
     * Returns whether no other payload type would help: for malformed JSON, plain text and untyped
     * bytes. Any other content type may belong to an application's own codec.
     */
    public static boolean isGarbage(Payload payload) {
        if (!payload.isJson()) {
            return payload.contentType().startsWith("text/plain")
                    || payload.contentType().startsWith("application/octet-stream");
        }
        try {
            Json.check(payload.bytes());
            return false;
        } catch (JsonException malformed) {
            return true;
        }
    }
}
