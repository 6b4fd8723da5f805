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

    public JsonException(String reason) {
        this("", reason);
    }

    private JsonException(String place, String reason) {
        super(place.isEmpty() ? reason : place + ": " + reason);
        this.place = place;
        this.reason = reason;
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
        return new JsonException(field + dot + place, reason);
    }

    /** Returns this failure with an array index prepended to its path. */
    public JsonException in(int index) {
        return in("[" + index + "]");
    }
}
