package io.mpreg.web.socket;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A model of Open Liberty's upgraded stream. It writes full blocks asynchronously and flushes the
 * rest with a blocking call.
 */
final class LibertyStream extends ServletOutputStream {

    private static final int BLOCK = 32 << 10;

    private final ByteArrayOutputStream gathered = new ByteArrayOutputStream();
    private final ByteArrayOutputStream socket = new ByteArrayOutputStream();
    private byte @Nullable [] pending;
    private byte[] rest = {};
    private int room;
    private boolean misused;
    private boolean allowed;
    private boolean asked;
    private boolean broken;
    private boolean waited;
    private @Nullable WriteListener listener;

    /** Creates a stream whose socket buffers hold {@code room} unread bytes. */
    LibertyStream(int room) {
        this.room = room;
    }

    /** Returns whether a write would have blocked. */
    boolean hasWaited() {
        return waited;
    }

    void breaks() {
        broken = true;
    }

    /** Reads bytes as the peer, which frees buffer space. */
    byte[] read(int most) {
        byte[] all = socket.toByteArray();
        int size = Math.min(most, all.length);
        byte[] some = Arrays.copyOf(all, size);
        socket.reset();
        socket.write(all, size, all.length - size);
        room += size;
        byte[] waiting = pending;
        if (waiting != null && waiting.length <= room) {
            pending = null;
            put(waiting);
            byte[] more = rest;
            rest = new byte[0];
            gather(more);
            if (pending == null && asked) {
                asked = false;
                tell();
            }
        }
        return some;
    }

    private void tell() {
        try {
            allowed = true;
            Objects.requireNonNull(listener).onWritePossible();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public boolean isReady() {
        allowed = pending == null;
        asked |= !allowed;
        return allowed;
    }

    @Override
    public void setWriteListener(WriteListener events) {
        listener = events;
    }

    @Override
    public void write(int b) {
        misused = true;
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        misused |= !allowed;
        allowed = false;
        if (broken) {
            throw new IOException("broken");
        }
        gather(Arrays.copyOfRange(bytes, from, from + length));
    }

    private void gather(byte[] bytes) {
        int at = 0;
        while (at < bytes.length && pending == null) {
            int some = Math.min(bytes.length - at, BLOCK - gathered.size());
            gathered.write(bytes, at, some);
            at += some;
            if (gathered.size() == BLOCK) {
                byte[] block = gathered.toByteArray();
                gathered.reset();
                if (block.length <= room) {
                    put(block);
                } else {
                    pending = block;
                }
            }
        }
        rest = Arrays.copyOfRange(bytes, at, bytes.length);
    }

    @Override
    public void flush() {
        if (pending == null) {
            waited |= gathered.size() > room;
            put(gathered.toByteArray());
            gathered.reset();
        }
    }

    private void put(byte[] bytes) {
        socket.writeBytes(bytes);
        room -= bytes.length;
    }

    /** Fails if the stream was misused. An assertion inside a write would be swallowed. */
    void verify() {
        assertThat(misused).as("wrote without isReady, or a single byte").isFalse();
    }
}
