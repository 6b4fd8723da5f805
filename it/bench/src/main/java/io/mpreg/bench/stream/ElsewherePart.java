package io.mpreg.bench.stream;

import io.mpreg.bench.Options;
import io.mpreg.bench.WarmUp;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import io.mpreg.bench.server.Application;
import io.mpreg.bench.server.ClusterSpecs;
import io.mpreg.bench.server.NodeSpec;
import io.mpreg.bench.server.RunningNode;
import io.mpreg.bench.server.Servers;
import io.mpreg.client.RemoteOptions;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The replay by pages through a node that does not own the stream, beside that at its owner. */
final class ElsewherePart {
    private static final int IN_FLIGHT = 512;

    private ElsewherePart() {}

    static void measure(Servers servers, int port, Options options, Lines lines) throws Exception {
        String on = options.choice("on", "liberty", "wildfly");
        int messages = options.quick() ? 20_000 : 200_000;
        List<NodeSpec> specs =
                ClusterSpecs.of(
                        servers, "stream", on, 2, port, Map.of(), Set.of(Application.MPREG));
        List<RunningNode> nodes = servers.startCluster(specs);
        try (StreamSubject owner =
                new StreamSubject(
                        StreamSubject.MPREG,
                        Map.of(),
                        new NodeStream(
                                specs.get(0).webSocket(), new MeasuredStream.Sizes(1024, 1L << 30)),
                        IN_FLIGHT)) {
            owner.traffic().run(messages);
            long warm =
                    System.nanoTime() + (long) (WarmUp.seconds(options, StreamSubject.MPREG) * 1e9);
            while (System.nanoTime() - warm < 0) {
                for (NodeSpec spec : specs) {
                    rate(spec, messages);
                }
            }
            Series near = new Series();
            Series far = new Series();
            for (int round = options.number("rounds", options.quick() ? 3 : 5);
                    round > 0;
                    round--) {
                near.add(rate(specs.get(0), messages));
                far.add(rate(specs.get(1), messages));
            }
            String metric = "elsewhere_replay_per_s";
            lines.result(metric, far, Map.of("on", on));
            lines.peer("owner", metric, near, Map.of("on", on));
            lines.ratio(metric, "owner", far, near, 0.5);
        } finally {
            servers.discard(nodes);
            servers.wipe(specs.get(0));
        }
    }

    private static double rate(NodeSpec node, int messages) throws Exception {
        Replay replay = new Replay(messages);
        try (AutoCloseable reader =
                NodeStream.pages(RemoteOptions.to(node.webSocket()), NodeStream.NAME, replay)) {
            return replay.rate();
        }
    }
}
