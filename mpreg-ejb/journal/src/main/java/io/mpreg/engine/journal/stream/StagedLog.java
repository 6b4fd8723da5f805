package io.mpreg.engine.journal.stream;

import io.mpreg.api.MpregException;
import java.lang.System.Logger;

/**
 * A log that is being copied from another node, and has no key yet. The next start removes it.
 *
 * <p><b>Threads.</b> Used by one thread at a time. Its methods wait for the disk.
 */
public final class StagedLog {

    private static final Logger LOG = System.getLogger(StagedLog.class.getName());

    /** The bytes between two forces, so that the last one is short. */
    private static final long FORCE_BYTES = 16 << 20;

    private final StreamLogs logs;
    private final String folder;
    private final StreamLog log;
    private long unforced;
    private boolean ended;

    StagedLog(StreamLogs logs, String folder, StreamLog log) {
        this.logs = logs;
        this.folder = folder;
        this.log = log;
    }

    /** Sizes the files, like {@link StreamLog#limits}. */
    public void limits(long retainMs, long retainBytes) {
        log.limits(retainMs, retainBytes);
    }

    public long next() {
        return log.next();
    }

    /**
     * Writes the next exported block, and follows the sender's first offset.
     *
     * @throws io.mpreg.api.MpregStorageException if the block is damaged or cannot be written
     */
    public void accept(byte[] block, long first) {
        log.accept(block);
        log.trim(first);
        unforced += block.length;
        if (unforced >= FORCE_BYTES) {
            unforced = 0;
            log.force();
        }
        log.flush();
        checkWritten();
    }

    /** Forces the log, and durably gives it a key. It replaces a log of that key. */
    public void install(String key) {
        log.force();
        checkWritten();
        logs.install(folder, key);
        ended = true;
    }

    /** Deletes the log, unless it is installed. */
    public void discard() {
        try {
            if (!ended) {
                ended = true;
                logs.discard(folder);
            }
        } catch (MpregException e) {
            LOG.log(Logger.Level.WARNING, "{0} The next start removes it.", e.getMessage());
        }
    }

    private void checkWritten() {
        if (!log.hasRoom()) {
            throw log.problem().orElseThrow();
        }
    }
}
