package io.mpreg.bench.pubsub.local;

import io.mpreg.api.Payload;
import io.mpreg.bench.Options;
import io.mpreg.bench.Workload;
import io.mpreg.bench.peer.PeerFacts;
import io.mpreg.bench.peer.PeerLibrary;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import io.mpreg.bench.server.Servers;
import io.mpreg.engine.pubsub.spi.PubSubSettings;
import java.lang.reflect.Constructor;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Throughput from one publisher to one subscriber in the same process, with monitor and backlog on.
 */
public final class InVmWorkload implements Workload {

    private static final String METRIC = "messages_per_s";
    private static final String JDK = "submission-publisher";
    private static final String VERTX = "vertx";

    /** The messages that may wait for the subscriber, in MPREG and in its peers. */
    private static final int BUFFER = PubSubSettings.defaults().buffer();

    /** Messages for each call of a bus, so that its loop is compiled as an ordinary method. */
    private static final int STEP = 1_000;

    private final Path root;

    @FunctionalInterface
    private interface BusFactory {
        LocalBus open(Arrivals arrivals) throws ReflectiveOperationException;
    }

    private record Subject(
            String name, Map<String, Object> settings, BusFactory factory, Series rates) {
        Subject(String name, Map<String, Object> settings, BusFactory factory) {
            this(name, settings, factory, new Series());
        }
    }

    public InVmWorkload(Path root) {
        this.root = root;
    }

    @Override
    public void measure(Options options, Lines lines) throws Exception {
        boolean quick = options.flags().contains("--quick");
        int rounds = options.number("rounds", quick ? 5 : 9);
        int messages = options.number("messages", quick ? 2_500_000 : 5_000_000);
        int bytes = options.number("bytes", 128);
        Payload payload = new Payload("application/octet-stream", new byte[bytes]);
        String text = "x".repeat(bytes);

        Subject asBytes =
                new Subject(
                        "bytes",
                        Map.of("monitor", true, "backlog", true),
                        arrivals -> new EngineBus(payload, arrivals));
        Subject asText =
                new Subject(
                        "text",
                        Map.of("monitor", true, "backlog", true, "payload", "String"),
                        arrivals -> new EngineBus(text, arrivals));
        List<Subject> peers = peers(options, lines, text);
        List<Subject> all = new ArrayList<>(List.of(asBytes, asText));
        all.addAll(peers);

        for (int round = -2; round <= rounds; round++) {
            StringBuilder progress =
                    new StringBuilder(
                            round < 1 ? "warming up" : "round " + round + " of " + rounds);
            for (Subject subject : all) {
                double rate = rate(subject.factory(), messages);
                if (round >= 1) {
                    subject.rates().add(rate);
                }
                progress.append(", ").append(subject.name()).append(' ').append(Math.round(rate));
            }
            lines.progress(progress.toString());
        }

        lines.result(METRIC, asBytes.rates(), settings(asBytes, bytes, messages));
        lines.result("text_" + METRIC, asText.rates(), settings(asText, bytes, messages));
        for (Subject peer : peers) {
            lines.peer(peer.name(), METRIC, peer.rates(), settings(peer, bytes, messages));
            lines.ratio(
                    METRIC,
                    peer.name(),
                    asBytes.rates(),
                    peer.rates(),
                    peer.name().equals(JDK) ? 0.6 : 2);
        }
        SelectorsPart.measure(new Servers(root).fresh("selectors"), rounds, lines);
    }

    private List<Subject> peers(Options options, Lines lines, String text) throws Exception {
        List<Subject> peers = new ArrayList<>();
        if (options.measures(JDK)) {
            peers.add(
                    new Subject(
                            JDK,
                            PeerFacts.library(System.getProperty("java.version"))
                                    .with(Map.of("buffer", BUFFER)),
                            arrivals -> new JdkBus(text, BUFFER, arrivals)));
        }
        if (options.measures(VERTX)) {
            String adapters = getClass().getPackageName() + "." + VERTX;
            PeerLibrary library = new PeerLibrary(root, VERTX);
            Optional<ClassLoader> loader = library.load(adapters);
            if (loader.isEmpty()) {
                lines.skipped(VERTX, "its jars cannot be fetched with Maven");
                return peers;
            }
            Constructor<? extends LocalBus> bus =
                    loader.get()
                            .loadClass(adapters + ".VertxBus")
                            .asSubclass(LocalBus.class)
                            .getConstructor(String.class, int.class, Arrivals.class);
            peers.add(
                    new Subject(
                            VERTX,
                            PeerFacts.library(library.version()).with(Map.of("buffer", BUFFER)),
                            arrivals -> bus.newInstance(text, BUFFER, arrivals)));
        }
        return peers;
    }

    private static Map<String, Object> settings(Subject subject, int bytes, int messages) {
        Map<String, Object> all = new TreeMap<>(subject.settings());
        all.put("bytes", bytes);
        all.put("messages", messages);
        return all;
    }

    private static double rate(BusFactory factory, int messages)
            throws ReflectiveOperationException {
        Arrivals arrivals = new Arrivals();
        try (LocalBus bus = factory.open(arrivals)) {
            long begun = System.nanoTime();
            for (int left = messages; left > 0; left -= STEP) {
                bus.publish(Math.min(STEP, left));
            }
            arrivals.await(messages);
            return messages / ((System.nanoTime() - begun) / 1e9);
        }
    }
}
