package io.mpreg.api.cdi.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.wire.Sha256;
import io.mpreg.wire.transaction.OutboxOrder;

/**
 * The column {@code ORIGIN}: the writer of a row, a colon, and a digest of the row's key. So the
 * database finds the earlier rows of a key in a table that any release has created. Two keys with
 * one digest only wait for each other.
 *
 * <p>Releases before 0.6 have written the UUID of {@link RowOwner#origin}, which begins with the
 * same writer. Such an <em>old</em> row has its key only in its body.
 */
final class RowOrigin {
    static final int WRITER_LENGTH = 23;

    /** The length of a key, with its colon. */
    static final int KEY_LENGTH = 13;

    static final String NO_KEY = ":000000000000";

    private RowOrigin() {}

    /** Returns the writer of an origin, or of the start of one. */
    static String writer(String origin) {
        return origin.substring(0, Math.min(WRITER_LENGTH, origin.length())).strip();
    }

    static boolean isOld(String origin) {
        return !origin.startsWith(":", WRITER_LENGTH);
    }

    /** Returns the key in an origin that is not old. */
    static String key(String origin) {
        return origin.substring(WRITER_LENGTH);
    }

    /** Returns the key of an operation: its ordering key, or the id of its workflow. */
    static String key(DeferredOperation operation, String destination) {
        String key =
                operation instanceof DeferredOperation.Call
                        ? destination
                        : OutboxOrder.key(operation).orElse(null);
        return key == null
                ? NO_KEY
                : ":" + Sha256.hex(key.getBytes(UTF_8)).substring(0, KEY_LENGTH - 1);
    }
}
