package io.mpreg.engine.rpc.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.Registration;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.workflow.WorkflowPage;
import io.mpreg.api.workflow.WorkflowQuery;
import io.mpreg.engine.cluster.SeedRun;
import io.mpreg.engine.journal.SimJournal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Random sagas under random faults, by the rules of {@link SagaAudit}. */
@Tag("slow")
class SagaSimulationTest {

    private static final List<String> NODES = List.of("a", "b", "c");
    private static final String REQUESTS = "mpreg.rpc.replicated.calls";

    /** Longer than queues, topics and providers remember a key, and shorter than a result lasts. */
    private static final Duration OUTAGE = Duration.ofHours(3);

    private enum Fault {
        KILL,
        KILL_IN_A_WRITE,
        KILL_ALL,
        STOP,
        ISOLATE,
        CUT_ONE_WAY,
        PAUSE,
        UNDEPLOY,
        UNDEPLOY_ALL
    }

    @Test
    void sagasOutlastADiskThatStopsAtAnyOperation() {
        Map<String, Long> totals =
                SeedRun.all(
                        "sagas on one node",
                        12,
                        (seed, report) -> {
                            try (WorkflowSteps nodes = new WorkflowSteps(seed, Map.of(), "a")) {
                                Run lab = new Run(nodes);
                                for (int life = 0; life < 8; life++) {
                                    crash(lab);
                                }
                                lab.finish(report);
                            }
                        });
        assertVaried(totals);
    }

    private static void crash(Run lab) {
        SimJournal journal = lab.nodes.journal("a");
        journal.crashAfter(lab.random.nextInt(120));
        lab.load(10_000, journal::crashed);
        // A node runs on for a while after its disk has failed.
        lab.nodes.pass(lab.random.nextBoolean() ? 0 : lab.random.nextInt(3_000));
        lab.nodes.crash("a");
        lab.nodes.pass(lab.random.nextInt(3) == 0 ? OUTAGE.toMillis() : 2_000);
        lab.nodes.launch("a");
        lab.nodes.pass(lab.random.nextInt(500));
        lab.deploy("a");
    }

    @Test
    void replicatedSagasOutlastKillsCutsPausesAndRedeployments() {
        Map<String, String> keys = Map.of("mpreg.queue.replicas", "3");
        Map<String, Long> totals =
                SeedRun.all(
                        "replicated sagas",
                        4,
                        (seed, report) -> {
                            try (WorkflowSteps nodes =
                                    new WorkflowSteps(seed, keys, "a", "b", "c")) {
                                Run lab = new Run(nodes);
                                for (int i = 0; i < 6; i++) {
                                    lab.load(1_000 + lab.random.nextInt(4_000), () -> false);
                                    strike(
                                            lab,
                                            Fault.values()[
                                                    lab.random.nextInt(Fault.values().length)]);
                                    lab.load(lab.random.nextInt(7_000), () -> false);
                                    repair(lab);
                                }
                                lab.finish(report);
                            }
                        });
        assertVaried(totals);
    }

    @Test
    void sagasWithoutReplicasOutlastFaultsInADrain() {
        Map<String, String> keys = Map.of("mpreg.queue.replicas", "mpreg.#=1, 3");
        assertVaried(
                SeedRun.all(
                        "draining sagas",
                        6,
                        (seed, report) -> {
                            try (WorkflowSteps nodes =
                                    WorkflowSteps.forMoves(seed, keys, "a", "b", "c")) {
                                Run lab = new Run(nodes);
                                for (int i = 0; i < 3; i++) {
                                    drainWithAFault(lab);
                                }
                                lab.finish(report);
                            }
                        }));
    }

    /* Without replicas, a submission must not be repeated while it is being stored or its node is away. */
    private static void drainWithAFault(Run lab) {
        WorkflowSteps nodes = lab.nodes;
        lab.racesSubmissions = false;
        lab.load(6_000, () -> false);
        nodes.node(NODES.get(lab.random.nextInt(NODES.size()))).departure().drain();
        nodes.pass(lab.random.nextInt(300));
        List<Fault> faults =
                List.of(
                        Fault.KILL,
                        Fault.KILL_ALL,
                        Fault.STOP,
                        Fault.ISOLATE,
                        Fault.CUT_ONE_WAY,
                        Fault.PAUSE);
        strike(lab, faults.get(lab.random.nextInt(faults.size())));
        nodes.pass(lab.random.nextInt(7_000));
        repair(lab);
        NODES.forEach(id -> nodes.node(id).departure().resume());
        // The views merge.
        nodes.pass(10_000);
        nodes.settle();
    }

