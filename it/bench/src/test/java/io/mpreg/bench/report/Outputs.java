package io.mpreg.bench.report;

import io.mpreg.bench.peer.PeerFacts;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;

/** Output of workloads for tests. */
public final class Outputs {

    private Outputs() {}

    /** Returns a run that succeeded; the header is JSON with single quotes. */
    public static String run(String workload, String header, Consumer<Lines> body) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        out.println(("RUN {'workload':'" + workload + "'," + header + "}").replace('\'', '"'));
        body.accept(new Lines(out, out, workload));
        out.println(Run.end(workload, Run.OK, Duration.ofSeconds(7)));
        return bytes.toString(StandardCharsets.UTF_8);
    }

    /** Prints the rounds of MPREG beside a NATS that always has 1 000, and their ratio. */
    public static Consumer<Lines> besideNats(String metric, double... rounds) {
        Series own = new Series();
        Series nats = new Series();
        for (double round : rounds) {
            own.add(round);
            nats.add(1_000);
        }
        return lines -> {
            lines.progress("warming up");
            lines.result(metric, own, Map.of());
            lines.peer("nats", metric, nats, PeerFacts.server("2.9").with(Map.of()));
            lines.ratio(metric, "nats", own, nats, 1);
        };
    }
}
