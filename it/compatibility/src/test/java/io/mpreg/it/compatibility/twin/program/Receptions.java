package io.mpreg.it.compatibility.twin.program;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** The record of what the receivers on all nodes got. Thread-safe. */
public final class Receptions {
    private final Map<String, List<Duration>> tries = new TreeMap<>();
    private final Map<String, Integer> returns = new TreeMap<>();
    private final Map<String, List<Job>> orders = new TreeMap<>();
    private final Map<String, List<String>> notes = new TreeMap<>();
    private final Setup setup;

    Receptions(Setup setup) {
        this.setup = setup;
    }

    /** Notes a try, and returns its number. */
    synchronized int begin(String work, Duration at) {
        List<Duration> times = tries.computeIfAbsent(work, _ -> new ArrayList<>());
        times.add(at);
        return times.size();
    }

    synchronized void end(String work, String receiver, Job job) {
        returns.merge(work, 1, Integer::sum);
        orders.computeIfAbsent(receiver, _ -> new ArrayList<>()).add(job);
    }

    synchronized void note(String subject, String value) {
        notes.computeIfAbsent(subject, _ -> new ArrayList<>()).add(value);
    }

    /** Returns some jobs in the order in which a receiver has first finished them. */
    public synchronized List<String> order(String receiver, Collection<Job> jobs) {
        return orders.getOrDefault(receiver, List.of()).stream()
                .filter(jobs::contains)
                .map(Job::id)
                .distinct()
                .toList();
    }

    /** Reports each fact by itself, so that an allowed difference hides no other. */
    synchronized void report(BiConsumer<String, Object> observer) {
        tries.forEach(
                (work, times) -> {
                    observer.accept(work + ": returns", returns.getOrDefault(work, 0));
                    observer.accept(work + ": first try", coarse(times.getFirst()));
                    if (!setup.isCalm()) {
                        return;
                    }
                    // The jitter of the pauses decides how far long retries have come.
                    if (times.size() > 5) {
                        observer.accept(work + ": tries", "more than 5");
                        return;
                    }
                    Duration span = times.getLast().minus(times.getFirst());
                    observer.accept(work + ": tries", times.size());
                    observer.accept(
                            work + ": last try after", Trace.time(span, 1 + span.toSeconds() / 4));
                });
        notes.forEach(
                (subject, values) -> observer.accept(subject, values.stream().sorted().toList()));
    }

    /**
     * Writes a time with room for jitter, elections and rounds of upkeep, which nothing promises.
     */
    String coarse(Duration time) {
        if (setup.faults().stream().anyMatch(fault -> fault.kind() == Fault.Kind.DATABASE_AWAY)) {
            return "some time";
        }
        return Trace.time(time, setup.isCalm() ? 6 : 20);
    }
}
