package io.mpreg.api.queue;

import io.mpreg.api.stream.StreamInfo;
import java.util.List;
import java.util.Optional;

/**
 * A queue: its settings and its counts.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param leader the node that owns or leads the queue; empty without a cluster
 * @param replicas the nodes that store a replicated queue, the leader included; otherwise empty
 * @param stream the offsets and groups of a stream; empty for another queue
 * @since 0.1
 */
public record QueueInfo(
        String name,
        QueueSettings settings,
        QueueStats stats,
        boolean paused,
        Optional<String> leader,
        List<String> replicas,
        Optional<StreamInfo> stream) {

    public QueueInfo {
        replicas = List.copyOf(replicas);
    }

    /** Describes a queue that is no stream. */
    public QueueInfo(
            String name,
            QueueSettings settings,
            QueueStats stats,
            boolean paused,
            Optional<String> leader,
            List<String> replicas) {
        this(name, settings, stats, paused, leader, replicas, Optional.empty());
    }

    /** Describes a queue that is not replicated. */
    public QueueInfo(String name, QueueSettings settings, QueueStats stats, boolean paused) {
        this(name, settings, stats, paused, Optional.empty(), List.of());
    }
}
