package io.mpreg.engine.queue.backup;

import io.mpreg.engine.queue.cluster.directory.QueueLocation;
import io.mpreg.engine.queue.host.QueueEditor;
import io.mpreg.engine.queue.host.ServedQueues;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.topic.QueueKind;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The part of a node's placement of queues that backups need. Thread-safe. */
public interface QueueHomes {
    ServedQueues served();

    Stream<String> names();

    Optional<QueueEditor> editor(String name);

    /** Returns the queue of a name if this node is its owner or leader. */
    @Nullable LiveQueue servedHere(String name);

    /** Returns the queue of a name if only this node knows it. */
    default @Nullable LiveQueue nodeLocal(String name) {
        served().own().checkOpen();
        return !QueueKind.of(name).isShared() ? served().own().find(name) : null;
    }

    /** Pins the queue of a name if this node is its owner or leader. */
    @Nullable LiveQueue pinServed(String name);

    /** Returns the place of a queue; empty on a node that is alone. */
    Optional<QueueLocation> locate(String name);

    /** Creates a queue with the maker that its definition names; returns false if it exists. */
    boolean createAs(StoredQueue fresh);
}
