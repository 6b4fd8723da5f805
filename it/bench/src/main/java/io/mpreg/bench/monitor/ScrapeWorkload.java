package io.mpreg.bench.monitor;

import io.mpreg.api.queue.QueueMessage;
import io.mpreg.bench.Options;
import io.mpreg.bench.Workload;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import io.mpreg.bench.server.Application;
import io.mpreg.bench.server.NodeSpec;
import io.mpreg.bench.server.Product;
import io.mpreg.bench.server.RunningNode;
import io.mpreg.bench.server.Servers;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.client.RemoteOptions;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;

/**
 * The time of a Prometheus scrape and of a page of queues, over HTTP, on a server with many queues.
 */
public final class ScrapeWorkload implements Workload {
    private static final int PORT = 9180;

    private final Servers servers;

    public ScrapeWorkload(Path root) {
        this.servers = new Servers(root);
    }

    @Override
    public void measure(Options options, Lines lines) throws Exception {
        int queues = options.number("queues", 1_000);
        int rounds = options.number("rounds", options.quick() ? 10 : 50);
        Product product = Product.of(options.settings().getOrDefault("on", "liberty"));
        Path folder = servers.fresh("scrape");
        RunningNode node =
                servers.start(
                        new NodeSpec(
                                product,
                                "scrape",
                                "a",
                                Servers.freePort(options.number("port", PORT)),
                                folder,
                                folder.resolve("data"),
                                Map.of(),
                                Set.of(Application.MPREG)));
        try (RemoteMpregClient client =
                MpregClients.connect(RemoteOptions.to(node.spec().webSocket()))) {
            for (int i = 0; i < queues; i++) {
                client.queues().send("orders." + i, QueueMessage.of(i));
            }
            Map<String, Object> settings = Map.of("on", product.label(), "queues", queues);
            lines.result("scrape_ms", time(node, "/mpreg/metrics", rounds), settings);
            lines.result(
                    "page_of_queues_ms",
                    time(node, "/mpreg/api/v1/queues?sort=-ready", rounds),
                    settings);
        } finally {
            servers.stop(node);
        }
    }

    /* Warms up for as many rounds as it measures. */
    private static Series time(RunningNode node, String path, int rounds) throws IOException {
        Series millis = new Series();
        for (int round = -rounds; round < rounds; round++) {
            long begun = System.nanoTime();
            try (InputStream body =
                    URI.create(node.spec().http()).resolve(path).toURL().openStream()) {
                body.transferTo(OutputStream.nullOutputStream());
            }
            if (round >= 0) {
                millis.add((System.nanoTime() - begun) / 1e6);
            }
        }
        return millis;
    }
}
