package io.mpreg.bench.jms;

import io.mpreg.bench.report.Series;
import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The share of its rate that a consumer of one provider keeps while another consumer's selector
 * skips the messages of a deep queue.
 */
final class SelectorPart {

    static final String DEEP = "deep";
    static final String SHALLOW = "shallow";

    private final JmsProbe probe;
    private final int depth;
    private final Map<String, Long> received = new HashMap<>();
    private final Map<String, Series> metrics = new LinkedHashMap<>();
    private boolean aloneFirst;

    /** Fills the deep queue. */
    SelectorPart(JmsProbe probe, int depth) throws IOException, InterruptedException {
        this.probe = probe;
        this.depth = depth;
        probe.ask("fill?queue=%s&messages=%s".formatted(DEEP, depth));
    }

    /** Measures a consumer of the deep queue and one of another, each alone and not. */
    void round(long ms) throws IOException, InterruptedException {
        aloneFirst = !aloneFirst;
        for (String queue : List.of(DEEP, SHALLOW)) {
            double[] first = consume(queue, !aloneFirst, ms);
            double[] second = consume(queue, aloneFirst, ms);
            double[] alone = aloneFirst ? first : second;
            double[] beside = aloneFirst ? second : first;
            String name = queue.equals(DEEP) ? "same_queue" : "other_queue";
            add(name + "_alone_per_s", rate(alone));
            add(name + "_beside_per_s", rate(beside));
            add(name + "_share", rate(beside) / rate(alone));
            if (queue.equals(SHALLOW)) {
                add("skip_ms", beside[2] * 1e3);
            }
        }
    }

    /** Forgets the rounds so far, which were a warm-up. */
    void clear() {
        metrics.clear();
    }

    Map<String, Series> metrics() {
        return Collections.unmodifiableMap(metrics);
    }

    private double[] consume(String queue, boolean besideSelector, long ms)
            throws IOException, InterruptedException {
        double[] answer =
                probe.ask(
                        "selector?queue=%s&depth=%s&first=%s&ms=%s%s"
                                .formatted(
                                        queue,
                                        queue.equals(DEEP) ? depth : 0,
                                        received.getOrDefault(queue, 0L),
                                        ms,
                                        besideSelector ? "&skip=" + DEEP : ""));
        received.merge(queue, (long) answer[0], Long::sum);
        return answer;
    }

    private static double rate(double[] answer) {
        return answer[0] / answer[1];
    }

    private void add(String metric, double value) {
        metrics.computeIfAbsent(metric, first -> new Series()).add(value);
    }
}
