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

    private final FrameReceiver session;
    private final int most;
    private ByteArrayOutputStream text = new ByteArrayOutputStream(0);
    private long bytes;
    private boolean left;

    /**
     * @param session gets the texts
     * @param most how many bytes one may have
     */
    TextParts(FrameReceiver session, int most) {
        this.session = session;
        this.most = most;
    }

    /** Takes a part. */
    void take(String part, boolean last) {
        byte[] utf8 = part.getBytes(StandardCharsets.UTF_8);
        if (last && bytes == 0) {
            session.frame(utf8);
            return;
        }
        bytes += utf8.length;
        if (!left && !hasRoom()) {
            leaveOut();
        }
        int size = left ? Math.min(utf8.length, FrameDecoder.BEGINNING - text.size()) : utf8.length;
        text.write(utf8, 0, Math.max(0, size));
        if (last) {
            whole();
        } else {
            // A text can take long: what comes of it is a sign of life.
            session.pong();
        }
    }

    private boolean hasRoom() {
        return bytes <= FrameDecoder.CREDIT || bytes <= most && session.holds(bytes);
    }

    private void leaveOut() {
        byte[] before = text.toByteArray();
        text = new ByteArrayOutputStream(0);
        text.write(before, 0, Math.min(before.length, FrameDecoder.BEGINNING));
        left = true;
        session.holds(0);
    }

    private void whole() {
        byte[] all = text.toByteArray();
        long size = bytes;
        boolean skipped = left;
        text = new ByteArrayOutputStream(0);
        bytes = 0;
        left = false;
        if (skipped) {
            session.skipped(all, size);
        } else {
            session.frame(all);
            session.holds(0);
        }
    }
}
