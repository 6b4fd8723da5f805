package io.mpreg.bench.queue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;

/** The baseline of a durable write: overwrites a block of 4 KiB and forces it. */
public final class RawForce implements AutoCloseable {

    private static final int BLOCK = 4096;
    private static final int BLOCKS = 4096;
    private static final int PROBES = 500;

    private final FileChannel channel;
    private final ByteBuffer block = ByteBuffer.allocateDirect(BLOCK);
    private int at;

    private RawForce(Path file) throws IOException {
        channel = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        for (int i = 0; i < BLOCKS; i++) {
            channel.write(block.clear(), (long) i * BLOCK);
        }
        channel.force(true);
    }

    private void send() throws IOException {
        channel.write(block.clear(), (long) at * BLOCK);
        channel.force(false);
        at = (at + 1) % BLOCKS;
    }

    /** Returns the median time of a force in nanoseconds. */
    public static int nanos(Path folder) throws IOException {
        Path file = folder.resolve("probe");
        try (RawForce probe = new RawForce(file)) {
            long[] nanos = new long[PROBES];
            for (int i = 0; i < PROBES; i++) {
                long begun = System.nanoTime();
                probe.send();
                nanos[i] = System.nanoTime() - begun;
            }
            Arrays.sort(nanos);
            return (int) nanos[PROBES / 2];
        } finally {
            Files.delete(file);
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
