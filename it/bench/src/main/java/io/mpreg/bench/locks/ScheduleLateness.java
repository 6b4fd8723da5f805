package io.mpreg.bench.locks;

import io.mpreg.api.Payload;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.schedule.MissedPolicy;
import io.mpreg.api.schedule.ScheduleClient;
import io.mpreg.api.schedule.ScheduleSpec;
import io.mpreg.bench.Await;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import io.mpreg.client.RemoteMpregClient;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The time from the due times of many schedules until a consumer has their messages. All send to
 * one durable queue, once in each period, and a period is a round.
 */
final class ScheduleLateness {
    static final int MINUTE = 60;

    private static final String QUEUE = "due";
    private static final int TARGET_MS = 100;
    private static final double NANOS_PER_MILLI = 1e6;
    private static final Map<String, Double> QUANTILES =
            new TreeMap<>(Map.of("p50", 0.5, "p99", 0.99, "max", 1.0));

    private final List<RemoteMpregClient> clients;
    private final int schedules;
    private final int period;

    /** The lateness in milliseconds by period since 1970, and by schedule. */
    private final Map<Long, Map<String, Double>> arrivals = new HashMap<>();

    /**
     * Creates the queue and its consumer.
     *
     * @param period in seconds; it divides a minute
     */
    ScheduleLateness(List<RemoteMpregClient> clients, int schedules, int period) {
        this.clients = List.copyOf(clients);
        this.schedules = schedules;
        this.period = period;
        clients.get(0).queues().create(QueueSpec.builder(QUEUE).build());
        clients.get(0).queues().consume(QUEUE, Payload.class, this::receive);
    }

    private void receive(Delivery<Payload> delivery) {
        Instant now = Instant.now();
        Instant due = Instant.parse(delivery.headers().get(ScheduleClient.DUE).orElseThrow());
        String schedule = delivery.headers().get(ScheduleClient.SCHEDULE).orElseThrow();
        synchronized (this) {
            arrivals.computeIfAbsent(due.getEpochSecond() / period, unused -> new HashMap<>())
                    .putIfAbsent(schedule, Duration.between(due, now).toNanos() / NANOS_PER_MILLI);
        }
        var unused = delivery.ack();
    }

    /**
     * Puts the schedules, lets a period pass as a warm-up, and prints the lateness of the next.
     *
     * @param seconds the number of seconds of a period among which the schedules are shared out
     */
    void measure(String prefix, int seconds, int rounds, Map<String, ?> more, Lines lines)
            throws InterruptedException {
        lines.progress("putting " + schedules + " schedules, " + prefix);
        IntStream.range(0, schedules).parallel().forEach(i -> put(i, i % seconds));
        long first = Instant.now().getEpochSecond() / period + 2;
        Map<String, Series> series = new TreeMap<>();
        for (long round = first; round < first + rounds; round++) {
            List<Double> sorted = await(round);
            QUANTILES.forEach(
                    (name, share) ->
                            series.computeIfAbsent(name, unused -> new Series())
                                    .add(sorted.get((int) Math.ceil(share * schedules) - 1)));
        }
        Map<String, Object> settings = new TreeMap<>(more);
        settings.putAll(
                Map.of(
                        "schedules", schedules,
                        "period", period,
                        "dueAtOnce", (schedules + seconds - 1) / seconds,
                        "target", TARGET_MS));
        series.forEach(
                (name, one) -> lines.result(prefix + "_lateness_" + name + "_ms", one, settings));
    }

    private void put(int number, int second) {
        String seconds =
                IntStream.iterate(second, one -> one < MINUTE, one -> one + period)
                        .mapToObj(Integer::toString)
                        .collect(Collectors.joining(","));
        clients.get(number % clients.size())
                .schedules()
                .put(
                        ScheduleSpec.of("bench." + number)
                                .cron(seconds + " * * * * *")
                                .queue(QUEUE)
                                .missed(MissedPolicy.ALL));
    }

    /** Returns the sorted lateness of a period; throws if a schedule has no message in it. */
    private List<Double> await(long round) throws InterruptedException {
        TimeUnit.SECONDS.sleep(round * period - Instant.now().getEpochSecond());
        Await.until(
                () -> (schedules - arrived(round)) + " messages of schedules",
                () -> arrived(round) == schedules);
        synchronized (this) {
            List<Double> sorted = new ArrayList<>(arrivals.getOrDefault(round, Map.of()).values());
            sorted.sort(null);
            return sorted;
        }
    }

    private synchronized int arrived(long round) {
        return arrivals.getOrDefault(round, Map.of()).size();
    }
}
