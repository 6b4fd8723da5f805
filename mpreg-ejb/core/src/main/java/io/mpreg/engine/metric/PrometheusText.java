package io.mpreg.engine.metric;

import io.mpreg.engine.time.DurationHistogram;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** The text format 0.0.4 of Prometheus. */
public final class PrometheusText {
    public static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

    /** The values of the label {@code le}, by bucket. */
    public static final List<String> BOUNDS =
            IntStream.range(0, DurationHistogram.BUCKETS)
                    .mapToDouble(DurationHistogram::bound)
                    .mapToObj(
                            bound ->
                                    Double.isInfinite(bound)
                                            ? "+Inf"
                                            : BigDecimal.valueOf(bound)
                                                    .stripTrailingZeros()
                                                    .toPlainString())
                    .toList();

    private PrometheusText() {}

    public static String of(MetricSnapshot snapshot) {
        StringBuilder out = new StringBuilder(1 << 14);
        for (Metric metric : Metric.values()) {
            String name = metric.prometheusName();
            out.append("# HELP ").append(name).append(' ').append(metric.help()).append(".\n");
            out.append("# TYPE ")
                    .append(name)
                    .append(' ')
                    .append(metric.type().name().toLowerCase(Locale.ROOT))
                    .append('\n');
            for (Series series : snapshot.series(metric)) {
                String labels = labels(metric, series);
                if (series.durations().isPresent()) {
                    histogram(out, name, labels, series.durations().get());
                } else {
                    line(out, name, labels, series.value());
                }
            }
        }
        return out.toString();
    }

    private static void histogram(
            StringBuilder out, String name, String labels, DurationHistogram durations) {
        String start = name + "_bucket{" + labels + (labels.isEmpty() ? "le=\"" : ",le=\"");
        for (int i = 0; i < DurationHistogram.BUCKETS; i++) {
            out.append(start)
                    .append(BOUNDS.get(i))
                    .append("\"} ")
                    .append(durations.countUpTo(i))
                    .append('\n');
        }
        line(out, name + "_sum", labels, durations.sumSeconds());
        line(out, name + "_count", labels, (double) durations.count());
    }

    private static void line(StringBuilder out, String name, String labels, double value) {
        out.append(name);
        if (!labels.isEmpty()) {
            out.append('{').append(labels).append('}');
        }
        out.append(' ');
        if (value == Math.rint(value) && Math.abs(value) < Long.MAX_VALUE) {
            out.append((long) value);
        } else {
            out.append(value);
        }
        out.append('\n');
    }

    /** Returns the labels of a series, such as {@code queue="mail",state="ready"}. */
    public static String labels(Metric metric, Series series) {
        StringBuilder out = new StringBuilder(64);
        for (int i = 0; i < series.labels().size(); i++) {
            String value = series.labels().get(i);
            if (!value.isEmpty()) {
                out.append(out.isEmpty() ? "" : ",")
                        .append(metric.labels().get(i))
                        .append("=\"")
                        .append(
                                value.replace("\\", "\\\\")
                                        .replace("\"", "\\\"")
                                        .replace("\n", "\\n"))
                        .append('"');
            }
        }
        return out.toString();
    }
}
