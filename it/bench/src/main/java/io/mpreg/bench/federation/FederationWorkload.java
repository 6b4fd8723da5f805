package io.mpreg.bench.federation;

import io.mpreg.api.MpregClient;
import io.mpreg.api.Payload;
import io.mpreg.api.federation.LinkStatus;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.bench.Await;
import io.mpreg.bench.Options;
import io.mpreg.bench.Sockets;
import io.mpreg.bench.Workload;
import io.mpreg.bench.pubsub.TopicsAcrossClusters;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import io.mpreg.bench.server.ClusterSpecs;
import io.mpreg.bench.server.FederationSpecs;
import io.mpreg.bench.server.NodeSpec;
import io.mpreg.bench.server.RunningNode;
import io.mpreg.faults.federation.LinkedServers;
import io.mpreg.faults.rig.ProxyNetwork;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/**
 * The traffic on a link with many subscribers behind it, and the latency and throughput of a hop.
 */
public final class FederationWorkload implements Workload {

    private static final String TOPIC = "fan.orders.created";
    private static final String PATTERN = "fan.*.created";
    private static final String BYTES = "bytes_per_message";
    private static final String BASELINE = "connection-per-node";
    private static final double BYTES_TARGET = 0.6;
    private static final int WINDOW = 50;

    private final Path root;

    public FederationWorkload(Path root) {
        this.root = root;
    }

    @Override
    public void measure(Options options, Lines lines) throws Exception {
        Sockets sockets = Sockets.of(options);
        if (sockets == Sockets.WEBSOCKET) {
            trafficAndHop(options, lines);
        } else {
            hop(sockets, options, lines);
        }
    }

    /* A link that moves to a TCP port leaves the proxy that would count its traffic. */
    private void hop(Sockets sockets, Options options, Lines lines) throws Exception {
        try (LinkedServers servers = new LinkedServers(root)) {
            List<NodeSpec> specs =
                    servers.chain(
                            Map.of("a", 1, "b", 1),
                            options.choice("on", "liberty", "wildfly", "mixed"),
                            options);
            NodeSpec source =
                    ClusterSpecs.with(specs.get(0), Map.of(FederationSpecs.RULE + "far", "far.#"));
            servers.start(List.of(source, specs.get(1)));
            sockets.checkLink(source, "gateways");
            new TopicsAcrossClusters(root)
                    .measure(sockets.url(source), sockets.url(specs.get(1)), options, lines);
        }
    }

    private void trafficAndHop(Options options, Lines lines) throws Exception {
        try (LinkedServers servers = new LinkedServers(root)) {
            List<NodeSpec> specs =
                    servers.chain(
                            Map.of("a", 1, "b", options.number("nodes", options.quick() ? 2 : 3)),
                            options.settings().getOrDefault("on", "liberty"),
                            options);
            NodeSpec source = specs.get(0);
            ProxyNetwork.Proxy proxy = servers.proxy(source);
            // Once the proxy has counted bytes and is closed, the link takes the direct URL.
            String urls =
                    FederationSpecs.url(proxy.port()) + "," + FederationSpecs.url(source.port());
            specs.replaceAll(
                    spec ->
                            ClusterSpecs.with(
                                    spec,
                                    spec.equals(source)
                                            ? Map.of(
                                                    FederationSpecs.RULE + "fan",
                                                    "fan.#",
                                                    FederationSpecs.RULE + "far",
                                                    "far.#")
                                            : Map.of(
                                                    FederationSpecs.LINK + "a",
                                                    urls,
                                                    "mpreg.federation.gateway",
                                                    String.valueOf(spec.node().endsWith("-n1")))));
            List<RunningNode> nodes = servers.start(specs);
            MpregClient dialling = servers.connect(specs.get(1).port());
            moveLinkTo(proxy, dialling);
            fanOut(specs, proxy, options, lines);
            for (RunningNode spare : nodes.subList(2, nodes.size())) {
                spare.stop();
            }
            MpregClient client = servers.connect(source.port());
            long connects = LinkedServers.link(client, "b").connects();
            proxy.close();
            Await.until(
                    () -> "the direct link",
                    () -> LinkedServers.link(client, "b").connects() > connects);
            new TopicsAcrossClusters(root)
                    .measure(source.webSocket(), specs.get(1).webSocket(), options, lines);
        }
    }

