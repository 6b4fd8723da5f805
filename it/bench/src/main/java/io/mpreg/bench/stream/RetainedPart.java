package io.mpreg.bench.stream;

import io.mpreg.api.Payload;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.stream.StreamInfo;
import io.mpreg.api.stream.StreamMessage;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.bench.Options;
import io.mpreg.bench.UsageException;
import io.mpreg.bench.queue.Window;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import io.mpreg.bench.server.Application;
import io.mpreg.bench.server.Diagnostics;
import io.mpreg.bench.server.NodeSpec;
import io.mpreg.bench.server.RunningNode;
import io.mpreg.bench.server.ServerSetup;
import io.mpreg.bench.server.Servers;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.client.RemoteOptions;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/**
 * A server with a small heap and a stream of millions of messages: its restarts, its seeks by time,
 * and its heap with a group that lags by all of them. It fails if a message is missing or a seek
 * finds the wrong one.
 */
final class RetainedPart {
    private static final int HEAP_MIB = 128;
    private static final List<String> JVM = List.of("-Xmx" + HEAP_MIB + "m");
    private static final ServerSetup SETUP =
            new ServerSetup(Optional.empty(), List.of(), ServerSetup.Profile.STANDARD);

    private static final long ALL_BYTES = 1L << 40;
    private static final String GROUP = "lagging";
    private static final int IN_FLIGHT = 2048;
    private static final int SEEKS = 50;
    private static final int PROGRESS_EVERY = 1_000_000;
    private static final double MIB = 1 << 20;

    private final Servers servers;
    private final NodeSpec spec;
    private final Lines lines;
    private final int messages;
    private final int bytes;
    private final int rounds;
    private final Random random = new Random(1);

    private final Series ready = new Series();
    private final Series readyAfterBare = new Series();
    private final Series readyAfterEmpty = new Series();
    private final Series seeks = new Series();
    private final Series slowestSeek = new Series();
    private final Series heap = new Series();

    RetainedPart(Servers servers, NodeSpec spec, Options options, Lines lines) {
        this.servers = servers;
        this.spec = spec;
        this.lines = lines;
        messages = options.number("retained", options.quick() ? 200_000 : 10_000_000);
        bytes = options.number("retained-bytes", 100);
        rounds = options.number("rounds", options.quick() ? 1 : 5);
        if (messages < 1) {
            throw new UsageException("--set retained takes at least 1 message");
        }
    }

    void measure() throws Exception {
        NodeSpec bare = variant("bare", Set.of());
        NodeSpec empty = variant("empty", Set.of(Application.MPREG));
        servers.install(bare, SETUP);
        servers.install(empty, SETUP);
        servers.install(spec, SETUP);
        try {
            // The first start of a server also fills its caches.
            startSeconds(bare);
            startSeconds(empty);
            fillAndKill();
            for (int round = 1; round <= rounds; round++) {
                lines.progress("restart " + round + " of " + rounds);
                round(startSeconds(bare), startSeconds(empty));
            }
        } finally {
            servers.wipe(spec);
        }
        Map<String, ?> settings =
                Map.of(
                        "on", spec.product().label(),
                        "retained", messages,
                        "bytes", bytes,
                        "heapMiB", HEAP_MIB);
        lines.result("ready_s", ready, settings);
        lines.result("ready_after_bare_s", readyAfterBare, settings);
        lines.result("ready_after_empty_s", readyAfterEmpty, settings);
        lines.result("seek_by_time_ms", seeks, settings);
        lines.result("slowest_seek_by_time_ms", slowestSeek, settings);
        lines.result("live_heap_mib", heap, settings);
    }

    private NodeSpec variant(String suffix, Set<Application> applications) {
        String name = spec.node() + "-" + suffix;
        Path folder = servers.folder(name);
        return new NodeSpec(
                spec.product(),
                name,
                spec.cluster(),
                spec.port(),
                folder,
                folder.resolve("data"),
                Map.of(),
                applications);
    }

    private double startSeconds(NodeSpec server) throws Exception {
        long begun = System.nanoTime();
        RunningNode node = servers.run(server, JVM);
        double seconds = secondsSince(begun);
        stopInOrder(node);
        return seconds;
    }

    private void fillAndKill() throws Exception {
        RunningNode node = servers.run(spec, JVM);
        try (NodeStream stream =
                new NodeStream(spec.webSocket(), new MeasuredStream.Sizes(bytes, ALL_BYTES))) {
            Window window = new Window(IN_FLIGHT);
            for (int sent = 0; sent < messages; sent++) {
                if (sent % PROGRESS_EVERY == 0) {
                    lines.progress("sending " + sent + " of " + messages + " to be retained");
                }
                window.enter();
                stream.send(window);
            }
            window.empty();
        } finally {
            servers.kill(node);
            servers.stop(node);
        }
    }

    /* A node is ready when it has served the newest message. */
    private void round(double bareSeconds, double emptySeconds) throws Exception {
        long begun = System.nanoTime();
        RunningNode node = servers.run(spec, JVM);
        try (RemoteMpregClient client = MpregClients.connect(RemoteOptions.to(spec.webSocket()))) {
            QueueClient queues = client.queues();
            Instant newest = timestamp(queues, messages - 1L);
            ready.add(secondsSince(begun));
            readyAfterBare.add(ready.last() - bareSeconds);
            readyAfterEmpty.add(ready.last() - emptySeconds);
            StreamInfo info = queues.info(NodeStream.NAME).orElseThrow().stream().orElseThrow();
            if (info.firstOffset() != 0 || info.nextOffset() != messages) {
                throw new IllegalStateException(messages + " were confirmed, but there is " + info);
            }
            queues.<Payload>consume(
                    ConsumerSpec.of(NodeStream.NAME).group(GROUP).prefetch(1),
                    Payload.class,
                    unsettled -> {});
            seek(queues, timestamp(queues, 0), newest);
            queues.seek(NodeStream.NAME, GROUP, StreamPosition.FIRST);
            heap.add(new Diagnostics(node.pid()).liveHeapBytes() / MIB);
        } finally {
            stopInOrder(node);
        }
    }

    private void seek(QueueClient queues, Instant oldest, Instant newest) {
        Series millis = new Series();
        for (int i = 0; i < SEEKS; i++) {
            Instant time =
                    Instant.ofEpochMilli(
                            random.nextLong(oldest.toEpochMilli(), newest.toEpochMilli() + 1));
            long begun = System.nanoTime();
            long offset = queues.seek(NodeStream.NAME, GROUP, StreamPosition.time(time)).offset();
            millis.add(secondsSince(begun) * 1e3);
            if (timestamp(queues, offset).isBefore(time)
                    || (offset > 0 && !timestamp(queues, offset - 1).isBefore(time))) {
                throw new IllegalStateException(
                        "offset " + offset + " is not the first at or after " + time);
            }
        }
        seeks.add(millis.median());
        slowestSeek.add(millis.max());
    }

    private static Instant timestamp(QueueClient queues, long offset) {
        return queues.read(NodeStream.NAME, StreamPosition.offset(offset), 1).messages().stream()
                .filter(message -> message.offset() == offset)
                .map(StreamMessage::timestamp)
                .findAny()
                .orElseThrow(() -> new IllegalStateException("offset " + offset + " is missing"));
    }

    private void stopInOrder(RunningNode node) throws Exception {
        node.stop();
        servers.stop(node);
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }
}
