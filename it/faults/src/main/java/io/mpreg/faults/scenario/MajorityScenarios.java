package io.mpreg.faults.scenario;

import static io.mpreg.faults.scenario.Stage.expect;
import static io.mpreg.faults.scenario.Stage.registry;

import io.mpreg.bench.Await;
import io.mpreg.faults.load.Receiver;
import io.mpreg.faults.rig.RigNode;
import io.mpreg.faults.scenario.Stage.Feed;
import io.mpreg.wire.Fields;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Scenarios in which a cluster is founded, shrinks, or loses its majority. */
final class MajorityScenarios {
    static final List<Scenario> ALL =
            List.of(
                    Scenario.from(3, "safe-to-stop", MajorityScenarios::safeToStop),
                    Scenario.from(1, "majority-returns", MajorityScenarios::majorityReturns),
                    Scenario.of(3, "crash-then-stop", MajorityScenarios::crashThenStop),
                    Scenario.from(3, "forgotten-node", MajorityScenarios::forgottenNode),
                    Scenario.from(3, "fresh-nodes", MajorityScenarios::freshNodes),
                    Scenario.from(2, "diskless-pods", MajorityScenarios::disklessPods)
                            .leavingDamage(),
                    Scenario.of(3, "lost-majority", MajorityScenarios::lostMajority)
                            .leavingDamage(),
                    Scenario.of(2, "one-of-two-stops", MajorityScenarios::oneOfTwoStops),
                    Scenario.of(2, "one-of-two-crashes", MajorityScenarios::oneOfTwoCrashes));

    private static final String WITHOUT_MAJORITY = "mpreg.cluster.without-majority";

    private MajorityScenarios() {}

    /** Expects that a node makes a definition that is not provisional, and routes by it. */
    private static void expectFullService(Stage stage, RigNode node, String suffix)
            throws InterruptedException {
        Fields reply = node.ask("queue.create", Map.of("queue", stage.name(suffix)));
        expect(!reply.flag("provisional"), node + " has created a provisional queue");
        Feed feed = stage.feed(node, suffix);
        stage.publish(node, feed);
        stage.collect(node, feed.receivers());
    }

    /** Waits until the voters are as many as a whole cluster of this size has. */
    private static void awaitVoters(Stage stage) throws InterruptedException {
        int nodes = stage.rig.nodes().size();
        int voters = nodes == 4 ? 3 : Math.min(nodes, 5);
        Await.until(
                () -> voters + " voters: " + registry(stage.first()).fields(),
                () -> registry(stage.first()).texts("voters").size() == voters);
    }

    /** The command says yes for a whole cluster, and no once a group has lost a replica. */
    private static void safeToStop(Stage stage) throws IOException, InterruptedException {
        String queue = stage.create(stage.first(), "orders", 3, Map.of()).name();
        stage.rig.makeWhole();
        awaitVoters(stage);
        List<String> ids =
                stage.first().ask("queue.info", Map.of("queue", queue)).texts("replicas");
        List<RigNode> replicas =
                stage.rig.nodes().stream().filter(node -> ids.contains(node.id())).toList();
        expectSafeToStop(stage, replicas.get(0), true);
        stage.rig.kill(replicas.get(1));
        stage.rig.awaitExclusion(replicas.get(1), stage.rig.others(replicas.get(1)));
        expectSafeToStop(stage, replicas.get(0), false);
        stage.rig.makeWhole();
        expectSafeToStop(stage, replicas.get(0), true);
    }

