package io.mpreg.faults.load;

import io.mpreg.bench.Await;
import io.mpreg.bench.server.RequestRefused;
import io.mpreg.faults.rig.RigNode;
import io.mpreg.wire.Fields;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/** The wait for messages on their way, which ends the time in which they may still arrive. */
public final class FlowArrivals {
    /** Longer than a queue takes to repeat a delivery that nobody acknowledges. */
    static final Duration AFTER_FAULTS = Duration.ofSeconds(40);

    private FlowArrivals() {}

    /** Waits until a count is zero, or has not fallen for a time. */
    public static void await(Duration quiet, LongSupplier missing) throws InterruptedException {
        boolean falling = true;
        while (falling) {
            long before = missing.getAsLong();
            falling = before > 0 && Await.within(quiet, () -> missing.getAsLong() < before);
        }
    }

    /**
     * Waits until the queues with a prefix are empty, so that no second copy of a message is still
     * to come. Returns the others, with their messages or their errors.
     */
    public static Map<String, String> awaitEmpty(RigNode node, String prefix)
            throws InterruptedException {
        await(AFTER_FAULTS, () -> backlog(node, prefix).size());
        return backlog(node, prefix);
    }

    private static Map<String, String> backlog(RigNode node, String prefix) {
        Map<String, String> backlog = new TreeMap<>();
        for (String queue : node.ask("queue.list", Map.of()).texts("queues")) {
            if (queue.startsWith(prefix)) {
                try {
                    Fields stats = node.ask("queue.info", Map.of("queue", queue)).object("stats");
                    long count = stats.whole("depth") + stats.whole("inFlight");
                    if (count > 0) {
                        backlog.put(queue, count + " messages");
                    }
                } catch (RequestRefused e) {
                    backlog.put(queue, e.code());
                }
            }
        }
        return backlog;
    }
}
