package io.mpreg.engine.journal.disk;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/** A file of the file system. */
final class ChannelFile implements DiskFile {

    private static final int COMPARED = 64;

    private final AsynchronousFileChannel channel;
    private final Path opened;

    /** The identity of the file in its file system; null where there is none. */
    private volatile @Nullable Object key;

    private volatile long lastWrite;

    private ChannelFile(Path path, OpenOption... options) throws IOException {
        channel = UninterruptibleChannels.open(path, options);
        key = key(path);
        opened = path;
    }

    static ChannelFile open(Path path) throws IOException {
        return new ChannelFile(path, StandardOpenOption.READ, StandardOpenOption.WRITE);
    }

    static ChannelFile create(Path path) throws IOException {
        return new ChannelFile(
                path,
                StandardOpenOption.CREATE_NEW,
                StandardOpenOption.READ,
                StandardOpenOption.WRITE);
    }

    @Override
    public int read(ByteBuffer into, long offset) throws IOException {
        int total = 0;
        while (into.hasRemaining()) {
            int read = result(channel.read(into, offset + total));
            if (read < 0) {
                break;
            }
            total += read;
        }
        return total;
    }

    @Override
    public void write(ByteBuffer from, long offset) throws IOException {
        long at = offset;
        while (from.hasRemaining()) {
            int written;
            try {
                written = result(channel.write(from, at));
            } catch (IOException e) {
                throw NoSpace.confirmed(e, opened, from.remaining());
            }
            if (written <= 0) {
                throw new EOFException("nothing could be written at " + at);
            }
            at += written;
        }
        lastWrite = offset;
    }

    @Override
    public void force() throws IOException {
        channel.force(false);
    }

    @Override
    public long size() throws IOException {
        return channel.size();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }

    /**
     * Returns whether a path leads to this file. Some network file systems change the identity of
     * an open file; the last bytes written decide in that case.
     */
    boolean isAt(Path path) {
        try {
            Object now = key(path);
            if (!Objects.equals(key, now)) {
                if (!endsAlike(path)) {
                    return false;
                }
                key = now;
            }
            return true;
        } catch (NoSuchFileException e) {
            return false;
        } catch (IOException e) {
            // The answer is unknown. An unwritable file will fail on its own.
            return true;
        }
    }

    private boolean endsAlike(Path path) throws IOException {
        try (ChannelFile other = new ChannelFile(path, StandardOpenOption.READ)) {
            ByteBuffer own = ByteBuffer.allocate(COMPARED);
            ByteBuffer its = ByteBuffer.allocate(COMPARED);
            read(own, lastWrite);
            other.read(its, lastWrite);
            return own.flip().equals(its.flip());
        }
    }

    private static @Nullable Object key(Path path) throws IOException {
        return Files.readAttributes(path, BasicFileAttributes.class).fileKey();
    }

    /**
     * Returns the result of an operation. On Windows it ends on another thread, and an interrupt of
     * the sender's must not fail the journal for everybody.
     */
    static int result(Future<Integer> operation) throws IOException {
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return operation.get();
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException cause) {
                throw cause;
            }
            throw new IOException(e.getCause());
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
