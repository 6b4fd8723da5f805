package io.mpreg.faults.scenario;

import static io.mpreg.faults.scenario.Stage.expect;

import io.mpreg.bench.Await;
import io.mpreg.faults.load.Receiver;
import io.mpreg.faults.rig.RigNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Any two of three nodes serve, and nothing else takes their place. */
final class AnyTwoScenarios {
    static final List<Scenario> ALL =
            List.of(
                    Scenario.of(3, "shutdown-one-by-one", AnyTwoScenarios::shutdownOneByOne),
                    Scenario.of(3, "full-disk", AnyTwoScenarios::fullDisk).leavingDamage(),
                    Scenario.of(5, "new-nodes-in-a-cut", AnyTwoScenarios::newNodesInACut)
                            .leavingDamage());

    private AnyTwoScenarios() {}

    private static Map<String, ?> counter(Stage stage) {
        return Map.of("counter", stage.name("tickets"));
    }

    private static void expectCount(Stage stage, RigNode node, long value) {
        long got = node.ask("counter.add", counter(stage)).whole("value");
        expect(got == value, node + " has counted " + got + " instead of " + value);
    }

    private static void awaitThreeVoters(RigNode node) throws InterruptedException {
        Await.until(() -> "three voters", () -> Stage.registry(node).texts("voters").size() == 3);
    }

    private static void shutdownOneByOne(Stage stage) throws IOException, InterruptedException {
        awaitThreeVoters(stage.first());
        expectCount(stage, stage.first(), 1);
        for (RigNode node : stage.rig.nodes()) {
            stage.rig.stop(node);
        }
        List<RigNode> earlier = stage.rig.others(stage.last());
        stage.rig.start(earlier);
        stage.rig.awaitCurrent(earlier);
        expectCount(stage, stage.second(), 2);
    }

    private static void fullDisk(Stage stage) throws IOException, InterruptedException {
        RigNode small = stage.last();
        stage.rig.wipe(List.of(small));
        stage.rig.addJvmOptions(
                small,
                List.of("-Dmpreg.journal.segment-size=256KiB", "-Dmpreg.journal.max-bytes=2MiB"));
        stage.rig.makeWhole();
        List<Receiver> orders = stage.queue(stage.first(), "orders", 3, Map.of());
        Map<String, ?> ballast =
                Map.of("queue", stage.create(stage.first(), "ballast", 3, Map.of()).name());
        while (!stage.first().ask("queue.info", ballast).text("leader").equals(small.id())) {
            stage.moveLeader(stage.name("ballast"));
        }
        stage.rig.makeWhole();
        for (int i = 0; i < 600; i++) {
            stage.first()
                    .ask(
                            "queue.send",
                            Map.of("queue", stage.name("ballast"), "payload", "x".repeat(10_000)));
        }
        stage.send(small, orders);
        stage.collect(small, orders);
        stage.first().ask("queue.purge", ballast);
        stage.send(stage.first(), orders);
        stage.rig.makeWhole();
        stage.rig.kill(stage.first());
        stage.rig.awaitCurrent(stage.rig.others(stage.first()));
        stage.collect(small, orders);
    }

    private static void newNodesInACut(Stage stage) throws IOException, InterruptedException {
        List<RigNode> nodes = stage.rig.nodes();
        List<RigNode> majority = nodes.subList(0, 2);
        RigNode cutOff = nodes.get(2);
        stage.rig.wipe(nodes);
        stage.rig.start(nodes.subList(0, 3));
        stage.rig.awaitCurrent(nodes.subList(0, 3));
        awaitThreeVoters(cutOff);
        expectCount(stage, cutOff, 1);

        stage.rig.partition(majority);
        stage.rig.start(nodes.subList(3, 5));
        TimeUnit.SECONDS.sleep(30);
        expectCount(stage, stage.first(), 2);
        stage.first().ask("cluster.forget", Map.of("node", cutOff.id()));
        expect(
                Stage.refusal(cutOff, "counter.add", counter(stage)).isPresent(),
                "both sides of the cut count");

        stage.rig.makeWhole();
        expectCount(stage, cutOff, 3);
    }
}
