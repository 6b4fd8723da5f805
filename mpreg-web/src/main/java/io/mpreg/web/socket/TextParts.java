package io.mpreg.web.socket;

import io.mpreg.engine.transport.spi.FrameReceiver;
import io.mpreg.wire.ws.FrameDecoder;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/**
 * Assembles text messages that the container delivers in parts. An oversized message is skipped, so
 * it neither fills memory nor ends the connection.
 *
 * <p><b>Not</b> safe for use by several threads.
 */
final class TextParts {

    private final FrameReceiver receiver;
    private final int limit;
    private ByteArrayOutputStream text = new ByteArrayOutputStream(0);
    private long bytes;
    private boolean skipping;

    TextParts(FrameReceiver receiver, int limit) {
        this.receiver = receiver;
        this.limit = limit;
    }

    void take(String part, boolean last) {
        byte[] utf8 = part.getBytes(StandardCharsets.UTF_8);
        if (last && bytes == 0) {
            receiver.frame(utf8);
            return;
        }
        bytes += utf8.length;
        if (!skipping && !hasRoom()) {
            startSkipping();
        }
        int size =
                skipping
                        ? Math.min(utf8.length, FrameDecoder.PREFIX_BYTES - text.size())
                        : utf8.length;
        text.write(utf8, 0, Math.max(0, size));
        if (last) {
            finish();
        } else {
            // A long message takes time, so each part counts as a sign of life.
            receiver.pong();
        }
    }

    private boolean hasRoom() {
        return bytes <= FrameDecoder.UNRESERVED_BYTES
                || (bytes <= limit && receiver.reserve(bytes));
    }

    private void startSkipping() {
        byte[] before = text.toByteArray();
        text = new ByteArrayOutputStream(0);
        text.write(before, 0, Math.min(before.length, FrameDecoder.PREFIX_BYTES));
        skipping = true;
        receiver.reserve(0);
    }

    private void finish() {
        byte[] all = text.toByteArray();
        long size = bytes;
        boolean skipped = skipping;
        text = new ByteArrayOutputStream(0);
        bytes = 0;
        skipping = false;
        if (skipped) {
            receiver.skipped(all, size);
        } else {
            receiver.frame(all);
            receiver.reserve(0);
        }
    }
}
