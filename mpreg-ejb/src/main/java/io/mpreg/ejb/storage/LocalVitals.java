package io.mpreg.ejb.storage;

import io.mpreg.api.NodeInfo;
import io.mpreg.api.monitor.HealthReport;
import io.mpreg.ejb.health.Vitals;
import io.mpreg.engine.journal.spi.JournalState;
import io.mpreg.engine.journal.spi.JournalStatus;
import io.mpreg.engine.node.LocalNode;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The {@link Vitals} of a node in this process.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class LocalVitals implements Vitals {

    private final LocalNode local;
    private final WriteCheck writes;

    public LocalVitals(LocalNode local, Path data, StorageProbe probe) {
        this.local = local;
        this.writes = new WriteCheck(data, probe);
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
    public Optional<String> whyNotReady() {
        return local.whyNotReady();
    }

    @Override
    public String storage() {
        return state().name();
    }

    @Override
    public boolean isStorageUsable() {
        return switch (state()) {
            case OK -> writes.succeeds();
            // Consumers must still reach a full node, because they free its storage.
            case FULL -> true;
            case FAILED, CLOSED -> false;
        };
    }

    private JournalState state() {
        Optional<JournalStatus> status = local.storage();
        return status.isPresent() ? status.get().state() : JournalState.CLOSED;
    }
}
