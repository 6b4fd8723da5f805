package io.mpreg.engine.queue;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.queue.cluster.directory.HeldQueue;
import io.mpreg.engine.queue.cluster.directory.QueueHost;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.QueueArguments;
import io.mpreg.engine.queue.live.QueueContext;
import io.mpreg.engine.queue.live.QueueReplication;
import io.mpreg.engine.queue.spi.ReplicaSettings;
import io.mpreg.engine.queue.spi.StoredQueue;
import java.util.Collection;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The queues that run on this node: those of its own store, and the replicated ones that it leads.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
record ServedQueues(QueueContext shared, OwnQueues own, QueueReplication replication)
        implements QueueHost {

    @Nullable LiveQueue find(String name) {
        own.checkOpen();
        LiveQueue led = replication.find(name);
        return led != null ? led : own.find(name);
    }

    /** Returns a queue, or throws if it does not run here. */
    LiveQueue get(String name) {
        LiveQueue queue = find(name);
        if (queue == null) {
            QueueArguments.check(name);
            throw replication.exists(name)
                    ? MpregException.of(
                            ErrorCode.UNAVAILABLE,
                            "this node does not lead queue '" + name + "' now; try again")
                    : MpregRequestException.notFound("queue", name);
        }
        return queue;
    }

    Stream<LiveQueue> all() {
        return Stream.concat(own.all().stream(), replication.all().stream());
    }

    /** Returns the specification of a queue that a send creates. */
    QueueSpec implicit(String name) {
        QueueSettings preset = shared.settings.queue();
        return QueueSpec.builder(name)
                .type(preset.type())
                .singleActive(preset.singleActive())
                .build();
    }

    /** Checks a new queue and returns its settings. Its maker is null if it is the node. */
    QueueSettings settings(QueueSpec spec, @Nullable Permissions by) {
        QueueArguments.check(spec.name());
        return QueueArguments.settings(spec, shared.settings.queue())
                .withReplicas(by == null && spec.replicas().isEmpty() ? 1 : replicas(spec));
    }

    /**
     * Returns the number of replicas of a new queue. The default applies only to durable queues.
     */
    int replicas(QueueSpec spec) {
        Durability durability = spec.durability().orElse(shared.settings.queue().durability());
        int preset =
                durability == Durability.DISK
                        ? shared.settings.replication().replicas(spec.name())
                        : 1;
        int replicas = ReplicaSettings.check(spec.replicas().orElse(preset));
        if (replicas > 1 && durability != Durability.DISK) {
            throw MpregRequestException.field(
                    "replicas", "a replicated queue needs the durability DISK, not " + durability);
        }
        return replicas;
    }

    @Override
    public @Nullable LiveQueue own(String name) {
        return own.find(name);
    }

    @Override
    public Collection<LiveQueue> allOwn() {
        return own.all();
    }

    @Override
    public QueueSettings implicitSettings(String name, @Nullable Permissions sender) {
        return settings(implicit(name), sender);
    }

    @Override
    public void admit(String name, @Nullable Permissions by) {
        own.admit(name, by);
    }

    @Override
    public LiveQueue adopt(StoredQueue definition) {
        own.create(definition, null);
        return Optional.ofNullable(own(definition.name()))
                .orElseThrow(() -> MpregRequestException.notFound("queue", definition.name()));
    }

    @Override
    public void reopen(HeldQueue rebuilt) {
        if (rebuilt.home().replicated()) {
            replication.reopen(rebuilt.home().id(), rebuilt.queue());
        } else {
            own.reopen(rebuilt.queue());
        }
    }

    @Override
    public void remove(HeldQueue held) {
        if (held.home().replicated()) {
            replication.remove(held.home().id(), held.queue());
        } else if (held.queue().isClosed()) {
            own.remove(held.queue());
        } else {
            own.delete(held.queue());
        }
    }
}
