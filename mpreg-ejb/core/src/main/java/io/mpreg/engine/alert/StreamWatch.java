package io.mpreg.engine.alert;

import io.mpreg.api.stream.StreamInfo;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The values of one stream's alerts: its damaged files, the messages that its groups have missed,
 * and the time for which a group has stood still.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
public final class StreamWatch {
    private static final int MAX_NAMED = 5;

    /** The number of offsets that a group has left behind, and the time since which it has. */
    private record Progress(long done, long sinceNanos) {}

    private final String queue;
    private final CounterGrowth missed = new CounterGrowth();
    private Map<String, Progress> lagging = Map.of();

    public StreamWatch(String queue) {
        this.queue = queue;
    }

    /**
     * Reports the current values.
     *
     * @param missedHere by group, the messages missed since this node serves the stream
     */
    public void measure(
            StreamInfo stream, Map<String, Long> missedHere, long nanos, Alerts.Readings readings) {
        damaged(queue, stream.damagedFiles(), readings);
        Map<String, Long> growth = missed.update(missedHere, nanos);
        readings.add(
                AlertType.MISSED_MESSAGES,
                queue,
                (double) growth.values().stream().mapToLong(Long::longValue).sum(),
                named(growth.keySet()));
    }

    /** Reports the damaged files of a stream. */
    public static void damaged(String queue, List<String> files, Alerts.Readings readings) {
        readings.add(AlertType.DAMAGED_FILES, queue, files.size(), named(files));
    }

    /** Returns the longest time for which a group with a lag has made no progress, in seconds. */
    public double standstill(StreamInfo stream, long nanos) {
        Map<String, Progress> now = new HashMap<>();
        for (StreamInfo.Group group : stream.groups()) {
            long done = stream.nextOffset() - group.lag();
            Progress before = lagging.get(group.group());
            if (group.lag() > 0) {
                now.put(
                        group.group(),
                        before != null && before.done == done ? before : new Progress(done, nanos));
            }
        }
        lagging = now;
        return now.values().stream().mapToLong(one -> nanos - one.sinceNanos).max().orElse(0) / 1e9;
    }

    private static String named(Collection<String> names) {
        String first =
                names.stream()
                        .sorted()
                        .limit(MAX_NAMED)
                        .map(name -> name.isEmpty() ? "the default group" : "'" + name + "'")
                        .collect(Collectors.joining(", "));
        return names.size() > MAX_NAMED
                ? first + " and " + (names.size() - MAX_NAMED) + " more"
                : first;
    }
}
