package io.mpreg.engine.queue;

import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.cluster.spi.Member;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The leadership of replicated queues, for a system that works at a queue's leader.
 *
 * <p><b>Threads.</b> Thread-safe; no method blocks.
 */
public final class QueueLeaders {
    private final QueueEngine engine;

    public QueueLeaders(QueueEngine engine) {
        this.engine = engine;
    }

    /** Returns the number of replicas that the configuration gives a queue. */
    public int configuredReplicas(String queue) {
        return engine.replicas(QueueSpec.named(queue));
    }

    public boolean isReplicated(String queue) {
        return engine.replication().exists(queue);
    }

    public Optional<Member> leader(String queue) {
        return engine.replication().leader(queue);
    }

    /**
     * Returns an object that is new each time that this node begins to lead a queue; empty while it
     * does not.
     */
    public Optional<Object> term(String queue) {
        return Optional.ofNullable(engine.replication().find(queue));
    }

    /**
     * Adds a listener for the names of queues that appear, vanish or change their leader. It must
     * not block.
     */
    public void watch(Consumer<String> listener) {
        engine.replication().watch(listener);
    }
}