    @Test
    void sagasOutlastFaultsWhileTheyMoveToReplicas() {
        Map<String, String> keys = Map.of("mpreg.queue.replicas", "auto");
        assertVaried(
                SeedRun.all(
                        "moving sagas",
                        6,
                        (seed, report) -> {
                            try (WorkflowSteps nodes = WorkflowSteps.forMoves(seed, keys, "a")) {
                                Run lab = new Run(nodes);
                                lab.load(6_000, () -> false);
                                lab.undeploy("a");
                                lab.load(12_000, () -> false);
                                nodes.start("b", "c");
                                LongSupplier own =
                                        () ->
                                                nodes.application("a")
                                                        .queues()
                                                        .info("mpreg.rpc.calls")
                                                        .orElseThrow()
                                                        .stats()
                                                        .depth();
                                long before = own.getAsLong();
                                for (int ms = 0;
                                        ms < 20_000 && own.getAsLong() == before;
                                        ms += 2) {
                                    nodes.pass(2);
                                }
                                for (int i = 0; i < 3; i++) {
                                    nodes.pass(lab.random.nextInt(30));
                                    strike(
                                            lab,
                                            Fault.values()[
                                                    lab.random.nextInt(Fault.values().length)]);
                                    nodes.pass(lab.random.nextInt(7_000));
                                    repair(lab);
                                }
                                lab.finish(report);
                            }
                        }));
    }

    private static void strike(Run lab, Fault fault) {
        WorkflowSteps nodes = lab.nodes;
        String any = NODES.get(lab.random.nextInt(NODES.size()));
        String victim =
                NODES.stream()
                        .filter(id -> nodes.node(id).queues().leaders().term(REQUESTS).isPresent())
                        .findFirst()
                        .filter(leader -> lab.random.nextInt(3) > 0)
                        .orElse(any);
        lab.faults.add(fault + " " + victim);
        switch (fault) {
            case KILL -> nodes.crash(victim);
            case KILL_IN_A_WRITE -> {
                boolean[] dead = {false};
                nodes.disks()
                        .replicas
                        .get(victim)
                        .losePowerAfter(
                                lab.random.nextInt(40),
                                () -> {
                                    dead[0] = true;
                                    nodes.network().kill(victim);
                                });
                lab.load(2_000, () -> dead[0]);
                nodes.crash(victim);
            }
            case KILL_ALL -> {
                NODES.forEach(nodes::crash);
                nodes.pass(OUTAGE.toMillis());
            }
            case STOP -> nodes.stop(victim);
            case ISOLATE -> nodes.network().isolate(victim);
            case CUT_ONE_WAY -> nodes.network().cutOneWay(victim, any);
            case PAUSE -> lab.pause(victim);
            case UNDEPLOY -> lab.undeploy(victim);
            case UNDEPLOY_ALL -> NODES.forEach(lab::undeploy);
        }
    }

    private static void repair(Run lab) {
        lab.resume();
        lab.nodes.network().heal();
        NODES.stream().filter(id -> !lab.nodes.running().contains(id)).forEach(lab.nodes::launch);
        lab.nodes.pass(lab.random.nextInt(2_000));
        NODES.forEach(lab::deploy);
    }

    private static void assertVaried(Map<String, Long> totals) {
        assertThat(totals).containsKeys("SUCCEEDED", "COMPENSATED", "CANCELLED");
        assertThat(totals.get("undone")).isPositive();
    }

    /** Random sagas on {@link WorkflowSteps}, with their providers and a consumer of their ends. */
    private static final class Run {

        final WorkflowSteps nodes;
        final Random random;
        boolean racesSubmissions = true;
        final List<String> faults = new ArrayList<>();

        private final SagaAudit audit;
        private final List<RandomSaga> all = new ArrayList<>();
        private final Map<MpregClient, List<Registration>> providers = new HashMap<>();
        private final List<MpregClient> consumers = new ArrayList<>();
        private String paused = "";

        Run(WorkflowSteps nodes) {
            this.nodes = nodes;
            this.random = nodes.disks().random;
            this.audit = new SagaAudit(nodes.network().time());
            var queues = nodes.application("a").queues();
            queues.create(
                    QueueSpec.builder(RandomSaga.ENDS)
                            .dedupeWindow(Duration.ofSeconds(1))
                            .maxRetries(1_000)
                            .build());
            queues.bind(QueueBinding.of(RandomSaga.ENDS, RandomSaga.TOPIC));
            nodes.running().forEach(this::deploy);
        }

