package io.mpreg.engine.rpc.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.FunctionInfo;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.rpc.RpcContext;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.engine.cluster.SeedRun;
import io.mpreg.engine.node.SimulatedNodes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Calls under seeded faults. Each ends with its own value or an expected error, runs twice only if
 * it is idempotent, and leaves nothing open.
 */
@Tag("slow")
class CallSimulationTest {
    private static final List<String> IDS = List.of("a", "b", "c");

    @Test
    void everyCallEndsAndOnlyIdempotentOnesRunAgain() {
        Map<String, Long> totals =
                SeedRun.all(
                        "calls",
                        150,
                        (seed, report) -> {
                            try (SimulatedNodes nodes =
                                    new SimulatedNodes(seed, Path.of("unused")).inMemory()) {
                                new Run(nodes, new Random(seed * 7919), report).run();
                            }
                        });
        assertThat(totals).containsKey("succeeded");
    }

    private record Call(
            int number, String node, boolean idempotent, CompletableFuture<RpcResult> result) {}

    private static final class Run {
        private final SimulatedNodes nodes;
        private final Random random;
        private final SeedRun report;
        private final Map<String, RpcClient> clients = new HashMap<>();
        private final Map<Integer, Integer> runs = new HashMap<>();
        private final List<Call> calls = new ArrayList<>();
        private String asleep = "";
        private int numbers;

        Run(SimulatedNodes nodes, Random random, SeedRun report) {
            this.nodes = nodes;
            this.random = random;
            this.report = report;
        }

        void run() {
            nodes.network().loss(0.02);
            IDS.forEach(this::start);
            for (int step = 0; step < 8; step++) {
                callSome();
                fault();
                callSome();
                nodes.advance(Duration.ofMillis(random.nextInt(5000)));
            }
            repair();
            nodes.advance(Duration.ofSeconds(15));
            calls.forEach(this::check);
            for (String id : IDS) {
                for (String gauge : List.of("openIn", "openOut", "waiting")) {
                    assertThat(
                                    ((Number)
                                                    nodes.client(id)
                                                            .monitor()
                                                            .metrics()
                                                            .get("rpc.cluster." + gauge))
                                            .intValue())
                            .as(gauge)
                            .isZero();
                }
                assertThat(clients.get(id).functions("once"))
                        .flatExtracting(FunctionInfo::nodes)
                        .containsExactlyInAnyOrderElementsOf(IDS);
                assertThat(nodes.await(call(id).result).successRate()).isEqualTo(100);
            }
        }

        /* A provider serves only other nodes, and the versions differ, so no choice is left to chance. */
        private void start(String id) {
            nodes.start(id);
            clients.put(id, nodes.client(id).rpc());
            String[] callers =
                    IDS.stream().filter(other -> !other.equals(id)).toArray(String[]::new);
            for (String name : List.of("once", "again")) {
                clients.get(id)
                        .register(
                                FunctionSpec.named(name)
                                        .version("1." + IDS.indexOf(id))
                                        .resources(callers)
                                        .concurrency(3)
                                        .idempotent(name.equals("again")),
                                this::work);
            }
        }

        private Object work(RpcContext call) {
            int number = call.arg(0, Integer.class);
            runs.merge(number, 1, Integer::sum);
            CompletableFuture<Integer> result = new CompletableFuture<>();
            nodes.network()
                    .time()
                    .schedule(
                            Duration.ofMillis(random.nextInt(500)), () -> result.complete(number));
            return result;
        }

        private void callSome() {
            for (String id : IDS) {
                if (!id.equals(asleep)) {
                    calls.add(call(id));
                    if (random.nextInt(5) == 0) {
                        call(id).result.cancel(false);
                    }
                }
            }
            nodes.advance(Duration.ofMillis(random.nextInt(3)));
        }

        private Call call(String id) {
            boolean idempotent = random.nextBoolean();
            int number = numbers++;
            return new Call(
                    number,
                    id,
                    idempotent,
                    clients.get(id)
                            .executeAsync(
                                    RpcRequest.of(
                                                    Command.of(
                                                                    "x",
                                                                    idempotent ? "again" : "once",
                                                                    number)
                                                            .resources(id)
                                                            .timeout(Duration.ofHours(1)))
                                            .timeout(Duration.ofHours(1)))
                            .toCompletableFuture());
        }

        private void fault() {
            int at = random.nextInt(3);
            String one = IDS.get(at);
            String other = IDS.get((at + 1 + random.nextInt(2)) % 3);
            repair();
            switch (random.nextInt(5)) {
                case 0 -> nodes.network().cut(one, other);
                case 1 -> nodes.network().cutOneWay(one, other);
                case 2 -> {
                    nodes.network().pause(one);
                    asleep = one;
                }
                case 3 -> {
                    calls.removeIf(call -> call.node.equals(one) && !call.result.isDone());
                    nodes.kill(one);
                    start(one);
                }
                default -> nodes.network().isolate(one);
            }
        }

        private void repair() {
            nodes.network().heal();
            if (!asleep.isEmpty()) {
                nodes.network().resume(asleep);
                asleep = "";
            }
        }

        private void check(Call call) {
            assertThat(call.result).as("%s ends without its timeout", call).isCompleted();
            CommandOutcome outcome = call.result.join().outcomes().get("x");
            assertThat(runs.getOrDefault(call.number, 0))
                    .isLessThanOrEqualTo(call.idempotent ? outcome.attempt() : 1);
            outcome.value()
                    .ifPresent(value -> assertThat(value.as(Integer.class)).isEqualTo(call.number));
            String end = outcome.error().map(CommandOutcome.Error::code).orElse("succeeded");
            assertThat(end).isIn("succeeded", "MPREG-1001", "MPREG-1006");
            report.count(end, 1);
            report.count("failed over", outcome.attempt() > 1 ? 1 : 0);
        }
    }
}
