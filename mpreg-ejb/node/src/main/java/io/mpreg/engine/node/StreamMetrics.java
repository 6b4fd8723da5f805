package io.mpreg.engine.node;

import io.mpreg.api.stream.StreamInfo;
import io.mpreg.engine.metric.Metric;
import io.mpreg.engine.metric.MetricSink;
import io.mpreg.engine.metric.Metrics;
import io.mpreg.engine.queue.spi.QueueGauges;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The metrics of the streams that a node serves. At most {@link Metrics#MAX_VALUES} groups have
 * series of their own; the further groups of a stream share those of {@link Metrics#OTHER}.
 *
 * <p><b>Threads.</b> Guarded by the lock of {@link Metrics}.
 */
final class StreamMetrics {
    private record GroupKey(String queue, String group) {}

    /** The groups with series of their own. A group keeps its place while it exists. */
    private final Set<GroupKey> admitted = new HashSet<>();

    void report(MetricSink out, Map<String, QueueGauges> queues) {
        Set<GroupKey> present = new HashSet<>();
        queues.forEach(
                (name, gauges) ->
                        gauges.stream().ifPresent(stream -> report(out, name, stream, present)));
        admitted.retainAll(present);
    }

    private void report(
            MetricSink out, String queue, QueueGauges.Stream stream, Set<GroupKey> present) {
        StreamInfo info = stream.info();
        out.value(Metric.STREAM_FIRST_OFFSET, info.firstOffset(), queue);
        out.value(Metric.STREAM_NEXT_OFFSET, info.nextOffset(), queue);
        out.value(Metric.STREAM_BYTES, info.bytes(), queue);
        out.value(Metric.STREAM_DAMAGED_FILES, info.damagedFiles().size(), queue);
        out.value(Metric.STREAM_FULL_WINDOWS, stream.fullWindows(), queue);
        out.value(Metric.STREAM_LEASED, stream.leased(), queue);
        out.value(Metric.STREAM_EXPANDED, stream.expanded(), queue);
        for (StreamInfo.Group group : info.groups()) {
            GroupKey key = new GroupKey(queue, group.group());
            present.add(key);
            if (admitted.size() < Metrics.MAX_VALUES) {
                admitted.add(key);
            }
            String label = admitted.contains(key) ? group.group() : Metrics.OTHER;
            out.value(Metric.STREAM_LAG, group.lag(), queue, label);
            out.value(
                    Metric.STREAM_MISSED,
                    stream.missedHere().getOrDefault(group.group(), 0L),
                    queue,
                    label);
        }
    }
}
