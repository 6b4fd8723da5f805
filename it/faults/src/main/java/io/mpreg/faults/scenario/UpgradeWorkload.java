package io.mpreg.faults.scenario;

import static io.mpreg.faults.scenario.Stage.batch;
import static io.mpreg.faults.scenario.Stage.confirmed;
import static io.mpreg.faults.scenario.Stage.expect;

import io.mpreg.bench.Options;
import io.mpreg.bench.Workload;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import io.mpreg.bench.server.Build;
import io.mpreg.faults.load.AuditedClient;
import io.mpreg.faults.load.Receiver;
import io.mpreg.faults.rig.Rig;
import io.mpreg.faults.rig.RigNode;
import io.mpreg.faults.rig.RigPlan;
import io.mpreg.faults.scenario.Stage.Feed;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A check: a cluster of another build is filled, and then gets this build on the same data. Its
 * messages, groups, bindings, durable names, deduplication keys and settings have to survive. Or
 * the other build stays, as the federated cluster.
 */
public final class UpgradeWorkload implements Workload {
    private static final String AT_ONCE = "at-once";
    private static final String NODE_BY_NODE = "node-by-node";
    private static final String FEDERATED = "federated";

    private final Path root;

    public UpgradeWorkload(Path root) {
        this.root = root;
    }

    @Override
    public void measure(Options options, Lines lines) throws Exception {
        RigPlan plan = RigPlan.of("upgrade", options);
        Optional<Build> old =
                Optional.ofNullable(options.settings().get("from")).map(Path::of).map(Build::ofEar);
        List<String> ways =
                options.quick() && !options.settings().containsKey("ways")
                        ? List.of(AT_ONCE)
                        : options.choices("ways", AT_ONCE, NODE_BY_NODE, FEDERATED);
        List<String> failed = new ArrayList<>();
        for (String way : ways) {
            boolean beside = way.equals(FEDERATED);
            Scenario.Steps steps =
                    beside ? FederationScenarios::exchange : stage -> upgrade(stage, way);
            try (Rig rig = new Rig(root, beside ? FederationScenarios.linked(plan) : plan)) {
                for (RigNode node : beside ? List.of(rig.far().orElseThrow()) : rig.nodes()) {
                    rig.deploy(node, old);
                }
                lines.progress("starting the servers for " + way);
                rig.makeWhole();
                Stage.judge(root, rig, way, steps, lines).ifPresent(failed::add);
            }
        }
        lines.result(
                "failed", Series.of(failed.size()), Map.of("on", plan.on(), "nodes", plan.nodes()));
        if (!failed.isEmpty()) {
            throw new IllegalStateException("upgrades have failed: " + failed);
        }
    }

    private static void upgrade(Stage stage, String way) throws IOException, InterruptedException {
        Rig rig = stage.rig;
        Contents contents = new Contents(stage);
        rig.nodes().forEach(node -> contents.create(node, rig.nodes().indexOf(node)));
        contents.finishJobs();
        rig.nodes().forEach(contents::add);
        rig.makeWhole();
        if (way.equals(AT_ONCE)) {
            rig.stop(rig.nodes());
            for (RigNode node : rig.nodes()) {
                rig.deploy(node, Optional.empty());
            }
        } else {
            for (RigNode node : rig.nodes()) {
                stage.audit.phase("upgrade of " + node);
                rig.stop(node);
                rig.deploy(node, Optional.empty());
                rig.start(node);
                contents.offer(node);
            }
        }
        stage.audit.phase("after the upgrade");
        rig.makeWhole();
        contents.check();
    }

    /** The definitions and messages of the cluster. */
    private static final class Contents {
        private final Stage stage;
        private final List<Feed> feeds = new ArrayList<>();
        private final List<List<Receiver>> queues = new ArrayList<>();

        /** The durable names that get publications with and without a guarantee, in order. */
        private final List<Receiver> names = new ArrayList<>();

        private final Map<String, Map<?, ?>> configs = new LinkedHashMap<>();

        /** The acknowledged EXACTLY_ONCE messages, with a group of their queue. */
        private final Map<Integer, Receiver> jobs = new LinkedHashMap<>();

        Contents(Stage stage) {
            this.stage = stage;
        }

        /**
         * Creates a feed, a durable name, a queue with chosen settings, and a replicated queue at a
         * node.
         */
        void create(RigNode node, int index) {
            feeds.add(stage.feed(node, "feed" + index));
            names.add(Receiver.durable("mixed" + index, stage.name("mixed"), 1));
            stage.client(node).declare(names.get(index));
            Map<String, ?> settings =
                    Map.of("type", "PRIORITY", "maxRetries", 9, "dedupeWindowMs", 3_600_000);
            queues.add(stage.queue(node, "plain" + index, 1, settings));
            queues.add(
                    stage.queue(node, "replicated" + index, stage.rig.plan().replicas(), settings));
        }

        /** Leaves a deduplication key in each queue, and notes its settings. */
        void finishJobs() throws InterruptedException {
            AuditedClient client = stage.client(stage.first());
            for (List<Receiver> groups : queues) {
                Receiver group = groups.get(0);
                int number = stage.audit.sending(Receiver.labels(groups));
                boolean confirmed = client.sendOnce(number, group).join();
                expect(confirmed, "a send failed: " + client.lastFailure());
                jobs.put(number, group);
                configs.put(group.name(), config(group.name()));
            }
            stage.collect(stage.first(), queues.stream().flatMap(List::stream).toList());
        }

        private Map<?, ?> config(String queue) {
            return stage.first()
                    .ask("queue.info", Map.of("queue", queue))
                    .object("config")
                    .fields();
        }

        /** Sends and publishes to everything at a node, which has to confirm it. */
        void add(RigNode node) {
            feeds.forEach(feed -> stage.publish(node, feed));
            queues.forEach(groups -> stage.send(node, groups));
            AuditedClient client = stage.client(node);
            List<CompletableFuture<Boolean>> mixed = new ArrayList<>();
            for (int i = 0; i < Stage.BATCH; i++) {
                mixed.add(client.publishInOrder(stage.name("mixed"), names, i % 3 == 0));
            }
            boolean confirmed = confirmed(mixed);
            expect(confirmed, "a publication failed: " + client.lastFailure());
        }

        /** Sends and publishes to everything at a node, which may refuse. */
        void offer(RigNode node) {
            AuditedClient client = stage.client(node);
            List<CompletableFuture<Boolean>> sends = new ArrayList<>();
            for (Feed feed : feeds) {
                sends.addAll(batch(() -> client.publish(feed.topic(), feed.receivers())));
            }
            queues.forEach(groups -> sends.addAll(batch(() -> client.send(groups))));
            confirmed(sends);
        }

        void check() throws InterruptedException {
            stage.rig.nodes().forEach(this::add);
            AuditedClient client = stage.client(stage.last());
            jobs.forEach(
                    (number, group) -> {
                        boolean confirmed = client.sendOnce(number, group).join();
                        expect(confirmed, "a repeated send failed: " + client.lastFailure());
                    });
            List<Receiver> receivers = new ArrayList<>(names);
            feeds.forEach(feed -> receivers.addAll(feed.receivers()));
            queues.forEach(receivers::addAll);
            stage.collect(stage.last(), receivers);
            configs.forEach(
                    (queue, before) -> {
                        Map<?, ?> now = config(queue);
                        expect(
                                now.entrySet().containsAll(before.entrySet()),
                                "the settings of " + queue + " were " + before + " and are " + now);
                    });
        }
    }
}
