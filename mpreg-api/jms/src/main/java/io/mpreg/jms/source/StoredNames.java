package io.mpreg.jms.source;

import io.mpreg.jms.destination.Destinations;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * The parts of the names of queues and locks that stand for client ids and subscriptions. Stored
 * queues have these names, so they must never change.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class StoredNames {

    private static final int MAX_PART = 72;
    private static final int DIGEST_BYTES = 12;

    private StoredNames() {}

    /** Returns the escaped text, or for a long one its beginning and a digest. It has no dot. */
    public static String part(String text) {
        String escaped = Destinations.escape(text);
        return escaped.length() <= MAX_PART
                ? escaped
                : escaped.substring(0, MAX_PART - 1 - 2 * DIGEST_BYTES) + '=' + digest(text);
    }

    static String digest(String text) {
        try {
            byte[] hash =
                    MessageDigest.getInstance("SHA-256")
                            .digest(text.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(hash, 0, DIGEST_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }
}
