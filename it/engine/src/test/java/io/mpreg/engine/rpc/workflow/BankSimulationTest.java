package io.mpreg.engine.rpc.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Headers;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.workflow.Retry;
import io.mpreg.api.workflow.WorkflowQuery;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.engine.cluster.SeedRun;
import io.mpreg.engine.node.NodeDisks;
import io.mpreg.engine.node.SimulatedNodes;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Judges the end of each saga by the rows that it has left in the {@link Bank}. */
@Tag("slow")
class BankSimulationTest {
    private static final List<String> NODES = List.of("a", "b", "c");
    private static final int STEPS = 3;

    @Test
    void theEndOfASagaAgreesWithItsEffects() {
        Map<String, Long> totals =
                SeedRun.all(
                        "sagas at a bank",
                        16,
                        (seed, report) -> {
                            Map<String, String> keys =
                                    Map.of(
                                            "mpreg.queue.replicas",
                                            seed % 2 == 0 ? "3" : "1",
                                            "mpreg.monitor.capacity",
                                            "100",
                                            "mpreg.rpc.max-waiting",
                                            "4");
                            try (SimulatedNodes nodes =
                                    new SimulatedNodes(
                                            seed,
                                            keys,
                                            new NodeDisks(NodeDisks.Queues.HEAP, 1 << 20, seed))) {
                                new Run(nodes, new Random(new SplittableRandom(seed).nextLong()))
                                        .play()
                                        .forEach(state -> report.count(state.name(), 1));
                            }
                        });
        assertThat(totals).containsKeys("SUCCEEDED", "COMPENSATED");
    }

    private static final class Run {
        private final SimulatedNodes nodes;
        private final Random random;
        private final Bank bank;
        private final List<RpcRequest> sagas = new ArrayList<>();

        private final Set<String> confirmed = new TreeSet<>();
        private int submissions;

        Run(SimulatedNodes nodes, Random random) {
            this.nodes = nodes;
            this.random = random;
            this.bank = new Bank(nodes, random);
        }

        Collection<WorkflowState> play() {
            nodes.network().seeds(NODES.toArray(String[]::new));
            nodes.start(NODES.toArray(String[]::new));
            NODES.forEach(bank::open);
            for (int round = 0; round < 2; round++) {
                load();
                String victim = anyNode();
                if (random.nextInt(4) == 0) {
                    nodes.leave(victim);
                } else {
                    nodes.cutPower(victim);
                }
                bank.close(victim);
                load();
                nodes.start(victim);
                bank.open(victim);
            }
            bank.healthy = true;
            Map<String, WorkflowState> ends = new TreeMap<>();
            for (int seconds = 0;
                    seconds < 300 && !ends.keySet().containsAll(confirmed);
                    seconds++) {
                nodes.pass(1_000);
                // An operator gives further tries to the steps of edition 0.5 that have used up
                // theirs.
                if (seconds % 10 == 9) {
                    confirmed.stream()
                            .filter(id -> !ends.containsKey(id))
                            .forEach(nodes.application("a").rpc()::retry);
                }
                nodes.application("a").rpc().workflows(WorkflowQuery.all()).workflows().stream()
                        .filter(one -> one.state().isFinal())
                        .forEach(one -> ends.put(one.requestId(), one.state()));
                judge(ends);
            }
            assertThat(ends.keySet()).containsAll(confirmed);
            // The slowest try has landed by then.
            nodes.pass(7_000);
            judge(ends);
            return ends.values();
        }

        private void judge(Map<String, WorkflowState> ends) {
            ends.forEach(
                    (id, state) -> {
                        assertThat(state).as(id).isNotEqualTo(WorkflowState.FAILED);
                        assertThat(bank.rows(id))
                                .as("%s is %s", id, state)
                                .hasSize(state == WorkflowState.SUCCEEDED ? STEPS : 0);
                    });
        }

        private String anyNode() {
            return List.copyOf(nodes.running()).get(random.nextInt(nodes.running().size()));
        }

        /* Bursts overload the bank, and submissions are repeated at any node. */
        private void load() {
            for (int i = 0; i < 8; i++) {
                RpcRequest saga = saga("order-" + sagas.size());
                sagas.add(saga);
                submit(saga);
                submit(random.nextBoolean() ? saga : sagas.get(random.nextInt(sagas.size())));
                nodes.pass(random.nextInt(3) == 0 ? random.nextInt(1_500) : 0);
            }
        }

        private void submit(RpcRequest saga) {
            var unused =
                    nodes.application(anyNode())
                            .rpc()
                            .submitAsync(saga.correlationId("submission-" + submissions++))
                            .thenAccept(confirmed::add);
        }

        private RpcRequest saga(String id) {
            Command[] steps = new Command[STEPS];
            for (int i = 0; i < STEPS; i++) {
                Command step =
                        Command.of("pay" + i, "bank.charge")
                                .timeout(Bank.TIMEOUT)
                                .compensate("bank.refund", Ref.to("pay" + i));
                Retry retry = Retry.attempts(5).backoff(Duration.ofMillis(50));
                steps[i] =
                        switch (random.nextInt(4)) {
                            case 0 -> step;
                            case 1 -> step.retry(retry.on(IOException.class));
                            default -> step.retry(retry);
                        };
            }
            RpcRequest saga =
                    (random.nextBoolean() ? RpcRequest.inOrder(steps) : RpcRequest.of(steps))
                            .requestId(id);
            if (sagas.size() % 2 == 1) {
                saga = saga.headers(Headers.NONE.with(EditionOption.UNDO_ON_PURPOSE.key(), "true"));
            }
            return random.nextInt(6) > 0
                    ? saga
                    : saga.deadline(
                            Instant.ofEpochMilli(
                                    nodes.network().time().millis() + 1 + random.nextInt(3_000)));
        }
    }
}
