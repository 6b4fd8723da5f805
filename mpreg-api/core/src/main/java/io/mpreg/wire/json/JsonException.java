package io.mpreg.wire.json;

/**
 * Malformed JSON, or a value of the wrong shape. The message gives the place and the reason.
 *
 * <p>The place is the path to the invalid part, such as {@code lines[3].count}; it is empty for the
 * whole value.
 */
public final class JsonException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String place;
    private final String reason;
    private final boolean otherCase;

    public JsonException(String reason) {
        this("", reason, false);
    }

    /** Returns the failure for an array of several items in the place of one value. */
    public static JsonException severalValues() {
        return new JsonException("one value is needed, and this is a list of several");
    }

    /** Creates the failure for a value that is another case of the wanted type's hierarchy. */
    public static JsonException otherCase(String reason) {
        return new JsonException("", reason, true);
    }

    private JsonException(String place, String reason, boolean otherCase) {
        super(place.isEmpty() ? reason : place + ": " + reason);
        this.place = place;
        this.reason = reason;
        this.otherCase = otherCase;
    }

    /** Returns whether the whole value is {@linkplain #otherCase another case}. */
    public boolean isOtherCase() {
        return otherCase;
    }

    /** Returns the path to the invalid part. */
    public String place() {
        return place;
    }

    /** Returns the message without the place. */
    public String reason() {
        return reason;
    }

    /** Returns this failure with a field name prepended to its path. */
    public JsonException in(String field) {
        String dot = place.isEmpty() || place.charAt(0) == '[' ? "" : ".";
        return new JsonException(field + dot + place, reason, false);
    }

    /** Returns this failure with an array index prepended to its path. */
    public JsonException in(int index) {
        return in("[" + index + "]");
    }
}
