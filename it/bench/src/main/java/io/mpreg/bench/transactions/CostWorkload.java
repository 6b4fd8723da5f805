package io.mpreg.bench.transactions;

import static io.mpreg.bench.transactions.CostSubject.ARTEMIS;
import static io.mpreg.bench.transactions.CostSubject.ARTEMIS_XA;
import static io.mpreg.bench.transactions.CostSubject.JOINED;
import static io.mpreg.bench.transactions.CostSubject.OUTBOX;
import static io.mpreg.bench.transactions.CostSubject.PLAIN;
import static java.util.Objects.requireNonNull;

import io.mpreg.bench.Options;
import io.mpreg.bench.Workload;
import io.mpreg.bench.peer.PeerFacts;
import io.mpreg.bench.queue.RawForce;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import io.mpreg.bench.server.Application;
import io.mpreg.bench.server.Product;
import io.mpreg.bench.server.ServerSetup;
import io.mpreg.bench.server.Servers;
import io.mpreg.faults.transactions.Polling;
import io.mpreg.faults.transactions.Testbed;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The rate of transactions with a joined send, beside those with a plain send and with Artemis. The
 * subjects take turns on one server.
 */
public final class CostWorkload implements Workload {

    private static final int WARM_UP_ROUNDS = 4;

    /** A joined send is stored in two steps, and a plain one in one. */
    private static final double TARGET_BESIDE_PLAIN = 0.5;

    private static final PeerFacts BROKER =
            new PeerFacts("of WildFly", "forced at the commit; NIO journal", false);

    private final Path root;

    public CostWorkload(Path root) {
        this.root = root;
    }

    @Override
    public void measure(Options options, Lines lines) throws Exception {
        boolean quick = options.quick();
        int rounds = options.number("rounds", quick ? 3 : 5);
        int bytes = options.number("bytes", 1024);
        int ms = options.number("ms", quick ? 300 : 1_200);
        List<Integer> threadCounts =
                Stream.of(options.number("threads", 4), 1).distinct().limit(quick ? 1 : 2).toList();
        try (Testbed bed =
                new Testbed(root, options, Product.WILDFLY, Map.of(), Set.of(Application.MPREG))) {
            List<CostSubject> subjects = start(bed, options, lines);
            for (int threads : threadCounts) {
                String query = "threads=%s&bytes=%s&ms=%s".formatted(threads, bytes, ms);
                lines.progress(threads + " thread(s)");
                takeTurns(bed, subjects, query, quick ? 3 : WARM_UP_ROUNDS);
                Map<String, Object> settings = bed.settings();
                settings.put("threads", threads);
                settings.put("bytes", bytes);
                report(takeTurns(bed, subjects, query, rounds), settings, lines);
            }
        }
    }

    private List<CostSubject> start(Testbed bed, Options options, Lines lines) throws Exception {
        boolean artemis = options.measures("artemis") && bed.spec().product() == Product.WILDFLY;
        if (options.measures("artemis") && !artemis) {
            lines.skipped("artemis", "only WildFly contains it; use --set on=wildfly");
        }
        List<CostSubject> subjects =
                Stream.of(CostSubject.values())
                        .filter(subject -> artemis || !subject.isPeer())
                        .toList();
        Path folder = new Servers(root).fresh("transaction-cost");
        List<Path> wars = new ArrayList<>();
        for (CostSubject subject : subjects) {
            wars.add(subject.pack(root, folder));
        }
        try (Connection connection = bed.database().connect();
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE cost (n BIGINT)");
        }
        bed.install(artemis ? ServerSetup.Profile.ARTEMIS : ServerSetup.Profile.STANDARD, wars);
        // Use the measured force time, as "artemis create" does; the default is 3.3 ms.
        bed.start(List.of("-Dartemis.buffer-timeout=" + RawForce.nanos(folder)));
        HttpClient http = HttpClient.newHttpClient();
        for (CostSubject subject : subjects) {
            Polling.until(
                    subject.label() + ".war",
                    () -> post(http, bed, subject, "threads=1&bytes=1&ms=0").statusCode() != 404);
        }
        return subjects;
    }

    private static Map<CostSubject, Series> takeTurns(
            Testbed bed, List<CostSubject> subjects, String query, int rounds) throws Exception {
        HttpClient http = HttpClient.newHttpClient();
        Map<CostSubject, Series> rates = new EnumMap<>(CostSubject.class);
        List<CostSubject> order = new ArrayList<>(subjects);
        for (int round = 0; round < rounds; round++) {
            for (CostSubject subject : order) {
                HttpResponse<String> response = post(http, bed, subject, query);
                if (response.statusCode() != 200) {
                    throw new IOException(subject.label() + " failed, see " + bed.spec().folder());
                }
                rates.computeIfAbsent(subject, first -> new Series())
                        .add(Double.parseDouble(response.body()));
            }
            Collections.reverse(order);
        }
        return rates;
    }

    private static HttpResponse<String> post(
            HttpClient http, Testbed bed, CostSubject subject, String query)
            throws IOException, InterruptedException {
        URI uri = URI.create(bed.spec().http() + "/" + subject.label() + "/cost?" + query);
        return http.send(
                HttpRequest.newBuilder(uri)
                        .version(HttpClient.Version.HTTP_1_1)
                        .POST(HttpRequest.BodyPublishers.noBody())
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private static void report(
            Map<CostSubject, Series> rates, Map<String, Object> settings, Lines lines) {
        for (CostSubject subject : List.of(PLAIN, JOINED, OUTBOX)) {
            lines.result(metric(subject), requireNonNull(rates.get(subject)), settings);
        }
        for (CostSubject subject : List.of(JOINED, OUTBOX)) {
            for (CostSubject other : List.of(PLAIN, subject == JOINED ? ARTEMIS : ARTEMIS_XA)) {
                Series theirs = rates.get(other);
                if (theirs != null) {
                    lines.peer(
                            other.label(),
                            metric(subject),
                            theirs,
                            other.isPeer() ? BROKER.with(settings) : settings);
                    lines.ratio(
                            metric(subject),
                            other.label(),
                            requireNonNull(rates.get(subject)),
                            theirs,
                            other.isPeer() ? 1 : TARGET_BESIDE_PLAIN,
                            settings);
                }
            }
        }
    }

    private static String metric(CostSubject subject) {
        return subject.label() + "_transactions_per_s";
    }
}
