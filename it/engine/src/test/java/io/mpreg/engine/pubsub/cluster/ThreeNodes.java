package io.mpreg.engine.pubsub.cluster;

import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.engine.node.SimulatedNodes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** The nodes a, b and c on a simulated network. */
abstract class ThreeNodes {
    @TempDir Path data;
    SimulatedNodes nodes;

    @BeforeEach
    void startNodes() {
        nodes = new SimulatedNodes(1, data).inMemory().start("a", "b", "c");
    }

    @AfterEach
    void stopNodes() {
        nodes.close();
    }

    TopicClient on(String node) {
        return nodes.client(node).topics();
    }

    Heard listen(String node, String pattern) {
        return listen(node, SubscriptionSpec.of(pattern));
    }

    Heard listen(String node, SubscriptionSpec spec) {
        return new Heard(on(node), spec);
    }

    void publish(String node, String topic, int from, int to) {
        TopicClient client = on(node);
        numbers(from, to).forEach(n -> client.publish(topic, n));
    }

    void settle() {
        nodes.advance(Duration.ofMillis(200));
    }

    long metric(String node, String name) {
        return ((Number) nodes.client(node).monitor().metrics().get("pubsub." + name)).longValue();
    }

    static List<Integer> numbers(int from, int to) {
        return IntStream.range(from, to).boxed().toList();
    }
}
