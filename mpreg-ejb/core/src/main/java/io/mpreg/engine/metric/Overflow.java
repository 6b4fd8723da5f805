package io.mpreg.engine.metric;

import java.util.HashSet;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * The series that sum the values beyond the limit of their label. A counter keeps the counts of the
 * values that have left it, because a falling counter reads as a reset.
 *
 * <p><b>Threads.</b> Guarded by the lock of {@link Metrics}.
 */
final class Overflow {

    private static final String USUAL_NAME = "other";

    /** The labels for which something has been named {@link #USUAL_NAME}. */
    private final Set<String> taken = new HashSet<>();

    private final MetricSnapshot departed = new MetricSnapshot();
    private MetricSnapshot members = new MetricSnapshot();

    /** Notes a value that has a series of its own. */
    void admitted(String label, String value) {
        if (value.equals(USUAL_NAME)) {
            taken.add(label);
        }
    }

    /**
     * Takes the present series of the values beyond the limit, and adds the sums of the visible
     * ones to a snapshot.
     */
    void sum(MetricSnapshot present, BiPredicate<String, String> visible, MetricSnapshot into) {
        for (Metric metric : Metric.values()) {
            if (metric.type() != Metric.Type.GAUGE) {
                members.series(metric).stream()
                        .filter(
                                last ->
                                        present.find(metric, last.labels())
                                                .filter(now -> now.value() >= last.value())
                                                .isEmpty())
                        .forEach(last -> departed.add(metric, summed(metric, last, USUAL_NAME)));
            }
            Stream.concat(present.series(metric).stream(), departed.series(metric).stream())
                    .filter(
                            series ->
                                    visible.test(
                                            metric.labels().get(0),
                                            series.labels().get(0).equals(Metrics.OTHER)
                                                    ? USUAL_NAME
                                                    : series.labels().get(0)))
                    .forEach(series -> into.add(metric, summed(metric, series, name(metric))));
        }
        members = present;
    }

    /* The groups of streams come and go, so their names would make the sums grow in number. */
    private static Series summed(Metric metric, Series series, String name) {
        int group = metric.labels().indexOf("group");
        return (group < 0 ? series : series.named(group, Metrics.OTHER)).named(0, name);
    }

    private String name(Metric metric) {
        return taken.contains(metric.labels().get(0)) ? Metrics.OTHER : USUAL_NAME;
    }
}
