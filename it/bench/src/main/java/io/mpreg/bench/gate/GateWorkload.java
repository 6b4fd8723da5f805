package io.mpreg.bench.gate;

import io.mpreg.api.MpregClient;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.topic.Publication;
import io.mpreg.bench.Options;
import io.mpreg.bench.UsageException;
import io.mpreg.bench.Workload;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import io.mpreg.bench.server.Application;
import io.mpreg.bench.server.NodeSpec;
import io.mpreg.bench.server.Product;
import io.mpreg.bench.server.RunningNode;
import io.mpreg.bench.server.Servers;
import io.mpreg.bench.server.TestUsers;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.client.RemoteOptions;
import io.mpreg.config.NodeConfiguration;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.executor.ServerPlatform;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntSupplier;

/**
 * Publications and calls of a caller with a hundred rules and of one without, by turns. Both use
 * one node, so that they run the same compiled code.
 */
public final class GateWorkload implements Workload {
    private static final String FREE = "operator";
    private static final String RULED = "client";
    private static final int RULES = 100;
    private static final int PORT = 9380;
    private static final double TARGET = 0.95;

    private final Servers servers;

    public GateWorkload(Path root) {
        this.servers = new Servers(root);
    }

    @Override
    public void measure(Options options, Lines lines) throws Exception {
        String way = options.settings().getOrDefault("way", "both");
        if (!Set.of("both", "invm", "socket").contains(way)) {
            throw new UsageException("--set way takes invm, socket or both, not '" + way + "'");
        }
        if (!way.equals("socket")) {
            inProcess(options, lines);
        }
        if (!way.equals("invm")) {
            overSockets(options, lines);
        }
    }

    private static Map<String, String> keys() {
        Map<String, String> keys = new HashMap<>(Map.of("mpreg.transport.secured", "true"));
        for (int i = 0; i < RULES; i++) {
            keys.put(
                    "mpreg.security.rule.r" + i,
                    (i % 2 == 0 ? "deny" : "allow")
                            + " publish subscribe call register on bench.a"
                            + i
                            + ".# to user:"
                            + RULED
                            + " application:"
                            + RULED);
        }
        return keys;
    }

    private void inProcess(Options options, Lines lines) throws IOException {
        Map<String, String> keys = keys();
        keys.put("mpreg.node.data-dir", servers.fresh("gate-invm").toString());
        NodeConfiguration configuration =
                NodeConfiguration.read(key -> Optional.ofNullable(keys.get(key)), keys.keySet());
        try (ServerPlatform platform = new ServerPlatform(configuration.workers(), Thread::new);
                LocalNode node = LocalNode.start(configuration.node(), platform.platform())) {
            compare(options, lines, "invm", name -> node.client(name, Codecs.plain()));
        }
    }

    private void overSockets(Options options, Lines lines)
            throws IOException, InterruptedException {
        Product product = Product.of(options.settings().getOrDefault("on", "liberty"));
        Path folder = servers.folder("gate");
        lines.progress("starting " + product.label());
        RunningNode node =
                servers.start(
                        new NodeSpec(
                                product,
                                "gate",
                                "a",
                                Servers.freePort(PORT),
                                folder,
                                folder.resolve("data"),
                                keys(),
                                Set.of(Application.MPREG)));
        List<RemoteMpregClient> clients = new ArrayList<>();
        try {
            compare(
                    options,
                    lines,
                    "socket",
                    user -> {
                        RemoteMpregClient client =
                                MpregClients.connect(
                                        RemoteOptions.to(node.spec().webSocket())
                                                .basic(user, TestUsers.PASSWORD));
                        clients.add(client);
                        return client;
                    });
        } finally {
            clients.forEach(RemoteMpregClient::close);
            servers.stop(node);
        }
    }

    private static void compare(
            Options options, Lines lines, String way, Function<String, MpregClient> clients) {
        MpregClient sender = clients.apply(RULED);
        if (sender.topics()
                .publishAsync(Publication.on("bench.a0.t"))
                .handle((receipt, refusal) -> refusal == null)
                .toCompletableFuture()
                .join()) {
            throw new IllegalStateException("the rules do not apply to the caller");
        }
        GateTraffic ruled = new GateTraffic("bench.a99", sender, clients.apply(RULED));
        GateTraffic free = new GateTraffic("bench.b99", clients.apply(FREE), clients.apply(FREE));
        byTurns(options, lines, "pubsub-" + way, "messages_per_s", ruled::publish, free::publish);
        byTurns(options, lines, "rpc-" + way, "calls_per_s", ruled::call, free::call);
    }

    private static void byTurns(
            Options options,
            Lines lines,
            String way,
            String metric,
            IntSupplier ruled,
            IntSupplier free) {
        int rounds = options.number("rounds", options.quick() ? 9 : 41);
        long nanos = options.number("millis", options.quick() ? 100 : 200) * 1_000_000L;
        Series with = new Series();
        Series without = new Series();
        lines.progress(way);
        for (int round = -rounds / 2; round < rounds; round++) {
            if (round == 0) {
                with.clear();
                without.clear();
            }
            // The second subject finds a warmer machine, so the order alternates.
            if (round % 2 == 0) {
                with.add(rate(ruled, nanos));
                without.add(rate(free, nanos));
            } else {
                without.add(rate(free, nanos));
                with.add(rate(ruled, nanos));
            }
        }
        lines.result(metric, with, Map.of("way", way, "rules", RULES));
        lines.peer("no-rules", metric, without, Map.of("way", way));
        lines.ratio(metric, "no-rules", with, without, TARGET, Map.of("way", way));
    }

    private static double rate(IntSupplier step, long nanos) {
        long begun = System.nanoTime();
        long done = 0;
        do {
            done += step.getAsInt();
        } while (System.nanoTime() - begun < nanos);
        return done * 1e9 / (System.nanoTime() - begun);
    }
}