    /* The registry may still be catching up when the cluster looks whole, so a yes may be late. */
    private static void expectSafeToStop(Stage stage, RigNode node, boolean safe)
            throws IOException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            Process check =
                    new ProcessBuilder(
                                    stage.root.resolve("it/cli/mpreg").toString(),
                                    "check",
                                    "--safe-to-stop",
                                    "--on",
                                    node.spec().http())
                            .redirectErrorStream(true)
                            .start();
            String output =
                    new String(check.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            int code = check.waitFor();
            if (safe ? code == 0 : code == 1 || code == 2) {
                return;
            }
            expect(
                    safe && attempt < 5,
                    "check --safe-to-stop exited with "
                            + code
                            + ": "
                            + output.strip().replace('\n', ' '));
            TimeUnit.SECONDS.sleep(1);
        }
    }

    /** All nodes crash; a majority returns, and serves without an operator. */
    private static void majorityReturns(Stage stage) throws IOException, InterruptedException {
        List<RigNode> nodes = stage.rig.nodes();
        List<RigNode> majority = nodes.subList(0, nodes.size() / 2 + 1);
        Feed feed = stage.feed(stage.first(), "orders");
        stage.publish(stage.last(), feed);
        List<Receiver> receivers = new ArrayList<>(feed.receivers());
        if (nodes.size() == 3) {
            List<Receiver> groups = stage.queue(stage.last(), "replicated", 3, Map.of());
            stage.send(stage.last(), groups);
            receivers.addAll(groups);
        }
        stage.rig.kill(nodes);
        stage.rig.start(majority);
        stage.rig.awaitCurrent(majority);
        RigNode node = majority.get(majority.size() - 1);
        stage.publish(node, feed);
        stage.collect(node, receivers);
        expectFullService(stage, node, "new");
    }

    /** One of three crashes, then another stops in order; the last one can do everything. */
    private static void crashThenStop(Stage stage) throws IOException, InterruptedException {
        Feed feed = stage.feed(stage.second(), "orders");
        stage.publish(stage.last(), feed);
        stage.rig.kill(stage.last());
        stage.rig.awaitExclusion(stage.last(), stage.rig.others(stage.last()));
        stage.rig.stop(stage.second());
        stage.publish(stage.first(), feed);
        stage.collect(stage.first(), feed.receivers());
        expectFullService(stage, stage.first(), "new");
    }

    private static void oneOfTwoStops(Stage stage) throws IOException, InterruptedException {
        stopBeside(stage, stage.first(), stage.last());
        stage.rig.makeWhole();
        stopBeside(stage, stage.last(), stage.first());
    }

    private static void stopBeside(Stage stage, RigNode leaving, RigNode staying)
            throws IOException, InterruptedException {
        awaitVoters(stage);
        Feed feed = stage.feed(leaving, "orders-" + leaving.id());
        stage.publish(leaving, feed);
        stage.rig.stop(leaving);
        List<String> voters = registry(staying).texts("voters");
        expect(voters.equals(List.of(staying.id())), "the voters are " + voters);
        stage.publish(staying, feed);
        stage.collect(staying, feed.receivers());
        expectFullService(stage, staying, "new-" + leaving.id());
    }

    /** The survivor serves what exists; its new definitions are provisional until the return. */
    private static void oneOfTwoCrashes(Stage stage) throws IOException, InterruptedException {
        awaitVoters(stage);
        RigNode survivor = stage.first();
        Feed old = stage.feed(survivor, "old");
        stage.rig.kill(stage.last());
        stage.rig.awaitExclusion(stage.last(), List.of(survivor));
        expect(registry(survivor).flag("current"), survivor + " is not current");
        stage.publish(survivor, old);
        Fields reply = survivor.ask("queue.create", Map.of("queue", stage.name("new")));
        expect(reply.flag("provisional"), "a new queue is not provisional: " + reply.fields());
        Feed provisional = stage.feed(survivor, "new");
        stage.publish(survivor, provisional);
        stage.rig.makeWhole();
        Await.until(
                () -> stage.last() + " to know the provisional queue",
                () -> Stage.lists(stage.last(), provisional.queue()));
        stage.publish(stage.last(), old);
        stage.collect(stage.last(), old.receivers());
        stage.collect(stage.last(), provisional.receivers());
    }

    /**
     * A dead node is forgotten, and its queues start empty. When it returns after all, its messages
     * join them, except those of a queue that was deleted meanwhile.
     */
    private static void forgottenNode(Stage stage) throws IOException, InterruptedException {
        RigNode gone = stage.last();
        RigNode node = stage.first();
        List<Receiver> groups = stage.queue(gone, "orders", 1, Map.of());
        stage.send(gone, groups);
        String doomed = stage.name("doomed");
        gone.ask("queue.send", Map.of("queue", doomed, "payload", 0));
        stage.rig.kill(gone);
        stage.rig.awaitExclusion(gone, stage.rig.others(gone));
        node.ask("queue.delete", Map.of("queue", doomed));
        String reply = node.ask("cluster.forget", Map.of("node", gone.id())).fields().toString();
        expect(reply.contains(groups.get(0).name()), "the reply lists no empty queue: " + reply);
        stage.send(node, groups);
        stage.rig.makeWhole();
        stage.collect(node, groups);
        expect(
                stage.rig.nodes().stream().noneMatch(one -> Stage.lists(one, doomed)),
                "the deleted queue is back");
    }

    /**
     * A fresh node that finds nobody waits and says so. The others start later, and all have one
     * registry.
     */
    private static void freshNodes(Stage stage) throws IOException, InterruptedException {
        RigNode early = stage.last();
        stage.rig.wipe(stage.rig.nodes());
        long logged = Files.size(early.spec().log());
        stage.rig.start(early);
        Optional<String> refusal =
                Stage.refusal(early, "queue.create", Map.of("queue", stage.name("early")));
        expect(
                refusal.equals(Optional.of("MPREG-1503")),
                "a lone fresh node answers the creation of a queue with " + refusal.orElse("ok"));
        expect(!registry(early).flag("current"), "a lone fresh node is current");
        expect(!stage.rig.isReady(early), "a lone fresh node is ready");
        String log = Files.readString(early.spec().log(), StandardCharsets.ISO_8859_1);
        expect(
                log.indexOf(WITHOUT_MAJORITY, Math.toIntExact(logged)) >= 0,
                "the log does not name " + WITHOUT_MAJORITY);
        stage.rig.makeWhole();
        Set<String> ids =
                stage.rig.nodes().stream()
                        .map(node -> registry(node).text("registry"))
                        .collect(Collectors.toSet());
        expect(ids.size() == 1, "the nodes have the registries " + ids);
        awaitVoters(stage);
        expectFullService(stage, early, "new");
        for (RigNode node : stage.rig.nodes()) {
            expect(stage.rig.isReady(node), node + " is not ready");
        }
    }

    /** Pods with new ids and empty disks replace the nodes, one by one and then all at once. */
    private static void disklessPods(Stage stage) throws IOException, InterruptedException {
        Feed feed = stage.feed(stage.first(), "orders");
        List<Receiver> replicated =
                stage.queue(stage.first(), "invoices", stage.rig.plan().replicas(), Map.of());
        stage.send(stage.first(), replicated);
        for (RigNode node : stage.rig.nodes()) {
            stage.rig.stop(node);
            stage.rig.replace(node);
            stage.rig.start(node);
            stage.rig.awaitCurrent(stage.rig.nodes());
            for (int polls = 0; !stage.rig.isReady(node); polls++) {
                expect(polls < 600, node + " does not become ready");
                TimeUnit.MILLISECONDS.sleep(100);
            }
            stage.publish(node, feed);
        }
        stage.collect(stage.first(), feed.receivers());
        stage.collect(stage.first(), replicated);

        stage.rig.kill(stage.rig.nodes());
        for (RigNode node : stage.rig.nodes()) {
            stage.rig.replace(node);
        }
        stage.rig.makeWhole();
        expectFullService(stage, stage.first(), "new");
    }

    /** Two of three nodes are gone for good; the operator goes on from the third one's copy. */
    private static void lostMajority(Stage stage) throws IOException, InterruptedException {
        RigNode survivor = stage.first();
        List<Receiver> groups = stage.queue(survivor, "orders", 3, Map.of());
        Map<String, ?> queue = Map.of("queue", groups.get(0).name());
        // Only a leader is certain to have every confirmed message.
        while (!survivor.ask("queue.info", queue).text("leader").equals(survivor.id())) {
            stage.moveLeader(groups.get(0).name());
        }
        stage.send(survivor, groups);
        stage.rig.wipe(stage.rig.others(survivor));
        for (RigNode gone : stage.rig.others(survivor)) {
            stage.rig.awaitExclusion(gone, List.of(survivor));
        }
        survivor.ask("cluster.recover", Map.of());
        stage.rig.awaitCurrent(List.of(survivor));
        stage.collect(survivor, groups);
        expectFullService(stage, survivor, "new");
    }
}
