package io.mpreg.ejb.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.engine.node.SimulatedNodes;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.context.Scope;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.metrics.SdkMeterProvider;
import io.opentelemetry.sdk.testing.exporter.InMemoryMetricReader;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two nodes with OpenTelemetry's own SDK. */
class TelemetryExportTest {

    private final InMemorySpanExporter spans = InMemorySpanExporter.create();
    private final InMemoryMetricReader metrics = InMemoryMetricReader.create();
    private final OpenTelemetrySdk sdk =
            OpenTelemetrySdk.builder()
                    .setTracerProvider(
                            SdkTracerProvider.builder()
                                    .addSpanProcessor(SimpleSpanProcessor.create(spans))
                                    .build())
                    .setMeterProvider(
                            SdkMeterProvider.builder().registerMetricReader(metrics).build())
                    .build();
    private SimulatedNodes nodes;
    private List<Runnable> exports;

    @BeforeEach
    void start(@TempDir Path data) {
        nodes = new SimulatedNodes(1, data).inMemory().start("a", "b");
        exports =
                List.of(
                        TelemetryExport.to(sdk, nodes.node("a")),
                        TelemetryExport.to(sdk, nodes.node("b")));
        MpregClient a = nodes.client("a");
        MpregClient b = nodes.client("b");
        nodes.blocking(() -> a.queues().create(QueueSpec.named("jobs")));
        a.rpc()
                .register(
                        FunctionSpec.named("tax"),
                        call -> {
                            a.cache("prices").put("k", 1);
                            throw MpregRequestException.field("k", "unknown");
                        });
        b.queues()
                .consume(
                        ConsumerSpec.of("jobs"),
                        Integer.class,
                        delivery -> {
                            b.rpc().callAsync("tax");
                            delivery.ack();
                        });
        b.topics()
                .subscribe(
                        "orders",
                        Integer.class,
                        message ->
                                inSpan(
                                        "listener",
                                        () -> b.queues().sendAsync("jobs", QueueMessage.of(1))));
        nodes.advance(Duration.ofSeconds(1));
    }

    @AfterEach
    void stop() {
        nodes.close();
        sdk.close();
    }

    @SuppressWarnings("try") // the scope only needs closing
    private void inSpan(String name, Runnable action) {
        Span span = sdk.getTracer("application").spanBuilder(name).startSpan();
        try (Scope unused = span.makeCurrent()) {
            action.run();
        } finally {
            span.end();
        }
    }

    @Test
    void anApplicationsTraceContinuesThroughAllSystemsAndNodes() {
        inSpan("request", () -> nodes.client("a").topics().publish("orders", 1));
        nodes.client("a").topics().publish("untraced", 1);
        nodes.advance(Duration.ofSeconds(1));

        List<SpanData> all = spans.getFinishedSpanItems();
        Map<String, String> names =
                all.stream().collect(Collectors.toMap(SpanData::getSpanId, SpanData::getName));
        assertThat(all)
                .extracting(
                        span ->
                                names.getOrDefault(span.getParentSpanId(), "")
                                        + " > "
                                        + span.getName())
                .containsExactlyInAnyOrder(
                        " > request",
                        "request > publish",
                        "publish > deliver",
                        "deliver > listener",
                        "listener > send jobs",
                        "listener > process jobs",
                        "listener > tax",
                        "tax > tax",
                        "tax > cache.put");
        assertThat(all)
                .filteredOn(span -> span.getStatus().getStatusCode() == StatusCode.ERROR)
                .map(
                        span ->
                                span.getKind()
                                        + " "
                                        + attribute(span, "rpc.system.name")
                                        + " "
                                        + attribute(span, "error.type"))
                .containsExactly("SERVER mpreg MPREG-1003", "CLIENT mpreg MPREG-1003");
        assertThat(all)
                .map(span -> span.getName() + ": " + attribute(span, "messaging.operation.type"))
                .contains(
                        "publish: send",
                        "deliver: process",
                        "send jobs: send",
                        "process jobs: process");
        assertThat(Span.current().getSpanContext().isValid()).isFalse();
    }

    @Test
    void metricsAreObservedUntilTheExportEnds() {
        nodes.client("a").topics().publish("orders", 1);
        nodes.advance(Duration.ofSeconds(1));

        assertThat(
                        metrics.collectAllMetrics().stream()
                                .flatMap(
                                        metric ->
                                                metric.getDoubleSumData().getPoints().stream()
                                                        .map(
                                                                point ->
                                                                        metric.getName()
                                                                                + point
                                                                                        .getAttributes()
                                                                                + point
                                                                                        .getValue())))
                .contains(
                        "mpreg.queue.sent.total{node=\"a\", queue=\"jobs\"}1.0",
                        "mpreg.queue.work.seconds.bucket{le=\"+Inf\", node=\"a\", queue=\"jobs\"}1.0");
        exports.forEach(Runnable::run);
        assertThat(metrics.collectAllMetrics()).isEmpty();
    }

    private static String attribute(SpanData span, String name) {
        return span.getAttributes().get(AttributeKey.stringKey(name));
    }
}
