package io.mpreg.jcache.codec;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;

/** The short names of long texts. */
public final class Digests {

    private Digests() {}

    /** Returns the SHA-256 of a text's characters, in 43 characters. */
    public static String of(CharSequence text) {
        // UTF-8 would make all lone surrogates alike.
        ByteBuffer units = ByteBuffer.allocate(2 * text.length());
        units.asCharBuffer().put(text.toString());
        try {
            return Base64.getUrlEncoder()
                    .withoutPadding()
                    .encodeToString(MessageDigest.getInstance("SHA-256").digest(units.array()));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }
}
