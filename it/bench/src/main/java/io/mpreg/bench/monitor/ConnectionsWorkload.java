package io.mpreg.bench.monitor;

import io.mpreg.api.MpregClient;
import io.mpreg.bench.Options;
import io.mpreg.bench.Workload;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import io.mpreg.bench.server.Application;
import io.mpreg.bench.server.Diagnostics;
import io.mpreg.bench.server.NodeSpec;
import io.mpreg.bench.server.Product;
import io.mpreg.bench.server.RunningNode;
import io.mpreg.bench.server.Servers;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.client.RemoteOptions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * The cost of an application that uses the four systems over one connection, beside one that has a
 * connection for each: its traffic, and its heap in the node while it is idle.
 */
public final class ConnectionsWorkload implements Workload {

    private static final int PORT = 9180;
    private static final int SYSTEMS = 4;
    private static final int CHAINS_PER_STEP = 2_000;
    private static final String PEER = "four-connections";
    private static final double TARGET = 0.8;

    /** An application with one connection or four, and its results. */
    private record Subject(
            int connections, SystemChain chain, Series rate, Series cpu, Series heap) {}

    private final Servers servers;
    private final List<RemoteMpregClient> clients = new ArrayList<>();

    public ConnectionsWorkload(Path root) {
        servers = new Servers(root);
    }

    @Override
    public void measure(Options options, Lines lines) throws Exception {
        boolean quick = options.quick();
        String on = options.choice("on", "liberty", "wildfly");
        int rounds = options.number("rounds", quick ? 3 : 9, 1000);
        double seconds = options.seconds("seconds", quick ? 0.2 : 1.5);
        double warmUp = options.seconds("warm-up", quick ? 1 : 30);
        int applications = options.number("applications", quick ? 5 : 20, 100);
        Path folder = servers.folder("connections");
        RunningNode node =
                servers.start(
                        new NodeSpec(
                                Product.valueOf(on.toUpperCase(Locale.ROOT)),
                                "connections",
                                "a",
                                Servers.freePort(options.number("port", PORT)),
                                folder,
                                folder.resolve("data"),
                                Map.of(),
                                Set.of(Application.MPREG)));
        try {
            Subject one = subject(node, 1);
            Subject four = subject(node, SYSTEMS);
            lines.progress("warming up");
            for (Subject subject : List.of(one, four, one, four)) {
                run(subject.chain(), warmUp / 2);
            }
            for (int round = 0; round < rounds; round++) {
                for (Subject subject : round % 2 == 0 ? List.of(one, four) : List.of(four, one)) {
                    traffic(node, subject, seconds);
                }
            }
            lines.progress("idle applications");
            // The remains of the traffic leave the heap during the first turn.
            idle(node, one, applications);
            for (int round = 0; round < Math.min(rounds, 5); round++) {
                one.heap().add(idle(node, one, applications));
                four.heap().add(idle(node, four, applications));
            }
            Map<String, Object> settings = Map.of("on", on, "applications", applications);
            print(lines, "chains_per_s", one.rate(), four.rate(), 1 / TARGET, settings);
            print(lines, "chain_cpu_us", one.cpu(), four.cpu(), TARGET, settings);
            print(lines, "heap_per_application_bytes", one.heap(), four.heap(), TARGET, settings);
        } finally {
            clients.forEach(RemoteMpregClient::close);
            servers.stop(node);
        }
    }

    private Subject subject(RunningNode node, int connections) {
        return new Subject(
                connections,
                application(node, connections),
                new Series(),
                new Series(),
                new Series());
    }

    private SystemChain application(RunningNode node, int connections) {
        List<MpregClient> own = new ArrayList<>();
        for (int i = 0; i < SYSTEMS; i++) {
            if (i < connections) {
                clients.add(MpregClients.connect(RemoteOptions.to(node.spec().webSocket())));
            }
            own.add(clients.get(clients.size() - 1));
        }
        MpregClient topics = own.get(0);
        MpregClient queues = own.get(1);
        MpregClient rpc = own.get(2);
        return new SystemChain(
                "application" + clients.size(),
                new SystemChain.Roles(topics, topics, queues, queues, rpc, rpc, own.get(3)));
    }

    /** Runs chains for some time, and returns their number. */
    private static int run(SystemChain chain, double seconds) throws InterruptedException {
        long begun = System.nanoTime();
        int done = 0;
        do {
            chain.run(done, done + CHAINS_PER_STEP);
            done += CHAINS_PER_STEP;
        } while (System.nanoTime() - begun < seconds * 1e9);
        return done;
    }

    private static void traffic(RunningNode node, Subject subject, double seconds)
            throws InterruptedException {
        long begun = System.nanoTime();
        long before = processorNanos(node);
        int chains = run(subject.chain(), seconds);
        subject.rate().add(1e9 * chains / (double) (System.nanoTime() - begun));
        subject.cpu().add((double) (processorNanos(node) - before) / 1e3 / chains);
    }

    private static long processorNanos(RunningNode node) {
        return new Diagnostics(node.pid()).processorNanos()
                + new Diagnostics(ProcessHandle.current().pid()).processorNanos();
    }

    /* The applications stay connected, so that no earlier one leaves the heap meanwhile. */
    private double idle(RunningNode node, Subject subject, int applications) throws Exception {
        Diagnostics server = new Diagnostics(node.pid());
        long before = server.liveHeapBytes();
        for (int i = 0; i < applications; i++) {
            application(node, subject.connections());
        }
        return (double) (server.liveHeapBytes() - before) / applications;
    }

    private static void print(
            Lines lines,
            String metric,
            Series one,
            Series four,
            double target,
            Map<String, ?> settings) {
        lines.result(metric, one, settings);
        lines.peer(PEER, metric, four, settings);
        lines.ratio(metric, PEER, one, four, target);
    }
}
