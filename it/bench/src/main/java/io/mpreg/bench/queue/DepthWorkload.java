package io.mpreg.bench.queue;

import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueStats;
import io.mpreg.bench.Options;
import io.mpreg.bench.Workload;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import io.mpreg.bench.server.Diagnostics;
import io.mpreg.bench.server.Servers;
import io.mpreg.faults.local.EngineNode;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The cost of a deep queue: heap, start time, and throughput relative to an empty queue. The two
 * queues take turns, because the speed of a disk drifts by more than they differ.
 */
public final class DepthWorkload implements Workload {

    static final String QUEUE = "deep";

    private static final double MIB = 1 << 20;

    private static final int IN_FLIGHT = 512;
    private static final int WARM_UP = 5;
    private static final int MAX_STARTS = 5;
    private static final double TARGET = 0.9;

    private final Path root;
    private final Series heap = new Series();
    private final Series replay = new Series();
    private final Series empty = new Series();
    private final Series deep = new Series();
    private final Series emptyPerCpu = new Series();
    private final Series deepPerCpu = new Series();

    public DepthWorkload(Path root) {
        this.root = root;
    }

    @Override
    public void measure(Options options, Lines lines) throws Exception {
        boolean quick = options.flags().contains("--quick");
        int depth = options.number("depth", quick ? 100_000 : 1_000_000);
        int bytes = options.number("bytes", 1024);
        int rounds = options.number("rounds", quick ? 5 : 9);
        int messages = options.number("messages", quick ? 50_000 : 300_000);
        Path folder = new Servers(root).fresh("queue-depth").resolve("node");
        EngineNode node = new EngineNode(folder);
        try {
            long before = fill(node.queues("bench"), depth, bytes, lines);
            try (EmptyQueueProcess other =
                    new EmptyQueueProcess(folder.resolveSibling("empty"), bytes, messages)) {
                takeTurns(node.queues("bench"), other, bytes, messages, rounds, lines);
            }
            check(node.queues("bench"), depth);
            heap.add((live() - before) / MIB);
            int starts = Math.min(rounds, MAX_STARTS);
            for (int round = 1; round <= starts; round++) {
                node.close();
                long begun = System.nanoTime();
                node = new EngineNode(folder);
                replay.add((System.nanoTime() - begun) / 1e9);
                check(node.queues("bench"), depth);
                heap.add((live() - before) / MIB);
                lines.progress("start " + round + " of " + starts + ": " + replay.last() + " s");
            }
        } finally {
            node.close();
        }
        Map<String, Object> settings = new LinkedHashMap<>();
        settings.put("depth", depth);
        settings.put("bytes", bytes);
        settings.put("messages", messages);
        lines.result("heap_mib", heap, settings);
        lines.result("replay_s", replay, settings);
        lines.result("empty_messages_per_s", empty, settings);
        lines.result("deep_messages_per_s", deep, settings);
        lines.result("messages_per_s", deep, settings);
        lines.peer("empty", "messages_per_s", empty, settings);
        lines.ratio("messages_per_s", "empty", deep, empty, TARGET, settings);
        lines.result("messages_per_cpu_s", deepPerCpu, settings);
        lines.peer("empty", "messages_per_cpu_s", emptyPerCpu, settings);
    }

    private void takeTurns(
            QueueClient queues,
            EmptyQueueProcess other,
            int bytes,
            int messages,
            int rounds,
            Lines lines)
            throws Exception {
        lines.progress("warming up");
        for (int round = 0; round < WARM_UP; round++) {
            other.throughput();
            throughput(queues, bytes, messages);
        }
        Diagnostics own = new Diagnostics(ProcessHandle.current().pid());
        for (int round = 1; round <= rounds; round++) {
            long emptyCpu = other.processorNanos();
            long deepCpu = own.processorNanos();
            empty.add(other.throughput());
            deep.add(throughput(queues, bytes, messages));
            emptyPerCpu.add(messages * 1e9 / Math.max(1, other.processorNanos() - emptyCpu));
            deepPerCpu.add(messages * 1e9 / Math.max(1, own.processorNanos() - deepCpu));
            lines.progress(
                    "round %d of %d: empty %,.0f/s, deep %,.0f/s"
                            .formatted(round, rounds, empty.last(), deep.last()));
        }
    }

    /** Returns the messages a second of one round, which leaves the depth as it is. */
    static double throughput(QueueClient queues, int bytes, int messages) throws Exception {
        try (ConstantDepthBroker broker = new ConstantDepthBroker(queues, QUEUE, bytes)) {
            return new SendLoop(broker, broker.acknowledged(), IN_FLIGHT).run(messages);
        }
    }

    /** Creates the deep queue, and returns the live heap before its first message. */
    private static long fill(QueueClient queues, int depth, int bytes, Lines lines)
            throws Exception {
        queues.create(QueueSpec.builder(QUEUE).maxDepth(2 * depth).build());
        long before = live();
        lines.progress("sending " + depth + " messages");
        Window window = new Window(IN_FLIGHT);
        QueueMessage message = MpregBroker.message(bytes);
        for (int i = 0; i < depth; i++) {
            window.enter();
            MpregBroker.send(queues, QUEUE, message, window);
        }
        window.empty();
        return before;
    }

    private static void check(QueueClient queues, long depth) {
        // A closed consumer keeps the deliveries that its listener has not settled.
        QueueStats stats = queues.info(QUEUE).orElseThrow().stats();
        long found = stats.depth() + stats.inFlight();
        if (found != depth) {
            throw new IllegalStateException(
                    found + " messages are there where " + depth + " should");
        }
    }

    private static long live() throws Exception {
        return new Diagnostics(ProcessHandle.current().pid()).liveHeapBytes();
    }
}
