package io.mpreg.web.socket;

import io.mpreg.engine.transport.spi.FrameReceiver;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/**
 * Puts together the texts that a server hands over in parts as they come, so that one which is too
 * long takes no memory and costs nobody the connection.
 *
 * <p><b>Not</b> safe for use by several threads.
 */
final class TextParts {

    private final FrameReceiver receiver;
    private final int most;
    private ByteArrayOutputStream text = new ByteArrayOutputStream(0);
    private long bytes;
    private boolean skipping;

    /**
     * @param session gets the texts
     * @param most how many bytes one may have
     */
    TextParts(FrameReceiver session, int most) {
        this.receiver = session;
        this.most = most;
    }

    /** Takes a part. */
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
            // A text can take long: what comes of it is a sign of life.
            receiver.pong();
        }
    }

    private boolean hasRoom() {
        return bytes <= FrameDecoder.UNRESERVED_BYTES || bytes <= most && receiver.reserve(bytes);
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
