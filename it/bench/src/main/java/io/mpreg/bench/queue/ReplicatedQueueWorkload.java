package io.mpreg.bench.queue;

import io.mpreg.bench.Options;
import io.mpreg.bench.UsageException;
import io.mpreg.bench.Workload;
import io.mpreg.bench.report.Lines;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Messages through a queue with three replicas on one machine. Producer and consumer connect to the
 * leader; for MPREG also to a follower. A pair with a witness can run beside them.
 */
public final class ReplicatedQueueWorkload implements Workload {
    private static final int PORT = 9480;
    private static final int NODES = 3;

    private final Path root;

    public ReplicatedQueueWorkload(Path root) {
        this.root = root;
    }

    @Override
    public void measure(Options options, Lines lines) throws Exception {
        boolean quick = options.quick();
        String on = options.settings().getOrDefault("on", "liberty");
        List<String> ways =
                options.choices("ways", QueueSubject.SOCKET, QueueSubject.DEFAULTS, "follower");
        int bytes = options.number("bytes", 1024);
        int inFlight = options.number("in-flight", 512);
        boolean witness = options.choice("witness", "false", "true").equals("true");
        if (witness && !ways.contains(QueueSubject.DEFAULTS)) {
            throw new UsageException(
                    "--set witness compares with the way defaults; add that to ways");
        }
        try (QueueSubjects subjects = new QueueSubjects(root, lines, bytes, inFlight)) {
            if (options.measures("nats")) {
                subjects.jetStreamCluster(NODES);
            }
            if (options.measures("rabbitmq")) {
                subjects.rabbitMq(NODES);
            }
            subjects.cluster(on, NODES, options.number("port", PORT), ways);
            if (witness) {
                subjects.pair(on, options.number("port", PORT));
            }
            QueueWorkload.rounds(
                    lines,
                    subjects.contenders(),
                    one -> options.seconds("warm-up", quick ? 2 : 60),
                    options.seconds("seconds", quick ? 0.5 : 4),
                    options.number("rounds", quick ? 3 : 5));
            QueueWorkload.print(
                    lines,
                    subjects.contenders(),
                    Map.of("bytes", bytes, "inFlight", inFlight, "on", on, "replicas", NODES),
                    peer -> peer.name().equals("rabbitmq") ? 4 : 1);
            if (witness) {
                lines.ratio(
                        "messages_per_s",
                        "three-nodes",
                        subjects.rates(QueueSubject.PAIR),
                        subjects.rates(QueueSubject.DEFAULTS),
                        1,
                        Map.of("way", QueueSubject.PAIR));
            }
        }
    }
}
