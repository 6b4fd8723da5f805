package io.mpreg.engine.queue.replica;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.consensus.spi.ReplicaDisk;
import io.mpreg.engine.consensus.spi.ReplicaIdentity;
import io.mpreg.engine.journal.stream.StreamLog;
import java.lang.System.Logger;
import java.util.Collection;
import java.util.List;

/**
 * The stream logs of one replica, by queue number. Their keys begin with the replica's token, which
 * it keeps when its group is renamed, and which no later replica of the node has.
 *
 * <p><b>Threads.</b> Thread-safe. The methods wait for the disk.
 */
final class ReplicaStreamLogs {
    private static final Logger LOG = System.getLogger(ReplicaStreamLogs.class.getName());

    private final ReplicaDisk disk;
    private final String group;
    private final String prefix;
    private volatile boolean closed;

    ReplicaStreamLogs(ReplicaDisk disk, ReplicaIdentity identity) {
        this.disk = disk;
        this.group = identity.group();
        this.prefix = prefix(identity);
    }

    private static String prefix(ReplicaIdentity identity) {
        return Long.toString(identity.self().token(), Character.MAX_RADIX) + "-";
    }

    /**
     * Sets aside the logs of all other replicas. A journal that was restored or repaired looks the
     * same as a removal that a crash has interrupted.
     */
    static void setAsideAllBut(ReplicaDisk disk, Collection<ReplicaIdentity> replicas) {
        List<String> prefixes = replicas.stream().map(ReplicaStreamLogs::prefix).toList();
        for (String key : keys(disk)) {
            if (prefixes.stream().noneMatch(key::startsWith)) {
                LOG.log(
                        Logger.Level.WARNING,
                        "the journal has no replica for the stream files that are now in {0}. If they are left from the removal of a replica, remove them; otherwise stop the node, restore the journal in the folder ''replicas'', and rename them to {1}",
                        disk.streams().setAside(key),
                        key);
            }
        }
    }

    private static List<String> keys(ReplicaDisk disk) {
        return disk.hasStreams() ? disk.streams().list() : List.of();
    }

    /** Returns the numbers of the queues that have a log. */
    List<Integer> queues() {
        return keys(disk).stream()
                .filter(key -> key.startsWith(prefix))
                .map(key -> Integer.valueOf(key.substring(prefix.length())))
                .toList();
    }

    /** Returns a queue's log, and creates it if necessary. */
    synchronized StreamLog open(int queue) {
        checkOpen();
        return disk.streams().open(prefix + queue);
    }

    /** Makes the next {@link #open} recover a log from its files. */
    synchronized void close(int queue) {
        disk.streams().close(prefix + queue);
    }

    /** Deletes a log, unless the replica has stopped. */
    synchronized void delete(int queue) {
        if (!closed) {
            disk.streams().delete(prefix + queue);
        }
    }

    void checkOpen() {
        if (closed) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE,
                    "the replica of group " + group + " has stopped on this node; try again");
        }
    }

    /** Closes all logs, or deletes them. */
    synchronized void closeAll(boolean delete) {
        try {
            queues().forEach(delete ? this::delete : this::close);
        } finally {
            closed = true;
        }
    }
}
