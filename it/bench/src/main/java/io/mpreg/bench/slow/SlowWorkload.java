package io.mpreg.bench.slow;

import io.mpreg.bench.Options;
import io.mpreg.bench.Workload;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import io.mpreg.bench.server.Application;
import io.mpreg.bench.server.NodeSpec;
import io.mpreg.bench.server.Product;
import io.mpreg.bench.server.RunningNode;
import io.mpreg.bench.server.Servers;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The effect of subscribers that never read on the latency of another subscriber and on the heap.
 * An hour of traffic at a thousand messages per second is sent at a higher rate: alone, beside such
 * subscribers, and beside as many that read.
 */
public final class SlowWorkload implements Workload {

    private static final int PORT = 9480;
    private final Servers servers;

    public SlowWorkload(Path root) {
        this.servers = new Servers(root);
    }

    @Override
    public void measure(Options options, Lines lines) throws Exception {
        boolean quick = options.quick();
        int rounds = options.number("rounds", quick ? 1 : 6);
        int messages = options.number("messages", quick ? 40_000 : 600_000);
        int rate = options.number("rate", 20_000);
        int deaf = options.number("deaf", 4);
        Product product = Product.of(options.settings().getOrDefault("on", "liberty"));
        Path folder = servers.folder("slow-" + product.label());
        RunningNode node =
                servers.start(
                        new NodeSpec(
                                product,
                                "slow",
                                "a",
                                Servers.freePort(PORT),
                                folder,
                                folder.resolve("data"),
                                Map.of(),
                                Set.of(Application.MPREG)));
        List<OtherSubscribers> companies = companies(deaf);
        Map<String, Object> settings = new LinkedHashMap<>();
        settings.put("on", product.label());
        settings.put("messagesWithDeaf", rounds * messages);
        settings.put("messagesPerSecond", rate);
        settings.put("deaf", deaf);
        int lost = 0;
        int lostWarmingUp;
        int refused;
        long dropped;
        try (MeasuredSubscriber healthy = new MeasuredSubscriber(node.spec().webSocket())) {
            lines.progress("warming up");
            lostWarmingUp = healthy.send(messages, rate);
            // Also warm up the code for subscribers that do not read.
            for (OtherSubscribers company : companies(deaf)) {
                lostWarmingUp += company.round(node, healthy, messages / 4, rate);
            }
            for (int round = 1; round <= rounds; round++) {
                lines.progress("round " + round + " of " + rounds);
                for (OtherSubscribers company : companies) {
                    lost += company.round(node, healthy, messages, rate);
                }
            }
            refused = healthy.refused();
            dropped = healthy.dropped();
        } finally {
            servers.stop(node);
        }
        settings.put("cutOff", companies.stream().mapToInt(OtherSubscribers::cutOff).sum());
        companies.forEach(company -> company.report(lines, settings));
        lines.result("missed_by_healthy", Series.of(lost), settings);
        lines.result("missed_warming_up", Series.of(lostWarmingUp), settings);
        lines.result("refused_publications", Series.of(refused), settings);
        lines.result("dropped_for_deaf", Series.of(dropped), settings);
    }

    private static List<OtherSubscribers> companies(int deaf) {
        return List.of(
                new OtherSubscribers("alone", 0, true),
                new OtherSubscribers("beside_deaf", deaf, true),
                new OtherSubscribers("beside_readers", deaf, false));
    }
}
