package io.mpreg.engine.journal.disk;

import java.io.IOException;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * The factory of all channels of a journal.
 *
 * <p>A {@code FileChannel} closes and fails the operation when its thread is interrupted. An {@code
 * AsynchronousFileChannel} does neither, and with a direct executor its operations are blocking.
 */
final class UninterruptibleChannels {

    private static final DirectExecutor CALLER = new DirectExecutor();

    private UninterruptibleChannels() {}

    /** Opens a file or folder; a new file is accessible to its owner only. */
    static AsynchronousFileChannel open(Path path, OpenOption... options) throws IOException {
        Set<OpenOption> all = Set.of(options);
        boolean creates =
                all.contains(StandardOpenOption.CREATE)
                        || all.contains(StandardOpenOption.CREATE_NEW);
        return creates
                ? AsynchronousFileChannel.open(path, all, CALLER, FilePermissions.ownFile(path))
                : AsynchronousFileChannel.open(path, all, CALLER);
    }

    /** Runs everything on the caller's thread. */
    private static final class DirectExecutor extends AbstractExecutorService {
        @Override
        public void execute(Runnable task) {
            task.run();
        }

        @Override
        public void shutdown() {}

        @Override
        public List<Runnable> shutdownNow() {
            return List.of();
        }

        @Override
        public boolean isShutdown() {
            return false;
        }

        @Override
        public boolean isTerminated() {
            return false;
        }

        @Override
        public boolean awaitTermination(long timeout, TimeUnit unit) {
            return false;
        }
    }
}
