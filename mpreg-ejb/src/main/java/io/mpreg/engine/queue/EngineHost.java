package io.mpreg.engine.queue;

import io.mpreg.api.MpregRequestException;
import io.mpreg.engine.gate.Permissions;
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
    public void create(String name, @Nullable Permissions sender) {
        engine.createHere(name, engine.settings(engine.implicit(name), sender), sender);
    }

    @Override
    public LiveQueue adopt(StoredQueue definition) {
        queues.create(definition, null);
        return Optional.ofNullable(own(definition.name()))
                .orElseThrow(() -> MpregRequestException.notFound("queue", definition.name()));
    }

    @Override
    public void reopen(LiveQueue rebuilt) {
        queues.reopen(rebuilt);
    }

    @Override
    public void remove(LiveQueue queue, String movedTo) {
        queues.remove(queue, movedTo);
    }

    @Override
    public Collection<StoredQueue> forwardingAddresses() {
        return queues.forwardingAddresses();
    }

    @Override
    public void dropForwardingAddress(String name) {
        queues.dropForwardingAddress(name);
    }

    @Override
    public void keepForwardingAddress(StoredQueue definition, String node) {
        queues.keepForwardingAddress(definition, node);
    }
}
