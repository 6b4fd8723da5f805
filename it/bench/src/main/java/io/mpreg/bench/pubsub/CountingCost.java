package io.mpreg.bench.pubsub;

import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.ThreadTimers;
import io.mpreg.engine.traffic.ClientTraffic;
import io.mpreg.engine.traffic.TopicTraffic;
import io.mpreg.engine.traffic.TrafficMeter;
import io.mpreg.engine.traffic.TrafficSource;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The cost of counting by client and topic, as a share of a message's time in {@code pubsub}. The
 * rounds of that workload differ by far more than this share, so the counting is timed alone.
 */
final class CountingCost {
    private static final int WARM_UPS = 3;
    private static final int ROUNDS = 9;
    private static final int MESSAGES = 5_000_000;
    private static final int FRAME = 64;

    private CountingCost() {}

    /** Prints the cost with one topic, with many that fit the node's summary, and with more. */
    static void print(Lines lines, double messagesPerSecond, int bytes) {
        try (ThreadTimers timers = new ThreadTimers(Thread::new);
                ClientTraffic clients = new ClientTraffic(Clock.system(), timers)) {
            TrafficMeter meter = clients.ofRequests(TrafficSource.remote("ws 127.0.0.1:1", ""));
            for (int topics : List.of(1, 1_000, 20_000)) {
                String[] names =
                        IntStream.range(0, topics)
                                .mapToObj(i -> "bench." + i + ".created")
                                .toArray(String[]::new);
                Series nanos = new Series();
                Series percent = new Series();
                for (int round = -WARM_UPS; round < ROUNDS; round++) {
                    double each = nanosPerMessage(meter, names, bytes);
                    if (round >= 0) {
                        nanos.add(each);
                        percent.add(100 * each * messagesPerSecond / 1e9);
                    }
                }
                lines.result("counting_ns", nanos, Map.of("topics", topics));
                lines.result("counting_percent", percent, Map.of("topics", topics));
            }
        }
    }

    private static double nanosPerMessage(TrafficMeter meter, String[] names, int bytes) {
        TopicTraffic topics = new TopicTraffic(0);
        int next = 0;
        long begun = System.nanoTime();
        for (int sent = 0; sent < MESSAGES; sent += FRAME) {
            meter.received((long) FRAME * bytes);
            for (int i = 0; i < FRAME; i++) {
                meter.published(bytes);
                topics.add(names[next], bytes, meter.source(), 0);
                next = next + 1 == names.length ? 0 : next + 1;
            }
            meter.answered(FRAME, false);
            // The replies, and the subscriber's frame.
            meter.delivered(FRAME, FRAME);
            meter.delivered(FRAME, (long) FRAME * bytes);
        }
        return (System.nanoTime() - begun) / (double) MESSAGES;
    }
}
