package io.mpreg.bench.workflow;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.EventDependency;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.api.workflow.WorkflowStatus.CallState;
import io.mpreg.bench.Await;
import io.mpreg.bench.Options;
import io.mpreg.bench.UsageException;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import io.mpreg.bench.server.ClusterSpecs;
import io.mpreg.bench.server.Diagnostics;
import io.mpreg.bench.server.NodeSpec;
import io.mpreg.bench.server.RunningNode;
import io.mpreg.bench.server.ServerSetup;
import io.mpreg.bench.server.Servers;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.client.RemoteOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/**
 * A server with a small heap and many sagas that wait after their first step, half for a topic of
 * their own and half for a time: its heap, and its starts after a kill. It fails if a saga is
 * missing, or does not finish when its wait is over.
 */
final class WaitingPart {

    private static final Duration LONG = Duration.ofDays(1);

    /** A delay that ends while the server is down or starts. */
    private static final Duration BRIEF = Duration.ofSeconds(3);

    /** The sagas of each kind that finish after a start. */
    private static final int SAMPLE = 20;

    private static final long PATIENCE_S = 120;
    private static final double MIB = 1 << 20;

    private final Servers servers;
    private final NodeSpec spec;
    private final int waiting;
    private final int rounds;
    private final int heapMib;
    private final Series ready = new Series();
    private final Series readyAfterEmpty = new Series();
    private final Series heap = new Series();

    WaitingPart(Servers servers, NodeSpec spec, Options options) {
        this.servers = servers;
        waiting = options.number("waiting", options.quick() ? 2_000 : 100_000);
        rounds = options.number("restarts", options.quick() ? 1 : 3);
        heapMib = options.number("heap", 128);
        if (rounds < 1 || waiting < 2 * SAMPLE * rounds) {
            throw new UsageException(
                    "--set restarts takes 1 or more, and --set waiting "
                            + 2 * SAMPLE
                            + " for each of them");
        }
        this.spec =
                ClusterSpecs.with(
                        spec,
                        Map.of("mpreg.rpc.durable-calls", Integer.toString(waiting + SAMPLE)));
    }

    void measure(Lines lines) throws Exception {
        servers.install(
                spec, new ServerSetup(Optional.empty(), List.of(), ServerSetup.Profile.STANDARD));
        // The first start of a server also fills its caches.
        servers.stop(start());
        long began = System.nanoTime();
        RunningNode node = start();
        double emptySeconds = secondsSince(began);
        double emptyHeap;
        double filledHeap;
        try {
            try (RemoteMpregClient client = connect()) {
                var unused = new OrderSagas(client, 1);
                emptyHeap = heap(node);
                lines.progress("submitting " + waiting + " sagas that wait");
                Submissions.submit(client, waiting, WaitingPart::request);
                awaitWaits(client);
                filledHeap = heap(node);
            }
            for (int round = 0; round < rounds; round++) {
                lines.progress("restart " + (round + 1) + " of " + rounds);
                List<String> due = submitBriefDelays();
                servers.kill(node);
                servers.stop(node);
                began = System.nanoTime();
                node = start();
                finishSome(round, due, began);
                readyAfterEmpty.add(ready.last() - emptySeconds);
                heap.add(heap(node));
            }
        } finally {
            servers.kill(node);
            servers.stop(node);
            servers.wipe(spec);
        }
        Map<String, ?> settings =
                Map.of("on", spec.product().label(), "waiting", waiting, "heapMiB", heapMib);
        lines.result("empty_heap_mib", Series.of(emptyHeap), settings);
        lines.result("waiting_heap_mib", Series.of(filledHeap), settings);
        lines.result("restarted_heap_mib", heap, settings);
        lines.result("ready_s", ready, settings);
        lines.result("ready_after_empty_s", readyAfterEmpty, settings);
    }

    private RunningNode start() throws Exception {
        return servers.run(spec, List.of("-Xms" + heapMib + "m", "-Xmx" + heapMib + "m"));
    }

    private RemoteMpregClient connect() {
        return MpregClients.connect(RemoteOptions.to(spec.webSocket()));
    }

    private static double heap(RunningNode node) throws Exception {
        return new Diagnostics(node.pid()).liveHeapBytes() / MIB;
    }

    private static String id(int number) {
        return "order-" + number;
    }

    private static String topic(int number) {
        return "orders." + number + ".paid";
    }

    /** Returns a saga that waits for an event if its number is even, and else for a day. */
    private static RpcRequest request(int number) {
        EventDependency paid =
                EventDependency.on("paid", EventDependency.Type.PUBSUB_MESSAGE, topic(number))
                        .timeout(LONG);
        UnaryOperator<Command> wait =
                charge -> number % 2 == 0 ? charge.after(paid) : charge.delay(LONG);
        return OrderSagas.request(OrderSagas.ECHO, wait).requestId(id(number));
    }

    /* A saga whose first step has not had its turn counts as waiting too. */
    private void awaitWaits(MpregClient client) throws InterruptedException {
        Await.until(
                () -> "the first step of the newest saga",
                () ->
                        client.rpc()
                                        .status(id(waiting - 1))
                                        .orElseThrow()
                                        .step("reserve")
                                        .call()
                                        .state()
                                == CallState.SUCCEEDED);
        Submissions.awaitCount(client, WorkflowState.WAITING, waiting);
    }

    private List<String> submitBriefDelays() {
        RpcRequest request = OrderSagas.request(OrderSagas.ECHO, charge -> charge.delay(BRIEF));
        List<String> ids = new ArrayList<>();
        try (RemoteMpregClient client = connect()) {
            for (int i = 0; i < SAMPLE; i++) {
                ids.add(client.rpc().submit(request));
            }
        }
        return ids;
    }

    /* A node is ready when an event has brought a stored saga to its end. */
    private void finishSome(int round, List<String> due, long began) throws Exception {
        try (RemoteMpregClient client = connect()) {
            OrderSagas sagas = new OrderSagas(client, 1);
            int stride = waiting / 2 / SAMPLE;
            for (int i = SAMPLE - 1; i >= 0; i--) {
                int number = 2 * (i * stride + round);
                client.topics()
                        .publish(Publication.on(topic(number)).guarantee(Guarantee.AT_LEAST_ONCE));
                sagas.end(id(number)).get(PATIENCE_S, TimeUnit.SECONDS);
                if (ready.rounds() == round) {
                    ready.add(secondsSince(began));
                }
            }
            for (String id : due) {
                sagas.end(id).get(PATIENCE_S, TimeUnit.SECONDS);
            }
            Submissions.submit(client, SAMPLE, i -> request(2 * (waiting + round * SAMPLE + i)));
            Submissions.awaitCount(client, WorkflowState.WAITING, waiting);
        }
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }
}
