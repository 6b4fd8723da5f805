package io.mpreg.faults.scenario;

import static io.mpreg.faults.scenario.Stage.batch;
import static io.mpreg.faults.scenario.Stage.confirmed;
import static io.mpreg.faults.scenario.Stage.expect;

import io.mpreg.bench.Await;
import io.mpreg.faults.load.AuditedClient;
import io.mpreg.faults.load.Receiver;
import io.mpreg.faults.rig.Fault;
import io.mpreg.faults.rig.RigNode;
import io.mpreg.faults.scenario.Stage.Feed;
import io.mpreg.wire.Fields;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Scenarios in which a node has been away, and must not take its ignorance for the truth. */
final class AbsenceScenarios {
    static final List<Scenario> ALL =
            List.of(
                    Scenario.from(2, "restarted-publisher", AbsenceScenarios::restartedPublisher),
                    Scenario.from(3, "cut-publisher", AbsenceScenarios::cutPublisher),
                    Scenario.from(3, "paused-publisher", AbsenceScenarios::pausedPublisher),
                    Scenario.from(2, "slow-start", stage -> slowStart(stage, false)),
                    Scenario.from(3, "slow-start-wiped", stage -> slowStart(stage, true))
                            .leavingDamage(),
                    Scenario.from(3, "deleted-queue", AbsenceScenarios::deletedQueue)
                            .leavingDamage());

    /** Longer than any fixed wait for the others that a node could have after its start. */
    private static final int ALONE_SECONDS = 6;

    private AbsenceScenarios() {}

    /** A restarted node gets guaranteed publications from the moment at which it takes clients. */
    private static void restartedPublisher(Stage stage) throws IOException, InterruptedException {
        Feed feed = stage.feed(stage.first(), "orders");
        RigNode node = stage.last();
        stage.rig.stop(node);
        // The cut keeps a quick join from coming before the publications.
        stage.rig.startCutOff(node);
        AuditedClient client = stage.client(node);
        var early = batch(() -> client.publish(feed.topic(), feed.receivers()));
        TimeUnit.MILLISECONDS.sleep(300);
        stage.rig.makeWhole();
        confirmed(early);
        stage.publish(node, feed);
        stage.collect(stage.first(), feed.receivers());
    }

    /** A node that is cut off gets publications for receivers that were made meanwhile. */
    private static void cutPublisher(Stage stage) throws IOException, InterruptedException {
        RigNode node = stage.last();
        stage.rig.strike(Fault.CUT, node);
        stage.rig.awaitExclusion(node, stage.rig.others(node));
        Feed feed = stage.feed(stage.first(), "orders");
        AuditedClient client = stage.client(node);
        confirmed(batch(() -> client.publish(feed.topic(), feed.receivers())));
        stage.rig.makeWhole();
        stage.publish(node, feed);
        stage.collect(stage.first(), feed.receivers());
    }

    /** A node wakes to publications for receivers that were made while it slept. */
    private static void pausedPublisher(Stage stage) throws IOException, InterruptedException {
        RigNode node = stage.last();
        AuditedClient client = stage.client(node);
        stage.rig.strike(Fault.PAUSE, node);
        stage.rig.awaitExclusion(node, stage.rig.others(node));
        Feed feed = stage.feed(stage.first(), "orders");
        var waiting = batch(() -> client.publish(feed.topic(), feed.receivers()));
        stage.rig.makeWhole();
        confirmed(waiting);
        stage.publish(node, feed);
        stage.collect(stage.first(), feed.receivers());
    }

    /**
     * A node starts without reaching anybody, and gets sends and a consumer for a queue of the
     * others. That queue keeps its groups, its deduplication and its settings.
     *
     * @param wiped whether the node has an empty disk, and the queue has replicas
     */
    private static void slowStart(Stage stage, boolean wiped)
            throws IOException, InterruptedException {
        RigNode owner = stage.first();
        RigNode node = stage.last();
        Map<String, Object> settings =
                Map.of(
                        "durability",
                        wiped ? "DISK" : "OS",
                        "type",
                        "PRIORITY",
                        "singleActive",
                        true,
                        "maxRetries",
                        9);
        List<Receiver> groups = stage.queue(owner, "invoices", wiped ? 3 : 1, settings);
        Receiver billing = groups.get(0);
        Map<String, ?> queue = Map.of("queue", billing.name());
        Fields config = owner.ask("queue.info", queue).object("config");
        int done = stage.audit.sending(Receiver.labels(groups));
        expect(stage.client(owner).sendOnce(done, billing).join(), "the first send failed");
        stage.collect(owner, groups);

        stage.rig.stop(node);
        if (wiped) {
            stage.rig.wipe(List.of(node));
        }
        stage.rig.startCutOff(node);
        TimeUnit.SECONDS.sleep(ALONE_SECONDS);
        AuditedClient alone = stage.client(node);
        List<CompletableFuture<Boolean>> sends = new ArrayList<>(batch(() -> alone.send(groups)));
        // Of two nodes each serves alone, and cannot know the ids that the other has seen.
        if (stage.rig.nodes().size() > 2) {
            sends.add(alone.sendOnce(done, billing));
        }
        confirmed(sends);
        alone.attachWhenPossible(billing);
        stage.awaitArrivals(List.of(billing));
        stage.rig.makeWhole();
        stage.send(node, groups);
        stage.collect(owner, groups);
        stage.checkAudit();
        Fields now = node.ask("queue.info", queue).object("config");
        expect(
                now.fields().equals(config.fields()),
                "the settings " + config.fields() + " have become " + now.fields());
    }

    /** A node returns with a disk that still knows a deleted queue, whose owner is gone. */
    private static void deletedQueue(Stage stage) throws IOException, InterruptedException {
        RigNode owner = stage.first();
        RigNode node = stage.last();
        Feed feed = stage.feed(stage.second(), "kept");
        String doomed = stage.create(owner, "doomed", 1, Map.of()).name();
        owner.ask("queue.bind", Map.of("queue", doomed, "patterns", List.of(feed.topic())));
        Await.until(() -> node + " to know the queue", () -> Stage.lists(node, doomed));
        // A node may store what it knows in the background, and not right after its start.
        TimeUnit.SECONDS.sleep(ALONE_SECONDS);
        stage.rig.stop(node);
        owner.ask("queue.delete", Map.of("queue", doomed));
        stage.rig.stop(owner);
        stage.rig.start(node);
        List<RigNode> rest = stage.rig.others(owner);
        stage.rig.awaitCurrent(rest);
        // An old claim would take some rounds of gossip to spread.
        TimeUnit.SECONDS.sleep(3);
        List<RigNode> haunted = rest.stream().filter(one -> Stage.lists(one, doomed)).toList();
        expect(haunted.isEmpty(), haunted + " list the deleted queue");
        rest.forEach(one -> stage.publish(one, feed));
        stage.collect(node, feed.receivers());
    }
}
