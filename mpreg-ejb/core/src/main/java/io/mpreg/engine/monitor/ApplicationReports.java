package io.mpreg.engine.monitor;

import io.mpreg.api.MpregLimitException;
import io.mpreg.api.monitor.MonitorReading;
import io.mpreg.engine.alert.AlertType;
import io.mpreg.engine.alert.Alerts;
import io.mpreg.engine.metric.Metric;
import io.mpreg.engine.metric.MetricSink;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.wire.monitor.ApplicationSetup;
import io.mpreg.wire.monitor.DatabaseReport;
import io.mpreg.wire.monitor.MonitorReport;
import io.mpreg.wire.monitor.MonitorReport.Retry;
import io.mpreg.wire.monitor.OutboxState;
import io.mpreg.wire.monitor.ReceiverReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * The latest reports of the monitors of this node's applications, as a source of metrics and
 * alerts. The node never calls an application for them, so a monitor cannot hold it up.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class ApplicationReports {

    /** The most monitors of a node. */
    public static final int MAX_MONITORS = 200;

    /** The most receivers that a node lists. */
    public static final int MAX_RECEIVERS = 5000;

    /** The most rows that a retry names. */
    public static final int MAX_RETRIED_ROWS = 1000;

    /** The time after which the report of an application that has fallen silent is dropped. */
    static final Duration LIFETIME = Duration.ofSeconds(30);

    /**
     * A report that is in force.
     *
     * @param ageMs the time since it arrived
     * @param retrying whether its outbox has yet to carry out a retry
     */
    public record Current(MonitorReport report, long ageMs, boolean retrying) {
        public MonitorReading reading() {
            return report.reading().orElseThrow();
        }
    }

    private record Key(String owner, String application, String instance, String monitor) {}

    private record Kept(MonitorReport report, long nanos) {}

    private final Clock clock;
    private final UlidSource ulids;
    private final Map<Key, Kept> reports = new LinkedHashMap<>();
    private final Map<Key, Kept> receivers = new LinkedHashMap<>();
    private final Map<Key, Retry> retries = new HashMap<>();
    private long refused;

    ApplicationReports(Clock clock, UlidSource ulids) {
        this.clock = clock;
        this.ulids = ulids;
    }

    /**
     * Takes a report, and returns the retry that its outbox has yet to carry out.
     *
     * @param owner the sender, who replaces only its own reports
     */
    public synchronized Optional<Retry> take(String owner, MonitorReport report) {
        Key key = new Key(owner, report.application(), report.instance(), report.monitor());
        if (report.reading().isEmpty()) {
            reports.remove(key);
            receivers.remove(key);
        }
        expire();
        if (report.reading().isEmpty()) {
            return Optional.empty();
        }
        if (report.receivers().isPresent()) {
            takeReceivers(key, report);
            return Optional.empty();
        }
        if (reports.size() >= MAX_MONITORS && !reports.containsKey(key)) {
            refused++;
            throw MpregLimitException.of(
                    "the node has " + MAX_MONITORS + " monitors of applications already",
                    MAX_MONITORS);
        }
        reports.put(key, new Kept(report, clock.nanos()));
        String done = report.outbox().map(OutboxState::retried).orElse("");
        return Optional.ofNullable(
                retries.computeIfPresent(
                        key, (same, retry) -> retry.id().equals(done) ? null : retry));
    }

    private void takeReceivers(Key key, MonitorReport report) {
        int others =
                receivers.entrySet().stream()
                        .filter(kept -> !kept.getKey().equals(key))
                        .mapToInt(kept -> weight(kept.getValue().report))
                        .sum();
        if (others + weight(report) > MAX_RECEIVERS) {
            refused++;
            throw MpregLimitException.of(
                    "the node lists " + others + " receivers of applications already",
                    MAX_RECEIVERS);
        }
        receivers.put(key, new Kept(report, clock.nanos()));
    }

    private static int weight(MonitorReport report) {
        return Math.max(1, report.receivers().orElseThrow().size());
    }

    /** A method, channel or bean of a running application. */
    public record Listed(String application, String instance, ReceiverReport receiver) {}

    /** Returns the receivers of the applications that report to this node. */
    public synchronized List<Listed> receivers() {
        expire();
        List<Listed> all = new ArrayList<>();
        for (Kept kept : receivers.values()) {
            for (ReceiverReport one : kept.report.receivers().orElseThrow()) {
                all.add(new Listed(kept.report.application(), kept.report.instance(), one));
            }
        }
        return all;
    }

    /** Returns the latest report of each running application that has told its settings. */
    public synchronized List<MonitorReport> setups() {
        expire();
        return receivers.values().stream()
                .map(Kept::report)
                .filter(report -> report.setup().isPresent())
                .toList();
    }

    /**
     * Returns one entry for each receiver: of several instances the one that is longest in trouble.
     */
    private Collection<Listed> worstReceivers() {
        Map<List<String>, Listed> worst = new LinkedHashMap<>();
        Comparator<Listed> byTrouble =
                Comparator.comparing(
                                (Listed one) ->
                                        one.receiver.state() != ReceiverReport.State.RUNNING)
                        .thenComparingLong(one -> one.receiver.troubleMs())
                        .thenComparing(one -> !one.receiver.reason().isEmpty());
        for (Listed one : receivers()) {
            worst.merge(
                    List.of(one.application, one.receiver.name()),
                    one,
                    BinaryOperator.maxBy(byTrouble));
        }
        return worst.values();
    }

    /**
     * Asks the outboxes of an application to send refused rows again, and returns their number.
     *
     * @param rows the ids of the rows; empty for all
     */
    public synchronized int retry(String application, List<String> rows) {
        expire();
        List<Key> outboxes =
                reports.entrySet().stream()
                        .filter(kept -> kept.getValue().report.outbox().isPresent())
                        .map(Map.Entry::getKey)
                        .filter(key -> key.application.equals(application))
                        .toList();
        Retry asked = new Retry(ulids.next().toString(), rows);
        outboxes.forEach(key -> retries.merge(key, asked, ApplicationReports::both));
        return outboxes.size();
    }

    private static Retry both(Retry earlier, Retry later) {
        if (earlier.rows().isEmpty() || later.rows().isEmpty()) {
            return new Retry(later.id(), List.of());
        }
        List<String> rows =
                Stream.concat(earlier.rows().stream(), later.rows().stream()).distinct().toList();
        if (rows.size() > MAX_RETRIED_ROWS) {
            throw MpregLimitException.of(
                    "the outbox has yet to retry the rows of earlier requests", MAX_RETRIED_ROWS);
        }
        return new Retry(later.id(), rows);
    }

    /** Returns the reports that are in force. */
    public synchronized List<Current> current() {
        expire();
        long now = clock.nanos();
        List<Current> all = new ArrayList<>();
        reports.forEach(
                (key, kept) ->
                        all.add(
                                new Current(
                                        kept.report,
                                        (now - kept.nanos) / 1_000_000,
                                        retries.containsKey(key))));
        return all;
    }

    private void expire() {
        long now = clock.nanos();
        reports.values().removeIf(kept -> now - kept.nanos > LIFETIME.toNanos());
        receivers.values().removeIf(kept -> now - kept.nanos > LIFETIME.toNanos());
        retries.keySet().retainAll(reports.keySet());
    }

    private synchronized long refused() {
        return refused;
    }

    /**
     * Joins reports into one outbox for each application. The newest report of an origin or of a
     * refused row counts, so a table that several servers share is counted once.
     */
    public static Map<String, OutboxState> outboxes(List<Current> reports) {
        Map<String, OutboxState> joined = new TreeMap<>();
        for (Current one : newestFirst(reports)) {
            String application = one.report.application();
            one.report
                    .outbox()
                    .ifPresent(state -> joined.merge(application, state, OutboxState::before));
        }
        return joined;
    }

    private static List<Current> newestFirst(List<Current> reports) {
        return reports.stream().sorted(Comparator.comparingLong(Current::ageMs)).toList();
    }

    /** Returns one report for each monitor: of several instances the worst, then the newest. */
    private List<Current> worst() {
        Map<List<String>, Current> worst = new LinkedHashMap<>();
        for (Current one : newestFirst(current())) {
            worst.merge(
                    List.of(one.report.application(), one.report.monitor()),
                    one,
                    (newer, older) -> level(older) > level(newer) ? older : newer);
        }
        return List.copyOf(worst.values());
    }

    private static int level(Current one) {
        return switch (one.reading().status()) {
            case HEALTHY -> 0;
            case DEGRADED, UNAVAILABLE -> 1;
            case CRITICAL -> 2;
        };
    }

    /** Reports the metrics. */
    public void report(MetricSink out) {
        out.value(Metric.MONITOR_REFUSED, refused());
        for (Current one : worst()) {
            String application = one.report.application();
            String monitor = one.report.monitor();
            out.value(Metric.MONITOR_STATUS, level(one), application, monitor);
            one.reading()
                    .values()
                    .forEach(
                            (name, value) ->
                                    out.value(
                                            Metric.MONITOR_VALUE,
                                            value,
                                            application,
                                            monitor,
                                            name));
        }
        outboxes(current()).forEach((application, outbox) -> report(out, application, outbox));
        for (Listed one : worstReceivers()) {
            out.value(
                    Metric.RECEIVER_STATE,
                    one.receiver.state().ordinal(),
                    one.application,
                    one.receiver.name());
        }
    }

    private static void report(MetricSink out, String application, OutboxState outbox) {
        for (OutboxState.Origin rows : outbox.origins()) {
            out.value(Metric.OUTBOX_ROWS, rows.waiting(), application, rows.origin(), "waiting");
            out.value(Metric.OUTBOX_ROWS, rows.refused(), application, rows.origin(), "refused");
        }
        out.value(Metric.OUTBOX_OLDEST_SECONDS, outbox.total().oldestMs() / 1e3, application);
    }

    private static void measure(
            Alerts.Readings readings, String node, String application, DatabaseReport database) {
        if (database.awayMs() > 0) {
            readings.add(
                    AlertType.DATABASE_AWAY,
                    node + "/" + application,
                    database.awayMs() / 1e3,
                    (database.address().isEmpty() ? "" : database.address() + ": ")
                            + database.problem());
        }
        Set<String> receivers = new HashSet<>();
        for (DatabaseReport.LockWait wait : database.waits()) {
            if (!receivers.add(wait.receiver())) {
                continue;
            }
            readings.add(
                    AlertType.LOCK_WAIT,
                    application + "/" + wait.receiver(),
                    wait.waitedMs() / 1e3,
                    wait.work()
                            + " needs it; "
                            + (wait.remedy().isEmpty()
                                    ? wait.holder()
                                    : "the holder is "
                                            + wait.holder()
                                            + ". If that server is gone or has restarted, run in the database: "
                                            + wait.remedy()));
        }
    }

    void measure(String node, Alerts.Readings readings) {
        for (MonitorReport one : setups()) {
            one.setup()
                    .flatMap(ApplicationSetup::database)
                    .ifPresent(database -> measure(readings, node, one.application(), database));
        }
        for (Listed one : worstReceivers()) {
            ReceiverReport receiver = one.receiver;
            String subject = one.application + "/" + receiver.name();
            if (receiver.state() != ReceiverReport.State.RUNNING) {
                String state = receiver.state().name().toLowerCase(Locale.ROOT);
                readings.add(
                        AlertType.RECEIVER,
                        subject,
                        receiver.troubleMs() / 1e3,
                        state + ": " + receiver.reason());
            } else if (!receiver.reason().isEmpty()) {
                readings.add(AlertType.NO_TRANSACTION, subject, 1, receiver.reason());
            }
        }
        for (Current one : worst()) {
            String subject = one.report.application() + "/" + one.report.monitor();
            readings.add(AlertType.APPLICATION, subject, level(one), one.reading().message());
        }
        outboxes(current())
                .forEach(
                        (application, outbox) -> {
                            OutboxState.Origin rows = outbox.total();
                            readings.add(AlertType.OUTBOX_AGE, application, rows.oldestMs() / 1e3);
                            readings.add(
                                    AlertType.OUTBOX_REFUSED, application, (double) rows.refused());
                        });
    }
}
