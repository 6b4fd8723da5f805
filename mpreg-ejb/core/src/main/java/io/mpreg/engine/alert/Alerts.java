package io.mpreg.engine.alert;

import io.mpreg.api.monitor.Alert;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.UlidSource;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The alerts of one node: at most one for each type and subject.
 *
 * <pre>
 * the value                                                 the alert
 * reaches a higher threshold                                is raised to it at once
 * is within the hysteresis below its threshold              stays
 * is lower, or no longer reported, for less than clearAfter stays
 * is lower for clearAfter                                   is lowered or resolved
 * </pre>
 *
 * <p><b>Threads.</b> Thread-safe. Sources and the listener run on the evaluating thread.
 */
public final class Alerts {

    /** The receiver of a source's current values. */
    @FunctionalInterface
    public interface Readings {
        /** Adds a value, with the names of the parts at fault for the alert's sentence. */
        void add(AlertType type, String subject, double value, String names);

        default void add(AlertType type, String subject, double value) {
            add(type, subject, value, "");
        }
    }

    /** The receiver of alerts that are raised, change their severity, or are resolved. */
    @FunctionalInterface
    public interface Listener {
        void changed(Alert alert, boolean resolved);
    }

    private record Key(AlertType type, String subject) {}

    private record Reading(double value, String names) {}

    private static final Duration FOREVER = Duration.ofNanos(Long.MAX_VALUE);

    private final AlertSettings settings;
    private final String node;
    private final Clock clock;
    private final UlidSource ulids;
    private final List<Consumer<Readings>> sources = new CopyOnWriteArrayList<>();
    private final Map<Key, Alert> active = new ConcurrentHashMap<>();

    /** The monotonic time since which an active alert's value has been low; guarded by this. */
    private final Map<Key, Long> lowSince = new HashMap<>();

    private volatile Listener listener = (alert, resolved) -> {};

    public Alerts(AlertSettings settings, String node, Clock clock, UlidSource ulids) {
        this.settings = settings;
        this.node = node;
        this.clock = clock;
        this.ulids = ulids;
    }

    /** Adds a source of values. */
    public void watch(Consumer<Readings> source) {
        sources.add(source);
    }

    /** Adds a source that says for each other cluster whether its link is up. */
    public void watchLinks(Supplier<Map<String, Boolean>> links) {
        watchDuration(
                AlertType.LINK_DOWN,
                () ->
                        links.get().entrySet().stream()
                                .filter(link -> !link.getValue())
                                .map(Map.Entry::getKey)
                                .toList());
    }

    /** Adds a source of subjects with a fault. The value is the time since it first named them. */
    public void watchDuration(AlertType type, Supplier<List<String>> faulty) {
        watchDuration(type, faulty, FOREVER);
    }

    /** Adds a source of subjects with a fault, each with the names of the parts at fault. */
    public void watchNamed(AlertType type, Supplier<Map<String, String>> faulty) {
        watchNamed(type, faulty, FOREVER);
    }

    /**
     * Adds a source of subjects with a fault, whose alerts end once the fault has lasted for a
     * limit.
     */
    public void watchDuration(AlertType type, Supplier<List<String>> faulty, Duration limit) {
        watchNamed(
                type,
                () ->
                        faulty.get().stream()
                                .distinct()
                                .collect(Collectors.toMap(subject -> subject, subject -> "")),
                limit);
    }

    /** Adds such a source, whose alerts end once the fault has lasted for a limit. */
    public void watchNamed(AlertType type, Supplier<Map<String, String>> faulty, Duration limit) {
        Map<String, Long> starts = new HashMap<>();
        watch(
                readings -> {
                    long now = clock.nanos();
                    Map<String, String> names = faulty.get();
                    Set<String> subjects = names.keySet();
                    starts.keySet().retainAll(subjects);
                    subjects.forEach(subject -> starts.putIfAbsent(subject, now));
                    starts.forEach(
                            (subject, since) -> {
                                if (now - since < limit.toNanos()) {
                                    readings.add(
                                            type,
                                            subject,
                                            (now - since) / 1e9,
                                            names.getOrDefault(subject, ""));
                                }
                            });
                });
    }

    public void reportTo(Listener changes) {
        listener = changes;
    }

    public List<Alert> active() {
        return List.copyOf(active.values());
    }

    /** Returns the sentences of the alerts that degrade the node's health. */
    public List<String> outages() {
        return active.entrySet().stream()
                .filter(alert -> alert.getKey().type().isOutage(alert.getValue().value()))
                .map(alert -> alert.getValue().message())
                .sorted()
                .toList();
    }

    /** Reads all sources, and reports the changes. */
    public synchronized void evaluate() {
        Map<Key, Reading> values = new LinkedHashMap<>();
        sources.forEach(
                source ->
                        source.accept(
                                (type, subject, value, names) ->
                                        values.put(
                                                new Key(type, subject),
                                                new Reading(value, names))));
        active.keySet().forEach(key -> values.putIfAbsent(key, new Reading(0, "")));
        values.forEach(this::evaluate);
    }

    private void evaluate(Key key, Reading reading) {
        double value = reading.value();
        Alert before = active.get(key);
        Alert.Severity reached = severity(key, value, 1);
        if (before == null) {
            if (reached != null) {
                raise(
                        key,
                        reached,
                        reading,
                        "mon-" + ulids.next(),
                        Instant.ofEpochMilli(clock.millis()));
            }
            return;
        }
        Alert.Severity held = severity(key, value, 1 - settings.hysteresis());
        if (held != null && held.compareTo(before.severity()) >= 0) {
            lowSince.remove(key);
            raise(
                    key,
                    reached == Alert.Severity.CRITICAL ? reached : before.severity(),
                    reading,
                    before.id(),
                    before.since());
            return;
        }
        long now = clock.nanos();
        if (now - lowSince.computeIfAbsent(key, first -> now) >= settings.clearAfter().toNanos()) {
            lowSince.remove(key);
            if (held == null) {
                active.remove(key);
                listener.changed(before, true);
            } else {
                raise(key, held, reading, before.id(), before.since());
            }
        } else if (value == 0 && held == null) {
            // Its remedy no longer applies.
            raise(
                    key,
                    before.severity(),
                    new Reading(before.value(), "this is no longer seen"),
                    before.id(),
                    before.since());
        }
    }

    private Alert.@Nullable Severity severity(Key key, double value, double factor) {
        AlertSettings.Thresholds limits = settings.of(key.type());
        if (value >= limits.critical() * factor) {
            return Alert.Severity.CRITICAL;
        }
        return value >= limits.warning() * factor ? Alert.Severity.WARNING : null;
    }

    private void raise(
            Key key, Alert.Severity severity, Reading reading, String id, Instant since) {
        double value = reading.value();
        AlertType type = key.type();
        AlertSettings.Thresholds limits = settings.of(type);
        Alert alert =
                new Alert(
                        id,
                        type.label(),
                        severity,
                        type.subjectKind,
                        key.subject(),
                        type.sentence(key.subject(), value)
                                + (reading.names().isEmpty() ? "" : ": " + reading.names())
                                + " (since "
                                + since.truncatedTo(ChronoUnit.SECONDS)
                                + ")",
                        value,
                        severity == Alert.Severity.CRITICAL ? limits.critical() : limits.warning(),
                        since,
                        node);
        Alert before = active.put(key, alert);
        if (before == null || before.severity() != severity) {
            listener.changed(alert, false);
        }
    }
}
