package io.mpreg.ejb.storage;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.eclipse.microprofile.faulttolerance.exceptions.FaultToleranceException;

/**
 * Whether the data folder takes a write. The probe runs on the server's threads, as the readiness
 * checks do, so only one check waits for it. The others get the last result meanwhile.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class WriteCheck {
    private static final Logger LOG = System.getLogger(WriteCheck.class.getName());
    private static final long TIMEOUT_SECONDS = 30;

    private final Path data;
    private final StorageProbe probe;
    private final AtomicBoolean running = new AtomicBoolean();

    /** True at first, because the node has just opened its journal there. */
    private volatile boolean writable = true;

    WriteCheck(Path data, StorageProbe probe) {
        this.data = data;
        this.probe = probe;
    }

    boolean succeeds() {
        if (running.compareAndSet(false, true)) {
            try {
                writable = write();
            } finally {
                running.set(false);
            }
        }
        return writable;
    }

    private boolean write() {
        try {
            return probe.write(data).toCompletableFuture().get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } catch (IOException | ExecutionException | TimeoutException | FaultToleranceException e) {
            LOG.log(Level.DEBUG, "the data cannot be written at present", e);
            return false;
        }
    }
}
