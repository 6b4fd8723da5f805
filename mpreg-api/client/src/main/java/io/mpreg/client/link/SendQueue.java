package io.mpreg.client.link;

import io.mpreg.api.MpregLimitException;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/**
 * The send queue of a JDK WebSocket, which allows one send at a time. Messages that queue up
 * meanwhile are joined into one frame.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. The sink gets one frame at a time and
 * calls {@link #sent} when it is done.
 */
final class SendQueue {

    /** The retry delay advised when the queue is full. */
    static final long RETRY_AFTER_MS = 10;

    private final int maxFrames;
    private final int maxBytes;
    private final int batchBytes;
    private final Consumer<byte[]> sink;
    private volatile BatchFraming join = BatchFraming.JSON;
    private final Deque<byte[]> waiting = new ArrayDeque<>();
    private int bytes;
    private boolean sending;

    SendQueue(int maxFrames, int maxBytes, int batchBytes, Consumer<byte[]> sink) {
        this.maxFrames = maxFrames;
        this.maxBytes = maxBytes;
        this.batchBytes = batchBytes;
        this.sink = sink;
    }

    /** Sets the batch format. Call it before the first send. */
    void join(BatchFraming how) {
        join = how;
    }

    void send(byte[] frame) {
        synchronized (waiting) {
            if (sending) {
                enqueue(frame);
                return;
            }
            sending = true;
        }
        sink.accept(join.lone(frame));
    }

    private void enqueue(byte[] frame) {
        if (waiting.size() >= maxFrames) {
            throw MpregLimitException.refusal(
                    "too many frames wait for the connection", maxFrames, RETRY_AFTER_MS);
        }
        if (bytes + frame.length > maxBytes && !waiting.isEmpty()) {
            throw MpregLimitException.refusal(
                    "too many bytes wait for the connection", maxBytes, RETRY_AFTER_MS);
        }
        waiting.add(frame);
        bytes += frame.length;
    }

    /** Sends the next frame, now that the sink is free. */
    void sent() {
        byte[] next;
        synchronized (waiting) {
            if (waiting.isEmpty()) {
                sending = false;
                return;
            }
            next = gathered();
        }
        sink.accept(next);
    }

    private byte[] gathered() {
        byte[] first = waiting.remove();
        bytes -= first.length;
        if (waiting.isEmpty() || first.length + waiting.peek().length > batchBytes) {
            return join.lone(first);
        }
        ByteArrayOutputStream batch = new ByteArrayOutputStream();
        join.begin(batch);
        batch.writeBytes(first);
        while (!waiting.isEmpty() && batch.size() + waiting.peek().length <= batchBytes) {
            byte[] frame = waiting.remove();
            bytes -= frame.length;
            join.next(batch);
            batch.writeBytes(frame);
        }
        join.end(batch);
        return batch.toByteArray();
    }
}