        /** Gives a node the functions and the consumer that it lacks. */
        void deploy(String id) {
            MpregClient client = nodes.application(id);
            providers.computeIfAbsent(
                    client,
                    any ->
                            List.of(
                                    client.rpc()
                                            .register(
                                                    FunctionSpec.named("do"),
                                                    call -> audit.run(call, id.equals(paused))),
                                    client.rpc()
                                            .register(
                                                    FunctionSpec.named("undo"),
                                                    call -> audit.undo(call, id.equals(paused)))));
            try {
                if (!consumers.contains(client)) {
                    client.queues()
                            .<Payload>consume(
                                    ConsumerSpec.of(RandomSaga.ENDS),
                                    Payload.class,
                                    audit::announced);
                    consumers.add(client);
                }
            } catch (MpregException notYet) {
                faults.add("no consumer on " + id);
            }
        }

        void undeploy(String id) {
            providers.getOrDefault(nodes.application(id), List.of()).forEach(Registration::close);
            providers.remove(nodes.application(id));
        }

        void pause(String id) {
            paused = id;
            nodes.network().pause(id);
        }

        void resume() {
            if (!paused.isEmpty()) {
                nodes.network().resume(paused);
                nodes.pass(50);
                paused = "";
            }
        }

        /** Submits, cancels and looks at sagas for a time, or until a condition holds. */
        void load(int millis, BooleanSupplier until) {
            for (int passed = 0; passed < millis && !until.getAsBoolean(); passed += 100) {
                nodes.pass(random.nextInt(200));
                List<String> awake =
                        nodes.running().stream().filter(id -> !id.equals(paused)).toList();
                if (!awake.isEmpty() && !until.getAsBoolean()) {
                    act(nodes.application(awake.get(random.nextInt(awake.size()))).rpc());
                }
            }
        }

        private void act(RpcClient rpc) {
            int choice = all.isEmpty() ? 0 : random.nextInt(16);
            try {
                if (choice < 5) {
                    RandomSaga saga = new RandomSaga("s" + all.size(), random);
                    all.add(saga);
                    audit.sagas.put(saga.id, saga);
                    submit(rpc, saga);
                } else if (choice == 5) {
                    RandomSaga saga = recent();
                    if (saga.confirmed || racesSubmissions) {
                        submit(rpc, saga);
                    }
                } else if (choice == 6) {
                    RandomSaga saga = recent();
                    saga.cancelTried = true;
                    saga.cancelled |= rpc.cancel(saga.id);
                } else if (choice < 9) {
                    rpc.status(recent().id).ifPresent(audit::saw);
                }
            } catch (MpregException refused) {
                faults.add(refused.code().id());
            }
        }

        private RandomSaga recent() {
            return all.get(all.size() - 1 - random.nextInt(Math.min(6, all.size())));
        }

        private static void submit(RpcClient rpc, RandomSaga saga) {
            var unused = rpc.submitAsync(saga.request).thenRun(() -> saga.confirmed = true);
        }

        /** Lets all sagas end on whole nodes, and checks them. */
        void finish(SeedRun report) {
            nodes.pass(6_000);
            nodes.running().forEach(this::deploy);
            RpcClient rpc = nodes.application("a").rpc();
            for (int seconds = 0; !open(rpc).isEmpty(); seconds += 2) {
                assertThat(seconds).as("open after %s: %s", faults, open(rpc)).isLessThan(300);
                nodes.pass(2_000);
            }
            nodes.pass(3_000);
            assertThat(audit.violations).as("after %s", faults).isEmpty();
            for (RandomSaga saga : all) {
                var result = rpc.result(saga.id);
                audit.check(saga, result);
                report.count(result.map(one -> one.state().name()).orElse("refused"), 1);
                report.count("repeated", saga.steps.stream().filter(one -> one.runs > 1).count());
                report.count("undone", saga.steps.stream().filter(one -> one.undone).count());
            }
        }

        private static List<Object> open(RpcClient rpc) {
            WorkflowPage page = rpc.workflows(WorkflowQuery.all().limit(WorkflowQuery.MAX_LIMIT));
            List<Object> open = new ArrayList<>(page.missing());
            page.workflows().stream()
                    .filter(one -> !one.state().isFinal())
                    .forEach(one -> open.add(rpc.status(one.requestId())));
            return open;
        }
    }
}
