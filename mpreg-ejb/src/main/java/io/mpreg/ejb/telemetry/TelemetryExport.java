package io.mpreg.ejb.telemetry;

import io.mpreg.engine.metric.Metric;
import io.mpreg.engine.metric.Series;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.time.DurationHistogram;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.metrics.ObservableDoubleMeasurement;
import jakarta.enterprise.inject.spi.CDI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Registers the node's tracer and its metrics. OpenTelemetry cannot observe a histogram, so one
 * becomes the counters {@code .bucket}, {@code .sum} and {@code .count}, as in Prometheus.
 */
final class TelemetryExport {

    private static final String SCOPE = "io.mpreg";

    private final LocalNode node;
    private final Meter meter;
    private final List<Runnable> closers = new ArrayList<>();

    private TelemetryExport(LocalNode node, Meter meter) {
        this.node = node;
        this.meter = meter;
    }

    static Runnable toServer(LocalNode node) {
        return to(CDI.current().select(OpenTelemetry.class).get(), node);
    }

    /** Starts the export, and returns the action that unregisters the metrics. */
    static Runnable to(OpenTelemetry telemetry, LocalNode node) {
        TelemetryExport export = new TelemetryExport(node, telemetry.getMeter(SCOPE));
        for (Metric metric : Metric.values()) {
            export.register(metric);
        }
        node.monitor()
                .traceWith(
                        new TracerSpans(
                                telemetry.getTracer(SCOPE, node.info().version()),
                                node.info().node()));
        return () -> export.closers.forEach(Runnable::run);
    }

    private void register(Metric metric) {
        String unit = Map.of("seconds", "s", "bytes", "By").getOrDefault(metric.unit(), "");
        BiConsumer<ObservableDoubleMeasurement, Series> value =
                (out, series) -> out.record(series.value(), labels(metric, series).build());
        switch (metric.type()) {
            case GAUGE ->
                    closers.add(
                            meter.gaugeBuilder(metric.dottedName())
                                            .setDescription(metric.help())
                                            .setUnit(unit)
                                            .buildWithCallback(each(metric, value))
                                    ::close);
            case COUNTER -> counter(metric, "", unit, value);
            case HISTOGRAM -> {
                counter(metric, ".count", "", value);
                counter(
                        metric,
                        ".sum",
                        unit,
                        (out, series) ->
                                out.record(
                                        series.durations().orElseThrow().sumSeconds(),
                                        labels(metric, series).build()));
                counter(metric, ".bucket", "", (out, series) -> buckets(out, metric, series));
            }
        }
    }

    private void counter(
            Metric metric,
            String suffix,
            String unit,
            BiConsumer<ObservableDoubleMeasurement, Series> report) {
        closers.add(
                meter.counterBuilder(metric.dottedName() + suffix)
                                .setDescription(metric.help())
                                .setUnit(unit)
                                .ofDoubles()
                                .buildWithCallback(each(metric, report))
                        ::close);
    }

    private Consumer<ObservableDoubleMeasurement> each(
            Metric metric, BiConsumer<ObservableDoubleMeasurement, Series> report) {
        return out ->
                node.metrics()
                        .recent()
                        .series(metric)
                        .forEach(series -> report.accept(out, series));
    }

    private void buckets(ObservableDoubleMeasurement out, Metric metric, Series series) {
        for (int i = 0; i < DurationHistogram.BUCKETS; i++) {
            double bound = DurationHistogram.bound(i);
            out.record(
                    (double) series.durations().orElseThrow().countUpTo(i),
                    labels(metric, series)
                            .put("le", Double.isInfinite(bound) ? "+Inf" : Double.toString(bound))
                            .build());
        }
    }

    /* Nodes share a service name, so only this label keeps their series apart. */
    private AttributesBuilder labels(Metric metric, Series series) {
        AttributesBuilder labels = Attributes.builder().put("node", node.info().node());
        for (int i = 0; i < series.labels().size(); i++) {
            if (!series.labels().get(i).isEmpty()) {
                labels.put(metric.labels().get(i), series.labels().get(i));
            }
        }
        return labels;
    }
}
