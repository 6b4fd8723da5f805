package io.mpreg.bench.pubsub.local;

import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import io.mpreg.faults.local.EngineNode;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The time of a publication to a topic whose 1 000 subscribers each select one customer. The node's
 * lock is held for a part of it.
 */
final class SelectorsPart {
    private static final int SUBSCRIBERS = 1_000;
    private static final int WARM_UP_ROUNDS = 8;
    private static final long TURN_NANOS = 300_000_000;

    private SelectorsPart() {}

    static void measure(Path folder, int rounds, Lines lines) throws Exception {
        try (EngineNode node = new EngineNode(folder)) {
            TopicClient topics = node.client("selectors").topics();
            Semaphore arrived = new Semaphore(0);
            for (int i = 0; i < SUBSCRIBERS; i++) {
                topics.subscribe(
                        SubscriptionSpec.of("orders").selector("customer = 'c" + i + "'"),
                        String.class,
                        message -> arrived.release());
            }
            Series nanos = new Series();
            for (int round = -WARM_UP_ROUNDS; round < rounds; round++) {
                double each = turn(topics, arrived);
                if (round >= 0) {
                    nanos.add(each);
                }
            }
            lines.result("selected_publication_ns", nanos, Map.of("selectors", SUBSCRIBERS));
        }
    }

    private static double turn(TopicClient topics, Semaphore arrived) throws Exception {
        long spent = 0;
        int runs = 0;
        while (spent < TURN_NANOS) {
            Publication one =
                    Publication.on("orders")
                            .payload("order")
                            .header("customer", "c" + runs++ % SUBSCRIBERS);
            long began = System.nanoTime();
            for (int i = 0; i < SUBSCRIBERS; i++) {
                topics.publish(one);
            }
            spent += System.nanoTime() - began;
            if (!arrived.tryAcquire(SUBSCRIBERS, 30, TimeUnit.SECONDS)) {
                throw new TimeoutException("selected messages are missing");
            }
        }
        return (double) spent / runs / SUBSCRIBERS;
    }
}
