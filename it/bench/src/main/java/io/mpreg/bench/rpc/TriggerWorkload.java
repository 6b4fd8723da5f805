package io.mpreg.bench.rpc;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.Payload;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.topic.Publication;
import io.mpreg.bench.Options;
import io.mpreg.bench.Workload;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import io.mpreg.bench.server.Application;
import io.mpreg.bench.server.NodeSpec;
import io.mpreg.bench.server.Product;
import io.mpreg.bench.server.RunningNode;
import io.mpreg.bench.server.Servers;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.client.RemoteOptions;
import java.nio.file.Path;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * The rate of a function that a topic calls, against that of direct calls. Both go from one
 * connection to another, and end when the caller has the result.
 */
public final class TriggerWorkload implements Workload {

    private static final int PORT = 9280;
    private static final double TARGET = 0.8;
    private static final String FUNCTION = "bench.echo";

    private final Servers servers;

    public TriggerWorkload(Path root) {
        this.servers = new Servers(root);
    }

    @Override
    public void measure(Options options, Lines lines) throws Exception {
        Product product = Product.of(options.settings().getOrDefault("on", "liberty"));
        Path folder = servers.folder("rpc-topic");
        RunningNode node =
                servers.start(
                        new NodeSpec(
                                product,
                                "rpc",
                                "a",
                                Servers.freePort(PORT),
                                folder,
                                folder.resolve("data"),
                                Map.of("mpreg.transport.streams", "true"),
                                Set.of(Application.MPREG)));
        RemoteOptions address = RemoteOptions.to(node.spec().webSocket());
        try (RemoteMpregClient provider = MpregClients.connect(address);
                RemoteMpregClient caller = MpregClients.connect(address)) {
            compare(provider, caller, options, lines);
        } finally {
            servers.stop(node);
        }
    }

    static void compare(MpregClient provider, MpregClient caller, Options options, Lines lines)
            throws Exception {
        boolean quick = options.quick();
        int callers = options.number("callers", 64);
        double seconds = options.seconds("seconds", quick ? 0.7 : 5);
        provider.rpc()
                .register(
                        FunctionSpec.named(FUNCTION)
                                .concurrency(1000)
                                .topics("bench.in")
                                .publishTo("bench.out"),
                        call -> call.args().get(0));
        String text = "x".repeat(126);
        Callers.Callee direct = () -> caller.rpc().callAsync(FUNCTION, text);
        Guarantee guarantee =
                options.choice("guaranteed", "false", "true").equals("true")
                        ? Guarantee.AT_LEAST_ONCE
                        : Guarantee.FIRE_AND_FORGET;
        Callers.Callee byTopic = byTopic(caller, text, guarantee);
        lines.progress("warming up");
        Callers.throughput(direct, callers, 2.0 * seconds);
        Callers.throughput(byTopic, callers, 2.0 * seconds);
        Series called = new Series();
        Series triggered = new Series();
        for (int round = options.number("rounds", quick ? 3 : 5); round > 0; round--) {
            called.add(Callers.throughput(direct, callers, seconds));
            triggered.add(Callers.throughput(byTopic, callers, seconds));
        }
        Map<String, Object> settings = Map.of("callers", callers);
        lines.result("calls_per_s", triggered, settings);
        lines.peer("rpc.call", "calls_per_s", called, settings);
        lines.ratio("calls_per_s", "rpc.call", triggered, called, TARGET);
    }

    /* All messages are equal, so any result ends the oldest wait. A lost one times the round out. */
    private static Callers.Callee byTopic(MpregClient caller, String text, Guarantee guarantee) {
        Queue<CompletableFuture<Object>> waiting = new ConcurrentLinkedQueue<>();
        caller.topics()
                .subscribe("bench.out", Payload.class, result -> waiting.remove().complete(result));
        return () -> {
            CompletableFuture<Object> result = new CompletableFuture<>();
            waiting.add(result);
            caller.topics()
                    .publishAsync(Publication.on("bench.in").payload(text).guarantee(guarantee));
            return result;
        };
    }
}
