package io.mpreg.engine.rpc.collect;

import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.pubsub.spi.Moment;
import io.mpreg.engine.pubsub.spi.TopicCollector;
import io.mpreg.engine.registry.RegistrySteps;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.rpc.spi.AwaitedTopics;
import io.mpreg.engine.time.HybridClock;
import io.mpreg.engine.time.Platform;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** A waiter that records the numbers in its messages. */
final class Wait implements AwaitedTopics.Waiter {

    final List<String> got = new ArrayList<>();
    CompletableFuture<Boolean> stage = CompletableFuture.completedFuture(true);

    Supplier<CompletionStage<?>> effect = () -> stage;

    /** The time of the last message. */
    long timestamp;

    private final String pattern;
    private final long since;
    private final Moment moment;

    /** Creates the wait of a request that is submitted at a node now. */
    Wait(String pattern, LocalNode at, long since) {
        this.pattern = pattern;
        this.since = since;
        this.moment = Moment.parse(source(at).now().toString());
    }

    /** Creates the wait of a request that is submitted at a member now. */
    static Wait at(RegistrySteps lab, String id, String pattern) {
        LocalNode node = lab.node(id);
        return new Wait(
                pattern, node, HybridClock.millis(node.cluster().orElseThrow().clock().next()));
    }

    /** Begins a period at a member, with the waits of the stored requests. */
    static AwaitedTopics open(RegistrySteps lab, String id, boolean replicated, List<Wait> stored) {
        TopicCollector.Source source = source(lab.node(id));
        Platform platform = lab.platform(id);
        AwaitedTopics topics =
                replicated
                        ? CollectedTopics.replicated(source, platform, 3)
                        : CollectedTopics.own(source, platform);
        stored.forEach(topics::add);
        topics.start();
        return topics;
    }

    static TopicCollector.Source source(LocalNode node) {
        return node.exchange().collectors().orElseThrow();
    }

    @Override
    public String pattern() {
        return pattern;
    }

    @Override
    public long since() {
        return since;
    }

    @Override
    public Moment moment() {
        return moment;
    }

    @Override
    public CompletionStage<?> offer(UnifiedMessage message) {
        timestamp = message.timestamp();
        got.add(message.topic().isControl() ? message.topic().value() : message.payload().text());
        return effect.get();
    }
}
