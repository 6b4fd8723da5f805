package io.mpreg.engine.alert;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The growth of named counters in the last five minutes. A counter starts at zero.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
public final class CounterGrowth {

    private static final long WINDOW = Duration.ofMinutes(5).toNanos();

    private record Rise(long nanos, String name, long amount) {}

    private final ArrayDeque<Rise> rises = new ArrayDeque<>();
    private Map<String, Long> last = Map.of();

    /** Takes the current totals, and returns the growth of the counters that have grown. */
    public Map<String, Long> update(Map<String, Long> totals, long nanos) {
        totals.forEach(
                (name, total) -> {
                    long before = last.getOrDefault(name, 0L);
                    if (total != before) {
                        // A smaller total belongs to a new counter of the same name.
                        rises.add(new Rise(nanos, name, total > before ? total - before : total));
                    }
                });
        last = Map.copyOf(totals);
        rises.removeIf(rise -> nanos - rise.nanos() > WINDOW || !totals.containsKey(rise.name()));
        return rises.stream().collect(Collectors.toMap(Rise::name, Rise::amount, Long::sum));
    }
}
