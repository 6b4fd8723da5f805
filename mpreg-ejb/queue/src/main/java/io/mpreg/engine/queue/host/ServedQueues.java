package io.mpreg.engine.queue.host;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.temporary.TemporaryQueue;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.QueueArguments;
import io.mpreg.engine.queue.live.QueueContext;
import io.mpreg.engine.queue.live.QueueReplication;
import io.mpreg.engine.queue.spi.ReplicaSettings;
import io.mpreg.engine.queue.spi.StoredQueue;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The queues that run on this node: those of its own store, and the replicated ones that it leads.
 *
 * <p><b>Threads.</b> Thread-safe. Methods that change them block.
 */
public record ServedQueues(QueueContext shared, OwnQueues own, QueueReplication replication) {

    public @Nullable LiveQueue find(String name) {
        own.checkOpen();
        LiveQueue led = replication.find(name);
        LiveQueue found = led != null ? led : own.find(name);
        return found == null || found.definition().isInTransit() ? null : found;
    }

    /**
     * Works like {@link #find}, but throws for a replicated queue that this node does not lead. The
     * lead can move at any time, also while the queue is pinned.
     */
    public @Nullable LiveQueue findAsOwner(String name) {
        LiveQueue queue = find(name);
        if (queue == null && replication.exists(name)) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE,
                    "this node does not lead queue '" + name + "' now; try again");
        }
        return queue;
    }

    /** Returns a queue, or throws if it does not run here. */
    public LiveQueue get(String name) {
        LiveQueue queue = findAsOwner(name);
        if (queue == null) {
            QueueArguments.check(name);
            throw MpregRequestException.notFound("queue", name);
        }
        return queue;
    }

    public Stream<LiveQueue> all() {
        return Stream.concat(own.all().stream(), replication.all().stream())
                .filter(queue -> !queue.definition().isInTransit());
    }

    /** Returns the specification of a queue that a send creates. */
    public QueueSpec implicit(String name) {
        QueueSettings preset = shared.settings.queue();
        QueueSpec defined = shared.settings.asDefined(QueueSpec.named(name));
        return QueueSpec.builder(name)
                .type(defined.order().orElse(preset.type()))
                .singleActive(defined.oneActive().orElse(preset.singleActive()))
                .build();
    }

    /** Checks a new queue and returns its settings. Its maker is null if it is the node. */
    public QueueSettings settings(QueueSpec spec, @Nullable Permissions by) {
        QueueArguments.check(spec.name());
        // A send to a temporary queue that has ended tries to create it. Report the end instead.
        if (TemporaryQueue.isTemporary(spec.name())) {
            throw TemporaryQueues.ended(spec.name());
        }
        return QueueArguments.settings(shared.settings.asDefined(spec), shared.settings.queue())
                .withReplicas(by == null && spec.replicas().isEmpty() ? 1 : replicas(spec));
    }

    /** Checks a specification, and fills it in from the keys of the configuration alone. */
    public QueueSettings withDefaults(QueueSpec spec) {
        QueueSettings settings = QueueArguments.settings(spec, shared.settings.queue());
        return settings.withReplicas(replicas(spec, settings.durability()));
    }

    /**
     * Returns the number of replicas of a new queue. The default applies only to durable queues.
     */
    public int replicas(QueueSpec spec) {
        Durability preset = shared.settings.queue().durability();
        return replicas(spec, shared.settings.asDefined(spec).durability().orElse(preset));
    }

    private int replicas(QueueSpec spec, Durability durability) {
        int preset =
                durability == Durability.DISK
                        ? replication.replicas(shared.settings.replication(), spec.name())
                        : 1;
        int replicas = ReplicaSettings.check(spec.replicas().orElse(preset));
        checkDurability(replicas, durability);
        return replicas;
    }

    /** Throws if a number of replicas needs another durability. */
    public static void checkDurability(int replicas, Durability durability) {
        if (replicas > 1 && durability != Durability.DISK) {
            throw MpregRequestException.field(
                    "replicas", "a replicated queue needs the durability DISK, not " + durability);
        }
    }

    /** Returns the settings of a queue that a sender creates, which is null if it is the node. */
    public QueueSettings implicitSettings(String name, @Nullable Permissions sender) {
        return settings(implicit(name), sender);
    }

    /** Returns the own queue with the name of a definition, from which it is created if missing. */
    public LiveQueue adopt(StoredQueue definition) {
        own.create(definition, null);
        return Optional.ofNullable(own.find(definition.name()))
                .orElseThrow(() -> MpregRequestException.notFound("queue", definition.name()));
    }

    /** Puts a queue in the place of the closed one that it was rebuilt from. */
    public void reopen(HostedQueue rebuilt) {
        if (rebuilt.home().replicated()) {
            replication.reopen(rebuilt.home().id(), rebuilt.queue());
        } else {
            own.reopen(rebuilt.queue());
        }
    }

    /**
     * Removes a queue: an open one with its messages and consumers, a closed one after its messages
     * have left.
     */
    public void remove(HostedQueue hosted) {
        if (hosted.home().replicated()) {
            replication.remove(hosted.home().id(), hosted.queue());
        } else if (hosted.queue().isClosed()) {
            own.remove(hosted.queue());
        } else {
            own.delete(hosted.queue());
        }
    }
}
