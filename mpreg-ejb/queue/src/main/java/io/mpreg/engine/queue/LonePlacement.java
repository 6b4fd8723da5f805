package io.mpreg.engine.queue;

import io.mpreg.api.MpregException;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.queue.cluster.ConfiguredBindings;
import io.mpreg.engine.queue.cluster.OwnerRequests;
import io.mpreg.engine.queue.cluster.consume.ConsumerRequest;
import io.mpreg.engine.queue.cluster.directory.QueueLocation;
import io.mpreg.engine.queue.cluster.send.ParkedSends;
import io.mpreg.engine.queue.cluster.send.SendOptions;
import io.mpreg.engine.queue.host.HoldWriter;
import io.mpreg.engine.queue.host.OwnHolds;
import io.mpreg.engine.queue.host.OwnQueueEditor;
import io.mpreg.engine.queue.host.OwnQueues;
import io.mpreg.engine.queue.host.QueueEditor;
import io.mpreg.engine.queue.host.ServedQueues;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.LocalConsumer;
import io.mpreg.engine.queue.live.QueueArguments;
import io.mpreg.engine.queue.live.QueueContext;
import io.mpreg.engine.queue.live.QueueReplication;
import io.mpreg.engine.queue.live.QueueSend;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.queue.spi.QueueSubscription;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.spi.client.ConsumerEnd;
import io.mpreg.engine.queue.spi.client.NodeConsumer;
import io.mpreg.engine.queue.spi.client.QueueHolds;
import io.mpreg.engine.registry.spi.Definition;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The queues that only this node knows: all of a node that is alone, and a member's own ones below
 * {@code mpreg.}.
 */
record LonePlacement(ServedQueues served) implements QueuePlacement {

    /** Recovers the queues of a node that is alone, and makes its configured bindings. */
    static LonePlacement open(QueueContext shared) {
        LonePlacement lone =
                new LonePlacement(
                        new ServedQueues(
                                shared,
                                new OwnQueues(shared, (name, exists) -> {}),
                                QueueReplication.NONE));
        for (QueueBinding binding : shared.settings.bindings()) {
            try {
                lone.declare(binding);
            } catch (MpregException e) {
                lone.close();
                throw ConfiguredBindings.refusal(binding, e);
            }
        }
        return lone;
    }

    @Override
    public QueueReplicas replicas() {
        return new QueueReplicas(Optional.empty());
    }

    @Override
    public Optional<String> node() {
        return Optional.empty();
    }

    @Override
    public boolean isShared(String name) {
        return false;
    }

    @Override
    public boolean exists(String name) {
        return served.find(name) != null;
    }

    @Override
    public Stream<String> names() {
        served.own().checkOpen();
        return served.own().all().stream().map(LiveQueue::name);
    }

    @Override
    public Optional<QueueSettings> settings(String name) {
        return Optional.ofNullable(served.find(name)).map(LiveQueue::settings);
    }

    @Override
    public boolean create(QueueSpec spec, @Nullable Permissions by) {
        QueueSettings settings = served.settings(spec, by);
        if (settings.replicas() > 1 && !exists(spec.name())) {
            // A node without a cluster cannot replicate. The call is made for its exception, which
            // says so.
            served.replication().chooseGroup(spec.name(), settings.replicas());
        }
        return served.own()
                .create(
                        StoredQueue.fresh(
                                        spec.name(),
                                        settings,
                                        by == null ? "" : by.caller().owner())
                                .withOwnRetries(QueueArguments.ownRetries(spec, false))
                                .identified(Definition.idOf(served.shared().ulids.next())),
                        by);
    }

    @Override
    public boolean create(String name, QueueSubscription subscription, int replicas) {
        return served.own()
                .create(
                        StoredQueue.fresh(name, subscription, 1)
                                .identified(Definition.idOf(served.shared().ulids.next())),
                        null);
    }

    @Override
    public LiveQueue restore(String name, QueueSubscription subscription) {
        create(name, subscription, 1);
        return Objects.requireNonNull(served.own().find(name));
    }

    @Override
    public Optional<QueueSubscription> subscription(String name) {
        return Optional.ofNullable(served.own().find(name))
                .flatMap(queue -> queue.definition().subscription());
    }

    @Override
    public List<QueueBinding> bindingsOf(String name) {
        return Optional.ofNullable(served.own().find(name))
                .map(queue -> queue.definition().bindings())
                .orElse(List.of());
    }

    @Override
    public void awaitKnown(String name) {}

    @Override
    public void watch(Consumer<String> listener) {
        served.shared().watchDefinitions(listener);
    }

