package io.mpreg.api.cdi.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.wire.Sha256;
import io.mpreg.wire.transaction.OutboxOrder;
import java.util.Base64;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * The column {@code ORIGIN}: the UUID of {@link RowOwner#origin} in a packed form, a colon, and a
 * digest of the row's key. So the database finds the earlier rows of a key in a table that any
 * release has created. Two keys with one digest only wait for each other.
 *
 * <p>Releases before 0.6 have written the plain UUID. Such an <em>old</em> row has its key only in
 * its body. Both forms begin alike, with the <em>writer</em>.
 */
final class RowOrigin {

    static final int WRITER_LENGTH = 13;

    /** The length of the packed UUID: the writer, and the other ten bytes in Base64. */
    static final int OWNER_LENGTH = 27;

    /** The length of a key, with its colon. */
    static final int KEY_LENGTH = 9;

    static final String NO_KEY = ":00000000";

    private static final int KEY_DIGITS = 12;
    private static final Pattern PACKED = Pattern.compile(".{13}[A-Za-z0-9+/]{14}:.*");

    private RowOrigin() {}

    /** Returns the part of an origin before its key. */
    static String pack(String uuid) {
        return writer(uuid) + base64(uuid.substring(WRITER_LENGTH).replace("-", ""));
    }

    private static String base64(String hex) {
        return Base64.getEncoder().withoutPadding().encodeToString(HexFormat.of().parseHex(hex));
    }

    /** Returns the UUID in an origin of any release. */
    static String unpack(String origin) {
        if (!PACKED.matcher(origin).matches()) {
            return origin.strip();
        }
        String rest =
                HexFormat.of()
                        .formatHex(
                                Base64.getDecoder()
                                        .decode(origin.substring(WRITER_LENGTH, OWNER_LENGTH)));
        return String.join(
                "-", writer(origin), rest.substring(0, 4), rest.substring(4, 8), rest.substring(8));
    }

    /** Returns the writer of an origin, or of the start of one. */
    static String writer(String origin) {
        return origin.substring(0, Math.min(WRITER_LENGTH, origin.length())).strip();
    }

    static boolean isOld(String origin) {
        return !origin.startsWith(":", OWNER_LENGTH);
    }

    /** Returns the key in an origin that is not old. */
    static String key(String origin) {
        return origin.substring(OWNER_LENGTH);
    }

    /** Returns the key of an operation: its ordering key, or the id of its workflow. */
    static String key(DeferredOperation operation, String destination) {
        String key =
                operation instanceof DeferredOperation.Call
                        ? destination
                        : OutboxOrder.key(operation).orElse(null);
        return key == null
                ? NO_KEY
                : ":" + base64(Sha256.hex(key.getBytes(UTF_8)).substring(0, KEY_DIGITS));
    }
}
