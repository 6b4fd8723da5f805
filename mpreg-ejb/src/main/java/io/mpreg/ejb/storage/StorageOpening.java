package io.mpreg.ejb.storage;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregStorageException;
import io.mpreg.engine.cluster.spi.Group;
import io.mpreg.engine.cluster.spi.VoteTable;
import io.mpreg.engine.journal.Journal;
import io.mpreg.engine.system.NodeServices;
import io.mpreg.engine.system.NodeSettings;
import io.mpreg.engine.time.Platform;
import jakarta.enterprise.context.ApplicationScoped;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Optional;
import org.eclipse.microprofile.faulttolerance.Retry;

/**
 * Opens a node's services, retrying while its data folder is locked. A server that replaces another
 * on the same volume thus waits briefly for its predecessor.
 */
@ApplicationScoped
public class StorageOpening {

    private static final Logger LOG = System.getLogger(StorageOpening.class.getName());

    /**
     * Opens the services.
     *
     * @throws StorageInUseException if the data folder is still locked after the last retry
     * @throws io.mpreg.api.MpregException for any other failure, which is not retried
     */
    @Retry(retryOn = StorageInUseException.class, maxRetries = 20, delay = 500, jitter = 100)
    public NodeServices open(
            NodeSettings settings,
            Platform platform,
            Optional<Group> group,
            Optional<VoteTable> witness)
            throws StorageInUseException {
        try {
            // The systems open their journals one by one, and only this first step is repeated.
            Journal.checkNoneOpen(settings.data());
            return NodeServices.open(settings, platform, Optional.empty(), group, witness);
        } catch (MpregStorageException e) {
            if (e.code() != ErrorCode.STORAGE_LOCKED) {
                throw e;
            }
            LOG.log(
                    Level.INFO,
                    "the data in {0} are in use by another process, which may be stopping",
                    settings.data());
            throw new StorageInUseException(e);
        }
    }
}
