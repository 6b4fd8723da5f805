package io.mpreg.faults.rig;

import io.mpreg.bench.Await;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.function.Supplier;

/**
 * A stream that passes its bytes on after a delay, at any rate, as a long cable does. One thread
 * writes, and another one calls {@link #drain}.
 */
final class DelayLine extends OutputStream {

    /** The most writes that are under way. Beyond that, the writer waits. */
    private static final int CAPACITY = 4096;

    private record Chunk(long due, byte[] bytes) {}

    private final BlockingQueue<Chunk> chunks = new ArrayBlockingQueue<>(CAPACITY);
    private final Supplier<Duration> delay;

    DelayLine(Supplier<Duration> delay) {
        this.delay = delay;
    }

    @Override
    public void write(int octet) throws IOException {
        write(new byte[] {(byte) octet});
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        if (length > 0) {
            add(Arrays.copyOfRange(bytes, offset, offset + length));
        }
    }

    /** Ends {@link #drain} after the bytes that are under way. */
    @Override
    public void close() throws IOException {
        add(new byte[0]);
    }

    private void add(byte[] bytes) throws IOException {
        try {
            chunks.put(new Chunk(System.nanoTime() + delay.get().toNanos(), bytes));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    /** Writes the bytes to a stream when they are due, until this one is closed. */
    void drain(OutputStream to) throws IOException, InterruptedException {
        for (Chunk chunk = chunks.take(); chunk.bytes.length > 0; chunk = chunks.take()) {
            Await.time(chunk.due);
            to.write(chunk.bytes);
        }
    }
}
