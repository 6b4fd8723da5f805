package io.mpreg.wire.transaction;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.transaction.DeferredOperation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/**
 * Committed rows of one writer, as a relay offers them to its node. Their queues recognise a
 * repeated row by the stamp, whichever relay and node it comes through.
 *
 * @param choices by operation, the queue that a strategy has chosen for it, as the node has named
 *     it in a refusal
 * @param takenOver true if another node may have had the rows lately. Those that only that node
 *     would recognise are then refused
 */
public record RowDelivery(
        DeliveryStamp stamp,
        List<DeferredOperation> operations,
        Map<Ulid, Integer> choices,
        boolean takenOver) {

    private static final String AT_ONCE = "atOnce";
    private static final String CHOICE = "choice";
    private static final String NOT_YET = "notYet";
    private static final String UNCERTAIN = "uncertain";
    private static final String UNSUPPORTED = "unsupported";

    /** Returns this delivery with only some of its operations. */
    public RowDelivery of(List<DeferredOperation> some) {
        return new RowDelivery(stamp, some, choices, takenOver);
    }

    /** Returns the refusal of a row that the relay should offer again without a pause. */
    public static MpregException again(String reason) {
        return MpregException.of(ErrorCode.UNAVAILABLE, reason, Map.of(AT_ONCE, true));
    }

    /** Returns the refusal of a row whose choice of a queue must be stored first. */
    public static MpregException storeFirst(int choice) {
        return MpregException.of(
                ErrorCode.UNAVAILABLE,
                "store the choice of a queue with the row, and deliver both",
                Map.of(AT_ONCE, true, CHOICE, choice));
    }

    /** Returns the refusal of a queue that lacks a row, which may therefore choose another. */
    public static MpregException withoutChoice(MpregException refusal) {
        return with(refusal, CHOICE, 0);
    }

    /** Returns the refusal of a row that must follow a refused one. */
    public static MpregException behind(MpregException earlier) {
        if (choice(earlier).isEmpty()) {
            return earlier;
        }
        Map<String, Object> details = new HashMap<>(earlier.details());
        details.remove(CHOICE);
        return MpregException.of(earlier.code(), String.valueOf(earlier.getMessage()), details);
    }

    /** Returns the refusal of a row that was taken over too early. */
    public static MpregException tooEarly() {
        return tooEarly(
                "the row waits for its own server until mpreg.client.outbox-takeover has passed");
    }

    /** Returns the refusal of a row that must wait, whichever node gets it. */
    public static MpregException tooEarly(String reason) {
        return MpregException.of(ErrorCode.UNAVAILABLE, reason, Map.of(NOT_YET, true));
    }

    /** Returns a refusal with the note that some target may have the row. */
    public static MpregException uncertain(MpregException refusal) {
        return with(refusal, UNCERTAIN, true);
    }

    private static MpregException with(MpregException refusal, String detail, Object value) {
        Map<String, Object> details = new HashMap<>(refusal.details());
        details.put(detail, value);
        return MpregException.of(
                refusal.code(), String.valueOf(refusal.getMessage()), details, refusal);
    }

    public static boolean isUncertain(MpregException refusal) {
        return Boolean.TRUE.equals(refusal.details().get(UNCERTAIN));
    }

    public static boolean isTooEarly(MpregException refusal) {
        return Boolean.TRUE.equals(refusal.details().get(NOT_YET));
    }

    /** Returns the failure of a whole delivery while some node could not recognise its rows. */
    public static MpregException unsupported() {
        return MpregException.of(
                ErrorCode.UNAVAILABLE,
                "a node of the cluster runs a release before 0.6.0; use transaction.deliver until all are upgraded",
                Map.of(UNSUPPORTED, true));
    }

    /** Returns whether a delivery has failed because the node or its cluster is too old. */
    public static boolean isUnsupported(MpregException failure) {
        return Boolean.TRUE.equals(failure.details().get(UNSUPPORTED))
                || "op".equals(failure.details().get("field"));
    }

    /** Returns whether a row should be offered again without a pause. */
    public static boolean isDueAtOnce(MpregException refusal) {
        return Boolean.TRUE.equals(refusal.details().get(AT_ONCE))
                || DeliveryStamp.supersededBy(refusal).isPresent();
    }

    /** Returns the choice that a refusal asks to store, which is negative; 0 stands for none. */
    public static OptionalInt choice(MpregException refusal) {
        return refusal.details().get(CHOICE) instanceof Number choice
                ? OptionalInt.of(choice.intValue())
                : OptionalInt.empty();
    }
}
