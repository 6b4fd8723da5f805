package io.mpreg.engine.queue.spi;

import io.mpreg.api.Headers;
import io.mpreg.api.monitor.TraceContext;
import io.mpreg.wire.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Map;
import java.util.TreeMap;

/**
 * SHA-256 of a message's topic, payload and headers. The headers that tie a message to the action
 * that caused it are left out: they differ when the same message is sent again.
 */
public final class ContentFingerprint {

    private ContentFingerprint() {}

    public static DedupeKey.Sha256 of(MessageContent content) {
        MessageDigest digest = Sha256.digest();
        text(digest, content.topic().orElse(""));
        text(digest, content.payload().contentType());
        digest.update(length(content.payload().size()));
        digest.update(content.payload().bytes());
        Map<String, String> headers = new TreeMap<>(content.headers().values());
        headers.remove(Headers.CORRELATION_ID);
        headers.remove(Headers.TRACE_PARENT);
        headers.remove(TraceContext.TRACE_STATE);
        headers.remove(Headers.ROLES);
        headers.forEach(
                (name, value) -> {
                    text(digest, name);
                    text(digest, value);
                });
        ByteBuffer sum = ByteBuffer.wrap(digest.digest());
        return new DedupeKey.Sha256(sum.getLong(), sum.getLong(), sum.getLong(), sum.getLong());
    }

    private static void text(MessageDigest digest, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        digest.update(length(bytes.length));
        digest.update(bytes);
    }

    private static byte[] length(int length) {
        return ByteBuffer.allocate(4).putInt(length).array();
    }
}
