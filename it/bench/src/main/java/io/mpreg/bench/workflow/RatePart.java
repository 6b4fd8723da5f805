package io.mpreg.bench.workflow;

import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.bench.Options;
import io.mpreg.bench.UsageException;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import io.mpreg.bench.rpc.Callers;
import io.mpreg.bench.rpc.Callers.Callee;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

/**
 * Rounds in which sagas and their peers take turns. A caller has one saga under way, from its
 * submission until the arrival of its end, and goes through the clients in turn.
 */
final class RatePart {

    private static final String STEP = "bench.step";
    private static final String QUEUE = "bench.sends";
    private static final String SENDS = "three-sends";
    private static final double TARGET_BESIDE_SENDS = 0.5;
    private static final int MAX_DEPTH = 10_000_000;
    private static final double WARM_UP_SLICE_SECONDS = 5;

    /** About the size of the stored outcome of a step. */
    private static final QueueMessage MESSAGE = QueueMessage.of("x".repeat(100));

    /**
     * A way to run a saga, and its rates with one caller and with many.
     *
     * @param name the prefix of MPREG's metric, or the name of a peer
     */
    private record Subject(String name, Callee callee, Series one, Series many) {

        Subject(String name, Callee callee) {
            this(name, callee, new Series(), new Series());
        }
    }

    private final List<? extends MpregClient> clients;
    private final Map<String, ?> settings;
    private final OrderSagas sagas;
    private final List<Subject> own = new ArrayList<>();
    private final Subject peer;
    private final AtomicInteger turn = new AtomicInteger();

    /** Prepares the sagas of a cluster that has a replica and a client at each node. */
    RatePart(List<? extends MpregClient> clients, String on) {
        this.clients = clients;
        settings = Map.of("on", on, "replicas", clients.size());
        sagas = new OrderSagas(clients.get(0), clients.size());
        for (MpregClient client : clients) {
            var unused =
                    client.rpc()
                            .register(
                                    FunctionSpec.named(STEP),
                                    context -> context.arg(0, Integer.class));
        }
        clients.get(0)
                .queues()
                .create(
                        QueueSpec.builder(QUEUE)
                                .replicas(clients.size())
                                .maxDepth(MAX_DEPTH)
                                .build());
        own.add(new Subject("", sagasOf(STEP)));
        own.add(new Subject("inside_", sagasOf(OrderSagas.ECHO)));
        peer = new Subject(SENDS, this::sendThree);
    }

    private MpregClient next() {
        return clients.get(Math.floorMod(turn.getAndIncrement(), clients.size()));
    }

    private Callee sagasOf(String function) {
        RpcRequest request = OrderSagas.request(function, UnaryOperator.identity());
        return () -> next().rpc().submitAsync(request).thenCompose(sagas::end);
    }

    private CompletionStage<?> sendThree() {
        var queues = next().queues();
        return queues.sendAsync(QUEUE, MESSAGE)
                .thenCompose(first -> queues.sendAsync(QUEUE, MESSAGE))
                .thenCompose(second -> queues.sendAsync(QUEUE, MESSAGE));
    }

    void measure(Options options, Lines lines) throws Exception {
        int callers = options.number("callers", 64);
        int rounds = options.number("rounds", options.quick() ? 2 : 5);
        if (callers < 2 || rounds < 1) {
            throw new UsageException("--set callers takes 2 or more, and --set rounds 1 or more");
        }
        double seconds = options.seconds("seconds", options.quick() ? 0.2 : 1);
        double warmUp = options.seconds("warm-up", options.quick() ? 1 : 14);
        List<Subject> all = new ArrayList<>(own);
        all.add(peer);
        lines.progress("warming up");
        for (Subject subject : all) {
            // In slices, or the queue of the sends would fill the node's memory.
            for (double left = warmUp; left > 0; left -= WARM_UP_SLICE_SECONDS) {
                rate(subject, callers, Math.min(left, WARM_UP_SLICE_SECONDS));
            }
        }
        for (int round = 1; round <= rounds; round++) {
            lines.progress("round " + round + " of " + rounds);
            for (Subject subject : all) {
                subject.one.add(rate(subject, 1, seconds));
                subject.many.add(rate(subject, callers, seconds));
            }
        }
        print(lines, "sequential_sagas_per_s", 1);
        print(lines, "sagas_per_s", callers);
    }

    private double rate(Subject subject, int callers, double seconds) throws Exception {
        double rate = Callers.throughput(subject.callee, callers, seconds);
        if (subject.name.equals(SENDS)) {
            // The queue has no consumer, whose work would slow the sends.
            clients.get(0).queues().purge(QUEUE);
        }
        return rate;
    }

    private void print(Lines lines, String metric, int callers) {
        Map<String, Object> facts = new TreeMap<>(settings);
        facts.put("callers", callers);
        for (Subject way : own) {
            String name = way.name + metric;
            lines.result(name, series(way, callers), facts);
            lines.peer(SENDS, name, series(peer, callers), facts);
            lines.ratio(
                    name,
                    SENDS,
                    series(way, callers),
                    series(peer, callers),
                    TARGET_BESIDE_SENDS,
                    facts);
        }
    }

    private static Series series(Subject subject, int callers) {
        return callers == 1 ? subject.one : subject.many;
    }
}
