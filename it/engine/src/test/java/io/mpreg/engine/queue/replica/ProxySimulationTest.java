package io.mpreg.engine.queue.replica;

import static io.mpreg.engine.queue.replica.ReplicaSteps.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.cluster.SeedRun;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two nodes that remain of three stop and return, with a fault at a random moment of any step. */
@Tag("slow")
class ProxySimulationTest {
    private static final List<String> NODES = List.of("a", "b");

    @Test
    void noFaultInAStopOrReturnLosesRepeatsOrReordersAConfirmedMessage() {
        SeedRun.all(
                "two of three",
                4,
                (seed, report) -> {
                    try (ReplicaSteps lab =
                            new ReplicaSteps(seed, Map.of("mpreg.queue.replicas", "auto"))) {
                        Run run = new Run(lab);
                        for (int i = 0; i < 6; i++) {
                            run.interruptRestart();
                        }
                        run.restartUndisturbed();
                        run.traffic.check(report::count);
                        assertThat(lab.log.warnings)
                                .noneMatch(line -> line.contains("contradicts"));
                    }
                });
    }

    private static final class Run {
        final ReplicaSteps lab;
        final QueueLoad traffic;
        final List<String> faults = new ArrayList<>();

        Run(ReplicaSteps lab) {
            this.lab = lab;
            lab.start("a", "b", "c").pass(3_000);
            QueueSpec spec =
                    QueueSpec.builder(QUEUE).maxRetries(1_000).backoff(Duration.ZERO).build();
            traffic = new QueueLoad(lab, spec, id -> false);
            lab.awaitHealth();
            lab.leave("c");
            lab.pass(100);
            lab.node("a").repair().orElseThrow().forget("c");
            lab.network().distance(Duration.ofMillis(lab.random.nextInt(3) * 10L));
        }

        /* A drain takes the steps of a stop without blocking, so a fault can come between them. */
        void interruptRestart() {
            String id = any();
            List<Runnable> steps =
                    List.of(
                            () -> lab.node(id).departure().drain(),
                            () -> lab.leave(id),
                            () -> lab.launch(id));
            int taken = 1 + lab.random.nextInt(steps.size());
            for (Runnable step : steps.subList(0, taken)) {
                step.run();
                load(lab.random.nextInt(lab.random.nextBoolean() ? 600 : 3_000));
            }
            faults.add("step " + taken + " of " + id);
            strike();
            load(lab.random.nextInt(8_000));
            repair();
        }

        private void strike() {
            String victim = any();
            int fault = lab.random.nextInt(6);
            faults.add("fault " + fault + " of " + victim);
            if (!lab.running().contains(victim)) {
                lab.launch(victim);
            }
            switch (fault) {
                case 0 -> lab.cutPower(victim);
                case 1 -> lab.leave(victim);
                case 2 -> lab.network().isolate(victim);
                case 3 -> lab.network().cutOneWay(victim, victim.equals("a") ? "b" : "a");
                default -> {
                    lab.cutPower(lab.running().toArray(String[]::new));
                    lab.network().cut("a", "b");
                    (fault == 4 ? List.of(victim) : NODES).forEach(lab::launch);
                }
            }
        }

        void restartUndisturbed() {
            lab.leave(any());
            awaitService();
            repair();
        }

        private void repair() {
            lab.network().heal();
            NODES.stream().filter(id -> !lab.running().contains(id)).forEach(lab::launch);
            NODES.forEach(id -> lab.node(id).departure().resume());
            lab.pass(8_000);
            lab.until(
                    "two current replicas after " + faults,
                    60,
                    () ->
                            lab.group().leader().isPresent()
                                    && NODES.stream().noneMatch(lab.group().behind()::contains));
            awaitService();
        }

        private void awaitService() {
            lab.running().forEach(traffic::attach);
            long since = lab.network().time().nanos();
            lab.until(
                    "service after " + faults,
                    30,
                    () -> {
                        traffic.send(any());
                        return traffic.hasServedSince(since);
                    });
        }

        private void load(int millis) {
            for (int left = millis; left > 0; left -= 50) {
                traffic.send(any());
                lab.pass(Math.min(left, 50));
            }
        }

        private String any() {
            return NODES.get(lab.random.nextInt(NODES.size()));
        }
    }
}
