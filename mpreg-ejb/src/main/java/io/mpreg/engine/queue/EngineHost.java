package io.mpreg.engine.queue;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.queue.cluster.directory.HeldQueue;
import io.mpreg.engine.queue.cluster.directory.QueueHost;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.QueueReplication;
import io.mpreg.engine.queue.spi.StoredQueue;
import java.util.Collection;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The engine as the cluster's queues use it. */
record EngineHost(QueueEngine engine, OwnQueues queues) implements QueueHost {
    @Override
    public QueueReplication replication() {
        return engine.replication();
    }

    @Override
    public @Nullable LiveQueue own(String name) {
        return queues.find(name);
    }

    @Override
    public Collection<LiveQueue> allOwn() {
        return queues.all();
    }

    @Override
    public QueueSettings implicitSettings(String name, @Nullable Permissions sender) {
        return engine.settings(engine.implicit(name), sender);
    }

    @Override
    public void admit(String name, @Nullable Permissions by) {
        queues.admit(name, by);
    }

    @Override
    public LiveQueue adopt(StoredQueue definition) {
        queues.create(definition, null);
        return Optional.ofNullable(own(definition.name()))
                .orElseThrow(() -> MpregRequestException.notFound("queue", definition.name()));
    }

    @Override
    public void reopen(HeldQueue rebuilt) {
        if (rebuilt.home().replicated()) {
            replication().reopen(rebuilt.home().id(), rebuilt.queue());
        } else {
            queues.reopen(rebuilt.queue());
        }
    }

    @Override
    public void remove(HeldQueue held) {
        if (held.home().replicated()) {
            replication().remove(held.home().id(), held.queue());
        } else if (held.queue().isClosed()) {
            queues.remove(held.queue());
        } else {
            queues.delete(held.queue());
        }
    }
}
