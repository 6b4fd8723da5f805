package io.mpreg.api.codec.jsonb;

import io.mpreg.wire.json.JsonCursor;
import io.mpreg.wire.json.JsonWriter;

/**
 * The prepared conversion of one declared type, straight between values and bytes. It covers the
 * usual values and texts, and throws for all others. The general mapping then produces the result
 * or the error, so a plan has no messages of its own.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
interface ValuePlan {

    /** The signal for a value or text that a plan does not cover. */
    final class Uncovered extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Uncovered() {
            super(null, null, false, false);
        }
    }

    /** Writes a value that is not null. */
    void write(JsonWriter out, Object value);

    /** Reads a value that is not null. */
    Object read(JsonCursor in);

    static void require(boolean covered) {
        if (!covered) {
            throw new Uncovered();
        }
    }
}