    @Override
    public boolean isPresent(String node) {
        return true;
    }

    @Override
    public @Nullable LiveQueue servedHere(String name) {
        return served.own().find(name);
    }

    @Override
    public @Nullable LiveQueue pinServed(String name) {
        return pinOwn(name);
    }

    @Override
    public Optional<QueueLocation> locate(String name) {
        return Optional.empty();
    }

    @Override
    public boolean createAs(StoredQueue fresh) {
        return served.own()
                .create(fresh.identified(Definition.idOf(served.shared().ulids.next())), null);
    }

    @Override
    public void awaitCreation(String name) {}

    @Override
    public Optional<QueueEditor> editor(String name) {
        return Optional.ofNullable(served.find(name))
                .map(queue -> new OwnQueueEditor(served.own(), queue));
    }

    @Override
    public CompletableFuture<SendReceipt> send(
            String name, QueueSend send, SendOptions options, boolean drive) {
        LiveQueue queue = served.find(name);
        if (queue == null && options.creates()) {
            create(served.implicit(name), options.sender());
        }
        return options.write(send, queue == null ? served.get(name) : queue, drive);
    }

    @Override
    public void checkRoom(String name, int size, boolean park, Supplier<QueueSend> copy) {
        LiveQueue queue = served.find(name);
        if (queue != null && !queue.writer().hasRoom(size)) {
            queue.writer().checkRoom(copy.get());
        }
    }

    @Override
    public <T> T awaitSend(CompletableFuture<T> sent) {
        return StoreWait.await(sent);
    }

    @Override
    public boolean lacksBindings() {
        return false;
    }

    @Override
    public boolean hasJoined() {
        return true;
    }

    @Override
    public boolean knowsAll() {
        return true;
    }

    @Override
    public <T> CompletableFuture<T> whenKnown(int size, Supplier<CompletableFuture<T>> routing) {
        return routing.get();
    }

    @Override
    public boolean hasOwner(String name) {
        return true;
    }

    @Override
    public double drainTime(String name) {
        LiveQueue queue = served.find(name);
        return queue == null
                ? Double.MAX_VALUE
                : LiveQueue.drainTime(queue.load(), queue.rate().perSecond());
    }

    @Override
    public @Nullable LiveQueue pinOwn(String name) {
        LiveQueue queue = served.find(name);
        return queue != null && queue.pin() ? queue : null;
    }

    @Override
    public @Nullable LiveQueue pinDestination(String name) {
        return pinOwn(name);
    }

    @Override
    public LiveQueue pinUnroutable() {
        create(QueueSpec.named(QueueEngineSettings.UNROUTABLE), null);
        return Objects.requireNonNull(pinOwn(QueueEngineSettings.UNROUTABLE));
    }

    @Override
    public ParkedSends parking() {
        return ParkedSends.NONE;
    }

    @Override
    public QueueHolds openHolds() {
        return new OwnHolds(served, new HoldWriter());
    }

    @Override
    public ConsumerScope newConsumerScope() {
        Map<String, LocalConsumer> consumers = new ConcurrentHashMap<>();
        return request -> attach(request, consumers);
    }

    private NodeConsumer attach(ConsumerRequest request, Map<String, LocalConsumer> consumers) {
        ConsumerSpec spec = request.spec();
        LiveQueue queue = served.get(spec.queue());
        LocalConsumer replaced = consumers.get(request.id());
        if (replaced != null) {
            // This consumer replaces one with the same id. Check that it will be admitted before
            // ending the old one, so that a refused request leaves the old one working.
            String group = spec.group().orElse("");
            queue.run(s -> s.groups().admitReplacement(group, spec.exclusive(), replaced));
        }
        end(consumers.remove(request.id()));
        LocalConsumer consumer =
                queue.attach(
                        spec, request.id(), request.client(), request.type(), request.listener());
        end(consumers.put(request.id(), consumer));
        if (consumers.size() % ConsumerScope.TIDY_EVERY == 0) {
            consumers.values().removeIf(LocalConsumer::isGone);
        }
        return consumer;
    }

    private static void end(@Nullable LocalConsumer consumer) {
        if (consumer != null) {
            consumer.end(ConsumerEnd.LOST);
        }
    }

    @Override
    public <R> CompletableFuture<R> atOwner(OwnerRequests.Call<?, R> call) {
        return call.here().get();
    }

    @Override
    public <T> T await(CompletableFuture<T> outcome, long storeTimeoutMs) {
        return StoreWait.await(outcome, storeTimeoutMs);
    }

    @Override
    public void close() {
        served.own().close();
    }
}
