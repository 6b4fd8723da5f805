package io.mpreg.faults.load;

import io.mpreg.bench.server.NodeProbe;
import io.mpreg.faults.rig.RigNode;
import io.mpreg.history.DeliveryAudit;
import io.mpreg.wire.Fields;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The subscriber of a persistent durable name that dies every few seconds, and returns at a random
 * node. Before each death it reads some messages that it neither records nor acknowledges, so the
 * audit finds them lost unless the name sends them again.
 */
final class DyingSubscriber implements AutoCloseable {
    private static final int MIN_LIFE_MS = 1_000;
    private static final int MAX_LIFE_MS = 4_000;
    private static final int AGONY_MS = 300;
    private static final int REDIAL_MS = 100;

    private final Receiver name;
    private final List<RigNode> nodes;
    private final DeliveryAudit audit;
    private final Random random;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final AtomicLong unhandled = new AtomicLong();

    DyingSubscriber(Receiver name, List<RigNode> nodes, DeliveryAudit audit, long seed) {
        this.name = name;
        this.nodes = nodes;
        this.audit = audit;
        this.random = new Random(seed);
    }

    void start() {
        var unused = thread.scheduleWithFixedDelay(this::live, 0, REDIAL_MS, TimeUnit.MILLISECONDS);
    }

    /** Returns the number of messages that the subscriber has read and died with. */
    long unhandled() {
        return unhandled.get();
    }

    private void live() {
        try {
            new Life(new NodeProbe(nodes.get(random.nextInt(nodes.size())).spec())).run();
        } catch (CompletionException e) {
            // The node is down; the next attempt follows.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** One connection, from its subscription to its death. */
    private final class Life {
        private final NodeProbe probe;
        private final CountDownLatch rejected = new CountDownLatch(1);
        private volatile boolean dying;
        private volatile long mark;

        Life(NodeProbe probe) {
            this.probe = probe;
        }

        void run() throws InterruptedException {
            probe.onPush(this::take);
            Map<String, Object> request = new HashMap<>(name.subscription());
            request.put("acks", true);
            var unused =
                    probe.request("subscribe", request)
                            .whenComplete(
                                    (reply, failure) -> {
                                        if (failure != null) {
                                            rejected.countDown();
                                        }
                                    });
            try {
                rejected.await(random.nextInt(MIN_LIFE_MS, MAX_LIFE_MS), TimeUnit.MILLISECONDS);
                dying = true;
                TimeUnit.MILLISECONDS.sleep(AGONY_MS);
            } finally {
                probe.abort();
            }
        }

        private void take(Fields push) {
            switch (push.text("op")) {
                case "subscription.mark" -> mark = push.whole("mark");
                case "subscription.ended" -> rejected.countDown();
                case "message" -> handle(push);
                default -> {}
            }
        }

        private void handle(Fields message) {
            if (dying) {
                unhandled.incrementAndGet();
                return;
            }
            audit.delivered(name.label(), message.integer("payload"), message.text("messageId"));
            var unused =
                    probe.request("subscription.ack", Map.of("durable", name.name(), "mark", mark));
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
