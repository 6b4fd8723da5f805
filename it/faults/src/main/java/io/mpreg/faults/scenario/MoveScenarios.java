package io.mpreg.faults.scenario;

import static io.mpreg.faults.scenario.Stage.confirmed;
import static io.mpreg.faults.scenario.Stage.expect;

import io.mpreg.bench.Await;
import io.mpreg.bench.server.NodeProbe;
import io.mpreg.faults.load.AuditedClient;
import io.mpreg.faults.load.Receiver;
import io.mpreg.faults.rig.RigNode;
import io.mpreg.wire.Fields;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** Scenarios in which a queue changes its leader or its owner, which its clients must not feel. */
final class MoveScenarios {
    static final List<Scenario> ALL =
            List.of(
                    Scenario.from(3, "broadcast-new-leader", MoveScenarios::broadcastToNewLeader),
                    Scenario.from(2, "broadcast-hand-over", MoveScenarios::broadcastInHandOver),
                    Scenario.from(3, "exclusive-new-leader", MoveScenarios::exclusiveConsumer),
                    Scenario.from(3, "pause-new-leader", stage -> pause(stage, 3)),
                    Scenario.from(1, "pause-restart", stage -> pause(stage, 1)),
                    Scenario.from(3, "redrive-new-leader", MoveScenarios::redrive));

    private static final int MOVES = 9;
    private static final long PACE_MS = 20;

    private MoveScenarios() {}

    /** Plays steps while another thread repeats a task. */
    private static void meanwhile(Stage stage, Runnable task, Scenario.Steps steps)
            throws IOException, InterruptedException {
        ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
        try {
            var repeated = thread.scheduleWithFixedDelay(task, 0, PACE_MS, TimeUnit.MILLISECONDS);
            steps.play(stage);
            expect(!repeated.isDone(), "the traffic of the scenario has ended early");
        } finally {
            thread.shutdown();
            thread.awaitTermination(1, TimeUnit.MINUTES);
        }
    }

    private static void moveLeaders(Stage stage, String queue) throws InterruptedException {
        for (int i = 0; i < MOVES; i++) {
            stage.moveLeader(queue);
            TimeUnit.MILLISECONDS.sleep(300);
        }
    }

    private static void broadcastToNewLeader(Stage stage) throws IOException, InterruptedException {
        Receiver queue = stage.create(stage.first(), "notices", 3, Map.of());
        broadcast(stage, queue, stage.rig.nodes(), same -> moveLeaders(stage, queue.name()));
    }

    private static void broadcastInHandOver(Stage stage) throws IOException, InterruptedException {
        RigNode owner = stage.first();
        Receiver queue = stage.create(owner, "notices", 1, Map.of());
        broadcast(stage, queue, stage.rig.others(owner), same -> stage.rig.stop(owner));
    }

    /** Consumers that stay attached get every confirmed broadcast while their queue moves. */
    private static void broadcast(
            Stage stage, Receiver queue, List<RigNode> nodes, Scenario.Steps moves)
            throws IOException, InterruptedException {
        List<Receiver> addressees = new ArrayList<>();
        List<AuditedClient> clients = new ArrayList<>();
        for (RigNode node : nodes) {
            Receiver addressee =
                    Receiver.addressee(queue.name(), node.id(), queue.replicated() ? 3 : 1);
            AuditedClient client = stage.client(node);
            client.attach(addressee);
            addressees.add(addressee);
            clients.add(client);
        }
        List<CompletableFuture<Boolean>> sends = new CopyOnWriteArrayList<>();
        meanwhile(
                stage,
                () ->
                        sends.add(
                                clients.get(sends.size() % clients.size())
                                        .broadcast(queue, addressees)),
                moves);
        boolean all = confirmed(sends);
        stage.awaitArrivals(addressees);
        stage.checkAudit();
        expect(
                all,
                "a broadcast failed: " + clients.stream().map(AuditedClient::lastFailure).toList());
    }

