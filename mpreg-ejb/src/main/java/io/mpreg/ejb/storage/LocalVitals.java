package io.mpreg.ejb.storage;

import io.mpreg.api.NodeInfo;
import io.mpreg.api.monitor.HealthReport;
import io.mpreg.ejb.health.Vitals;
import io.mpreg.engine.journal.spi.JournalState;
import io.mpreg.engine.journal.spi.JournalStatus;
import io.mpreg.engine.node.LocalNode;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.eclipse.microprofile.faulttolerance.exceptions.FaultToleranceException;

/**
 * The {@link Vitals} of a node in this process.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class LocalVitals implements Vitals {

    private static final Logger LOG = System.getLogger(LocalVitals.class.getName());
    private static final long TIMEOUT_SECONDS = 30;

    private final LocalNode local;
    private final Path data;
    private final StorageProbe probe;

    public LocalVitals(LocalNode local, Path data, StorageProbe probe) {
        this.local = local;
        this.data = data;
        this.probe = probe;
    }

    @Override
    public NodeInfo node() {
        return local.info();
    }

    @Override
    public HealthReport report() {
        return local.monitor().client().health();
    }

    @Override
    public boolean hasJoined() {
        return local.isReady();
    }

    @Override
    public String storage() {
        return state().name();
    }

    @Override
    public boolean isStorageUsable() {
        return switch (state()) {
            case OK -> isWritable();
            // Consumers must still reach a full node, because they free its storage.
            case FULL -> true;
            case FAILED, CLOSED -> false;
        };
    }

    private JournalState state() {
        Optional<JournalStatus> status = local.storage();
        return status.isPresent() ? status.get().state() : JournalState.CLOSED;
    }

    private boolean isWritable() {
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
