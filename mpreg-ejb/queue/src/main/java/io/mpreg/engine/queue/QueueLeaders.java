package io.mpreg.engine.queue;

import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.queue.host.ServedQueues;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.spi.client.RecordQueue;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The leadership of replicated queues, for a system that works at a queue's leader.
 *
 * <p><b>Threads.</b> Thread-safe; no method blocks.
 */
public final class QueueLeaders {
    private final ServedQueues served;

    QueueLeaders(ServedQueues served) {
        this.served = served;
    }

    /** Returns the number of replicas that the configuration gives a queue. */
    public int configuredReplicas(String queue) {
        return served.replicas(QueueSpec.named(queue));
    }

    /** Returns whether that number follows the size of the cluster. */
    public boolean isAuto(String queue) {
        return served.shared().settings.replication().isAuto(queue);
    }

    public boolean isReplicated(String queue) {
        return served.replication().exists(queue);
    }

    public Optional<Member> leader(String queue) {
        return served.replication().leader(queue);
    }

    /**
     * Returns an object that is new each time that this node begins to lead a queue; empty while it
     * does not. That of a queue of records is its {@link RecordQueue}.
     */
    public Optional<Object> term(String queue) {
        LiveQueue led = served.replication().find(queue);
        return led == null || led.records().isEmpty()
                ? Optional.ofNullable(led)
                : led.records().get().period().map(Object.class::cast);
    }

    /**
     * Adds a listener for the names of queues that appear, vanish or change their leader. It must
     * not block.
     */
    public void watch(Consumer<String> listener) {
        served.replication().watch(listener);
    }
}