    /** A standby that keeps asking is never admitted while the exclusive consumer is there. */
    private static void exclusiveConsumer(Stage stage) throws IOException, InterruptedException {
        Receiver queue = stage.create(stage.first(), "ledger", 3, Map.of());
        Map<String, ?> exclusive =
                Map.of("queue", queue.name(), "exclusive", true, "autoAck", true);
        stage.connect(
                        stage.second(),
                        push -> {
                            if (push.text("op").equals("delivery")) {
                                stage.audit.delivered(
                                        queue.label(),
                                        push.integer("payload"),
                                        push.text("messageId"));
                            }
                        })
                .ask("queue.consume", exclusive);
        NodeProbe standby = stage.connect(stage.last(), push -> {});
        AtomicBoolean admitted = new AtomicBoolean();
        meanwhile(
                stage,
                () ->
                        standby.request("queue.consume", exclusive)
                                .handle(
                                        (reply, failure) ->
                                                failure == null && admitted.getAndSet(true))
                                .join(),
                same -> moveLeaders(stage, queue.name()));
        expect(!admitted.get(), "the standby was admitted beside the exclusive consumer");
        stage.send(stage.first(), List.of(queue));
        stage.awaitArrivals(List.of(queue));
    }

    /** A message that was rejected for an hour stays away over a new leader, or over a crash. */
    private static void pause(Stage stage, int replicas) throws IOException, InterruptedException {
        RigNode node = stage.first();
        String queue = stage.create(node, "retries", replicas, Map.of()).name();
        BlockingQueue<Fields> pushes = new LinkedBlockingQueue<>(1_000);
        NodeProbe consumer = stage.connect(node, pushes::add);
        consumer.ask("queue.consume", Map.of("queue", queue));
        node.ask("queue.send", Map.of("queue", queue, "payload", "rejected"));
        consumer.ask(
                "queue.nack",
                Map.of(
                        "delivery", next(pushes).text("delivery"),
                        "action", "DELAY",
                        "delayMs", Duration.ofHours(1).toMillis()));
        if (replicas > 1) {
            stage.moveLeader(queue);
        } else {
            stage.rig.kill(node);
            stage.rig.makeWhole();
            stage.connect(node, pushes::add).ask("queue.consume", Map.of("queue", queue));
        }
        // The rejected message is the older, so it would come before this one.
        node.ask("queue.send", Map.of("queue", queue, "payload", "later"));
        Fields delivery = next(pushes);
        expect(
                delivery.text("payload").equals("later"),
                "the rejected message came again at once, as attempt " + delivery.whole("attempt"));
    }

    private static Fields next(BlockingQueue<Fields> pushes) throws InterruptedException {
        Await.until(() -> "a delivery", () -> !pushes.isEmpty());
        return pushes.remove();
    }

    /**
     * A slow redrive over a change of leader moves each dead letter once, or says that it stopped.
     */
    private static void redrive(Stage stage) throws InterruptedException {
        RigNode node = stage.first();
        String source = stage.create(node, "failed", 3, Map.of()).name();
        Receiver target = stage.create(stage.last(), "repaired", 1, Map.of());
        int letters = 2 * Stage.BATCH;
        BlockingQueue<Fields> pushes = new LinkedBlockingQueue<>(1_000);
        NodeProbe consumer = stage.connect(node, pushes::add);
        consumer.ask("queue.consume", Map.of("queue", source));
        for (int i = 0; i < letters; i++) {
            int number = stage.audit.sending(List.of(target.label()));
            node.ask("queue.send", Map.of("queue", source, "payload", number));
            stage.audit.confirmed(number);
            consumer.ask(
                    "queue.nack",
                    Map.of("delivery", next(pushes).text("delivery"), "action", "DEAD_LETTER"));
        }
        CompletableFuture<Boolean> stoppedSilently =
                consumer.request(
                                "queue.dlq.redrive",
                                Map.of("queue", source, "to", target.name(), "ratePerSecond", 10))
                        .handle(
                                (reply, failure) ->
                                        failure == null
                                                && reply.integer("redriven") < letters
                                                && Set.of("op", "id", "redriven")
                                                        .equals(reply.fields().keySet()));
        TimeUnit.SECONDS.sleep(1);
        stage.moveLeader(source);
        boolean silent = stoppedSilently.join();
        node.ask("queue.dlq.redrive", Map.of("queue", source, "to", target.name()));
        stage.collect(node, List.of(target));
        stage.checkAudit();
        expect(!silent, "the redrive stopped early, and its reply did not say so");
    }
}
