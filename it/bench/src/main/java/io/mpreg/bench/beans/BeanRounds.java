package io.mpreg.bench.beans;

import static java.util.Objects.requireNonNull;

import io.mpreg.bench.Options;
import io.mpreg.bench.beans.app.Part;
import io.mpreg.bench.peer.PeerFacts;
import io.mpreg.bench.report.Latencies;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** The warm-up and the rounds of the started subjects, of which MPREG is the first. */
final class BeanRounds {

    private static final int WARM_UP_ROUNDS = 6;
    private static final int MAX_SENDERS = 512;
    private static final long MAX_TAIL_RATE = 50_000;

    /**
     * The factor on the length of a topic's turns, which have to meet several garbage collections.
     */
    private static final int TOPIC_TAIL = 8;

    /**
     * The settings of a run.
     *
     * @param warmUpMs the warm-up of one subject in one part
     * @param tailMs the length of a turn at a fixed rate; 0 for none
     */
    record Plan(List<Part> parts, int rounds, long ms, long warmUpMs, long tailMs, int senders) {

        static Plan of(Options options, List<String> parts) {
            boolean quick = options.quick();

            return new Plan(
                    Stream.of(Part.values()).filter(part -> parts.contains(part.label())).toList(),
                    options.number("rounds", quick ? 3 : 5, 1000),
                    Math.round(1e3 * options.seconds("seconds", quick ? 0.1 : 1)),
                    Math.round(1e3 * options.seconds("warm-up", quick ? 0.6 : 24)),
                    Math.round(1e3 * options.seconds("tail", quick ? 0.1 : 1.5)),
                    options.number("senders", 16, MAX_SENDERS));
        }
    }

    /** One turn of a subject, which gives a value for each of some metrics. */
    private interface Measurement {
        double[] take(BeanProbe probe) throws IOException, InterruptedException;
    }

    private final BeanServers servers;
    private final Map<Subject, BeanProbe> probes;
    private final Map<Subject, PeerFacts> peers;
    private final Plan plan;
    private final Lines lines;

    BeanRounds(
            BeanServers servers,
            Map<Subject, BeanProbe> probes,
            Map<Subject, PeerFacts> peers,
            Plan plan,
            Lines lines) {
        this.servers = servers;
        this.probes = probes;
        this.peers = peers;
        this.plan = plan;
        this.lines = lines;
    }

    void run() throws IOException, InterruptedException {
        warmUp();
        for (Part part : plan.parts()) {
            lines.progress(part.label());
            Map<Subject, List<Series>> peaks = takeTurns(having(part), probe -> peak(probe, part));
            Map<String, Object> settings = settings(plan.senders());
            print(part.label() + "_per_s", 0, peaks, settings, peer -> peer.target(part));
            print(part.label() + "_cpu_us", 1, peaks, settings, peer -> 1);
            if (part == Part.CALL) {
                print(
                        "call_latency_p50_us",
                        0,
                        takeTurns(having(part), probe -> new double[] {probe.loneCall(plan.ms())}),
                        settings(1),
                        peer -> 1);
            }
            if (!part.isLocal() && plan.tailMs() > 0) {
                tails(part, peaks);
            }
        }
    }

    private void warmUp() throws IOException, InterruptedException {
        for (int round = 0; round < WARM_UP_ROUNDS; round++) {
            // Under the full load the JIT compiler gets only a small share of a processor.
            int senders = round < WARM_UP_ROUNDS - 2 ? 1 : plan.senders();
            for (Part part : plan.parts()) {
                StringBuilder said = new StringBuilder("warming up " + part.label());
                for (Subject subject : having(part)) {
                    double rate =
                            probe(subject).peak(part, senders, plan.warmUpMs() / WARM_UP_ROUNDS);
                    said.append(", %s %.0f".formatted(subject.label(), rate));
                }
                lines.progress(said.toString());
            }
        }
    }

    /** Returns the peak rate, and the processor time of both servers for one order. */
    private double[] peak(BeanProbe probe, Part part) throws IOException, InterruptedException {
        long begun = System.nanoTime();
        long before = servers.processorNanos();
        double rate = probe.peak(part, plan.senders(), plan.ms());
        double cores = (double) (servers.processorNanos() - before) / (System.nanoTime() - begun);
        return new double[] {rate, 1e6 * cores / rate};
    }

    /** Measures MPREG beside its first peer, if it has one, at half the lower of their peaks. */
    private void tails(Part part, Map<Subject, List<Series>> peaks)
            throws IOException, InterruptedException {
        List<Subject> pair = having(part).stream().limit(2).toList();
        long half =
                Math.round(
                        pair.stream()
                                        .mapToDouble(
                                                subject ->
                                                        requireNonNull(peaks.get(subject))
                                                                .get(0)
                                                                .median())
                                        .min()
                                        .orElseThrow()
                                / 2);
        long rate = Math.min(MAX_TAIL_RATE, half);
        long ms = plan.tailMs() * (part == Part.TOPIC ? TOPIC_TAIL : 1);
        Measurement tail =
                probe -> probe.tail(part, plan.senders(), (double) Math.max(1, rate), ms);
        Map<String, Object> settings = settings(plan.senders());
        settings.put("beside", pair.size() == 1 ? "none" : pair.get(1).label());
        Map<Subject, List<Series>> latencies = takeTurns(pair, tail);
        lines.result(part.label() + "_tail_rate_per_s", Series.of(rate), settings);
        for (int i = 0; i < Latencies.PERCENTILES.size(); i++) {
            print(
                    part.label() + "_tail_" + Latencies.PERCENTILES.get(i) + "_us",
                    i,
                    latencies,
                    settings,
                    peer -> 1);
        }
    }

    private List<Subject> having(Part part) {
        return probes.keySet().stream().filter(subject -> subject.has(part)).toList();
    }

    private BeanProbe probe(Subject subject) {
        return requireNonNull(probes.get(subject));
    }

    private Map<Subject, List<Series>> takeTurns(List<Subject> some, Measurement measurement)
            throws IOException, InterruptedException {
        Map<Subject, List<Series>> all = new EnumMap<>(Subject.class);
        List<Subject> order = new ArrayList<>(some);
        for (int round = 0; round < plan.rounds(); round++) {
            for (Subject subject : order) {
                double[] values = measurement.take(probe(subject));
                List<Series> metrics =
                        all.computeIfAbsent(
                                subject,
                                first ->
                                        Stream.generate(Series::new).limit(values.length).toList());
                for (int i = 0; i < values.length; i++) {
                    metrics.get(i).add(values[i]);
                }
            }
            Collections.reverse(order);
        }
        return all;
    }

    private Map<String, Object> settings(int senders) {
        return new TreeMap<>(Map.of("on", servers.sender().product().label(), "senders", senders));
    }

    private void print(
            String metric,
            int index,
            Map<Subject, List<Series>> all,
            Map<String, Object> settings,
            ToDoubleFunction<Subject> target) {
        Series own = requireNonNull(all.get(Subject.MPREG)).get(index);
        lines.result(metric, own, settings);
        peers.forEach(
                (peer, facts) -> {
                    List<Series> other = all.get(peer);
                    if (other != null) {
                        lines.peer(peer.label(), metric, other.get(index), facts.with(settings));
                        lines.ratio(
                                metric,
                                peer.label(),
                                own,
                                other.get(index),
                                target.applyAsDouble(peer),
                                settings);
                    }
                });
    }
}
