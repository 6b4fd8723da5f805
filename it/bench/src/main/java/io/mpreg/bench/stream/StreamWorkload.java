package io.mpreg.bench.stream;

import io.mpreg.bench.Options;
import io.mpreg.bench.UsageException;
import io.mpreg.bench.Variant;
import io.mpreg.bench.Workload;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.server.Application;
import io.mpreg.bench.server.NodeSpec;
import io.mpreg.bench.server.Product;
import io.mpreg.bench.server.Servers;
import io.mpreg.bench.stream.MeasuredStream.Sizes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A stream on one server beside those of its peers, and then one that retains very much. */
public final class StreamWorkload implements Workload {
    private static final int PORT = 9520;

    /** Fewer messages may all come with a reader's first batch, from which its time runs. */
    private static final int FEWEST_MESSAGES = 10_000;

    private static final long LEAST_RETAINED_BYTES = 1L << 30;

    /** More than any subject stores with a message. */
    private static final int OVERHEAD_BYTES = 512;

    private final Path root;
    private final Servers servers;

    public StreamWorkload(Path root) {
        this.root = root;
        this.servers = new Servers(root);
    }

    @Override
    public void measure(Options options, Lines lines) throws Exception {
        List<String> parts =
                options.choices("parts", "append", "replay", "beside", "elsewhere", "retained");
        if (!List.of("elsewhere", "retained").containsAll(parts)) {
            compare(parts, options, lines);
        }
        // It needs further servers, for which a quick run has no time unless it names the part.
        if (parts.contains("elsewhere")
                && (!options.quick() || options.settings().containsKey("parts"))) {
            ElsewherePart.measure(servers, options.number("port", PORT), options, lines);
        }
        if (parts.contains("retained")) {
            new RetainedPart(servers, node("stream-retained", options), options, lines).measure();
        }
    }

    private void compare(List<String> parts, Options options, Lines lines) throws Exception {
        int bytes = options.number("bytes", 1024);
        int inFlight = options.number("in-flight", 512);
        int messages = options.number("messages", options.quick() ? 50_000 : 500_000);
        if (messages < FEWEST_MESSAGES) {
            throw new UsageException("--set messages takes at least " + FEWEST_MESSAGES);
        }
        long retained = (long) messages * (bytes + OVERHEAD_BYTES) + MeasuredStream.FILE_BYTES;
        Sizes sizes = new Sizes(bytes, Math.max(LEAST_RETAINED_BYTES, retained));
        NodeSpec node = node("stream", options);
        List<String> ways = options.choices("ways", StreamSubjects.WAYS.toArray(String[]::new));
        try (StreamSubjects subjects = new StreamSubjects(root, lines, sizes, inFlight, ways)) {
            subjects.mpreg(node);
            if (options.measures("kafka")) {
                subjects.kafka();
            }
            if (options.measures("nats")) {
                subjects.jetStream();
            }
            if (options.measures("rabbitmq")) {
                subjects.rabbitMq();
            }
            Map<String, Object> settings =
                    Map.of(
                            "on", node.product().label(),
                            "bytes", bytes,
                            "inFlight", inFlight,
                            "messages", messages);
            StreamRounds rounds = new StreamRounds(subjects.all(), options, lines, settings);
            rounds.warmUp();
            if (parts.contains("append")) {
                rounds.append(subjects.ordinaryQueue(node));
            }
            if (parts.contains("replay") || parts.contains("beside")) {
                rounds.fill(messages);
            }
            if (parts.contains("replay")) {
                rounds.replay(messages);
            }
            if (parts.contains("beside")) {
                rounds.beside(messages);
            }
        }
    }

    private NodeSpec node(String name, Options options) throws IOException {
        Path folder = servers.folder(name);
        return new NodeSpec(
                Product.of(options.choice("on", "liberty", "wildfly")),
                name,
                "a",
                Servers.freePort(options.number("port", PORT)),
                folder,
                folder.resolve("data"),
                Variant.configuration("true"),
                Set.of(Application.MPREG));
    }
}
