package io.mpreg.faults.federation;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.bench.Await;
import io.mpreg.bench.Options;
import io.mpreg.bench.Workload;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import io.mpreg.bench.server.ClusterSpecs;
import io.mpreg.bench.server.FederationSpecs;
import io.mpreg.bench.server.NodeSpec;
import io.mpreg.faults.load.AuditReport;
import io.mpreg.faults.rig.ProxyNetwork;
import io.mpreg.history.DeliveryAudit;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Clusters a, b and c, of which a and c meet only through b. While both publish and send to the
 * other with AT_LEAST_ONCE, the links are cut and restored. The run fails unless every confirmed
 * message arrives exactly once and in order.
 */
public final class CutsWorkload implements Workload {

    private final Path root;
    private final DeliveryAudit audit = new DeliveryAudit();

    public CutsWorkload(Path root) {
        this.root = root;
    }

    @Override
    public void measure(Options options, Lines lines) throws Exception {
        String on = options.settings().getOrDefault("on", "mixed");
        int cuts = options.number("cuts", options.quick() ? 3 : 10);
        int rate = options.number("rate", 250);
        ExecutorService threads = Executors.newCachedThreadPool();
        try (LinkedServers servers = new LinkedServers(root)) {
            List<NodeSpec> specs = servers.chain(Map.of("a", 1, "b", 1, "c", 1), on, options);
            List<ProxyNetwork.Proxy> links =
                    List.of(servers.proxy(specs.get(0)), servers.proxy(specs.get(1)));
            servers.start(
                    List.of(
                            ClusterSpecs.with(
                                    specs.get(0),
                                    Map.of(FederationSpecs.RULE + "east", "to-c.# to=c")),
                            ClusterSpecs.with(
                                    specs.get(1),
                                    Map.of(
                                            FederationSpecs.LINK + "a",
                                            FederationSpecs.url(links.get(0).port()))),
                            ClusterSpecs.with(
                                    specs.get(2),
                                    Map.of(
                                            FederationSpecs.RULE + "west",
                                            "to-a.# to=a",
                                            FederationSpecs.LINK + "b",
                                            FederationSpecs.url(links.get(1).port())))));
            MpregClient a = servers.connect(specs.get(0).port());
            MpregClient c = servers.connect(specs.get(2).port());
            List<NumberedFlow> flows = List.of(topic(a, c), topic(c, a), queue(a, c), queue(c, a));
            List<Future<?>> senders = new ArrayList<>();
            flows.forEach(flow -> senders.add(threads.submit(() -> flow.sendUntilStopped(rate))));
            Random random = new Random(options.number("seed", 1));
            Series recovery = new Series();
            for (int cut = 1; cut <= cuts; cut++) {
                Map<String, ProxyNetwork.Proxy> chosen = new HashMap<>();
                for (int link : cut % 3 == 0 ? List.of(0, 1) : List.of(cut % 3 - 1)) {
                    chosen.put(specs.get(link).node(), links.get(link));
                }
                recovery.add(interrupt(servers.network(), chosen, flows, random));
                lines.progress("cut " + cut + " of " + cuts + ": " + flows);
            }
            flows.forEach(NumberedFlow::stop);
            for (Future<?> sender : senders) {
                sender.get();
            }
            catchUp(flows);
            // A late repetition would arrive now.
            TimeUnit.SECONDS.sleep(2);
            Map<String, Object> settings = Map.of("on", on, "cuts", cuts, "rate", rate);
            lines.result("recovery_s", recovery, settings);
            AuditReport.print(audit.check(), lines, settings);
        } finally {
            threads.shutdownNow();
        }
    }

    /* Returns the seconds from the restoration until the backlog has arrived. */
    private static double interrupt(
            ProxyNetwork network,
            Map<String, ProxyNetwork.Proxy> links,
            List<NumberedFlow> flows,
            Random random)
            throws IOException, InterruptedException {
        TimeUnit.MILLISECONDS.sleep(200L + random.nextInt(500));
        network.cut((from, to) -> links.containsKey(from) || links.containsKey(to));
        TimeUnit.MILLISECONDS.sleep(200L + random.nextInt(1_500));
        // The messages and acknowledgements that the cut has held back are lost.
        for (ProxyNetwork.Proxy link : links.values()) {
            link.reset();
        }
        network.heal();
        long restored = System.nanoTime();
        catchUp(flows);
        return (System.nanoTime() - restored) / 1e9;
    }

    private static void catchUp(List<NumberedFlow> flows) throws InterruptedException {
        for (NumberedFlow flow : flows) {
            int due = flow.confirmed();
            Await.until(flows::toString, () -> flow.hasReached(due));
        }
    }

    private NumberedFlow topic(MpregClient from, MpregClient to) throws InterruptedException {
        String topic = "to-" + to.node().cluster() + ".topic";
        NumberedFlow flow =
                new NumberedFlow(
                        topic,
                        audit,
                        number ->
                                from.topics()
                                        .publish(
                                                Publication.on(topic)
                                                        .payload(number)
                                                        .guarantee(Guarantee.AT_LEAST_ONCE)));
        AtomicBoolean wanted = new AtomicBoolean();
        to.topics()
                .<Integer>subscribe(
                        SubscriptionSpec.of(topic + ".#"),
                        Integer.class,
                        message -> {
                            wanted.set(true);
                            if (message.topic().equals(topic)) {
                                flow.arrived(Objects.requireNonNull(message.body()));
                            }
                        });
        Await.until(
                () -> "the interest in " + topic,
                () -> {
                    from.topics().publish(topic + ".probe", 0);
                    return wanted.get();
                });
        return flow;
    }

    private NumberedFlow queue(MpregClient from, MpregClient to) {
        String target = to.node().cluster();
        String queue = "to-" + target + ".queue";
        NumberedFlow flow =
                new NumberedFlow(
                        queue,
                        audit,
                        number ->
                                from.queues()
                                        .send(
                                                queue,
                                                QueueMessage.of(number)
                                                        .header("targetCluster", target)));
        to.queues().create(QueueSpec.named(queue));
        to.queues()
                .consume(
                        queue,
                        Integer.class,
                        delivery -> {
                            flow.arrived(Objects.requireNonNull(delivery.body()));
                            delivery.ack();
                        });
        return flow;
    }
}