    /*
     * The baseline is the best case without federation: each node of the other cluster subscribes once, over its own binary connection, and the other three systems' connections cost nothing.
     */
    private void fanOut(List<NodeSpec> specs, ProxyNetwork.Proxy link, Options options, Lines lines)
            throws Exception {
        int subscribers = options.number("subscribers", 1_000);
        int messages = options.number("messages", options.quick() ? 200 : 2_000);
        int bytes = options.number("bytes", 128);
        int nodes = specs.size() - 1;
        LongAdder delivered = new LongAdder();
        LongAdder probes = new LongAdder();
        try (LinkedServers clients = new LinkedServers(root)) {
            MpregClient publisher = clients.connect(specs.get(0).port());
            ProxyNetwork.Proxy direct = clients.proxy(specs.get(0));
            for (int node = 0; node < nodes; node++) {
                clients.connect(direct.port())
                        .topics()
                        .subscribe(
                                SubscriptionSpec.of(PATTERN),
                                Payload.class,
                                message -> delivered.increment());
                MpregClient far = clients.connect(specs.get(node + 1).port());
                for (int i = node; i < subscribers; i += nodes) {
                    far.topics()
                            .subscribe(
                                    SubscriptionSpec.of(PATTERN),
                                    Payload.class,
                                    message -> delivered.increment());
                }
                far.topics()
                        .subscribe(
                                SubscriptionSpec.of("fan.probe" + node),
                                Payload.class,
                                message -> probes.increment());
            }
            Await.until(
                    () -> "the interest to cross",
                    () -> {
                        publisher.topics().publish("fan.probe" + (nodes - 1), 0);
                        return probes.sum() > 0;
                    });
            LinkStatus before = settled(publisher);
            long linkBefore = link.bytes();
            long directBefore = direct.bytes();
            for (int sent = 1; sent <= messages; sent++) {
                publisher.topics().publish(TOPIC, "x".repeat(Math.max(0, bytes - 2)));
                long due = (long) (sent == messages ? sent : sent - WINDOW) * (subscribers + nodes);
                Await.until(
                        () -> due + " deliveries, and got " + delivered,
                        () -> delivered.sum() >= due);
            }
            if (link.bytes() == linkBefore) {
                throw new IllegalStateException(
                        "the link has bypassed the proxy that counts its bytes");
            }
            Series linkBytes = Series.of((link.bytes() - linkBefore) / (double) messages);
            Series directBytes = Series.of((direct.bytes() - directBefore) / (double) messages);
            LinkStatus after = settled(publisher);
            Map<String, Object> settings =
                    Map.of(
                            "subscribers",
                            subscribers,
                            "nodes",
                            nodes,
                            "bytes",
                            bytes,
                            "messages",
                            messages);
            lines.result(
                    "crossings_per_message",
                    Series.of((after.forwarded() - before.forwarded()) / (double) messages),
                    settings);
            lines.result(
                    "frames_per_message_with_heartbeats",
                    Series.of((after.framesSent() - before.framesSent()) / (double) messages),
                    settings);
            lines.result(BYTES, linkBytes, settings);
            lines.peer(BASELINE, BYTES, directBytes, settings);
            lines.ratio(BYTES, BASELINE, linkBytes, directBytes, BYTES_TARGET);
        }
    }

    /* The gateway tries its URLs in turn, so either may have been the first to answer. */
    private static void moveLinkTo(ProxyNetwork.Proxy proxy, MpregClient dialling)
            throws InterruptedException {
        for (int attempt = 0; attempt < 5 && !proxy.isUsed(); attempt++) {
            long connects = LinkedServers.link(dialling, "a").connects();
            dialling.federation().openBreaker("a");
            Await.until(
                    () -> "the link to end",
                    () -> LinkedServers.link(dialling, "a").state() == LinkStatus.State.DOWN);
            dialling.federation().resetBreaker("a");
            Await.until(
                    () -> "the link to return",
                    () -> LinkedServers.link(dialling, "a").connects() > connects);
        }
    }

    /* The counts of a link may be a heartbeat old. */
    private static LinkStatus settled(MpregClient client) throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(1_500);
        return LinkedServers.link(client, "b");
    }
}
