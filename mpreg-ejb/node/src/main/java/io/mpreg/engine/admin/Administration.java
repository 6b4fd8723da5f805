package io.mpreg.engine.admin;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.Payload;
import io.mpreg.engine.admin.backup.BackupResource;
import io.mpreg.engine.admin.inquiry.AuditLog;
import io.mpreg.engine.admin.inquiry.EntityTag;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.MetricHistory;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.admin.resource.Routes;
import io.mpreg.engine.admin.spi.EffectiveSetting;
import io.mpreg.engine.admin.spi.RestRequest;
import io.mpreg.engine.admin.spi.RestResponse;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.metric.PrometheusText;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.system.NodeSettings;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.Scheduler;
import io.mpreg.engine.time.SerialLoop;
import io.mpreg.engine.traffic.TrafficMeter;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/**
 * The REST API and the Prometheus scrape of a node. Any node answers for its whole cluster; a
 * scrape covers one node.
 *
 * <p><b>Threads.</b> Thread-safe. A request blocks its thread, unless its response is {@linkplain
 * RestResponse#pending pending}.
 *
 * <p><b>Failure.</b> Every error becomes a problem response.
 */
public final class Administration implements AutoCloseable {
    private static final Logger LOG = System.getLogger(Administration.class.getName());

    /**
     * The limit of requests in progress, which bounds their memory and the server's threads that
     * they hold.
     */
    static final int MAX_REQUESTS = 128;

    private static final long RETRY_AFTER_MS = 1_000;

    private final LocalNode node;
    private final boolean secured;
    private final OpenApi api = new OpenApi();
    private final RequestReader reader;
    private final Routes routes;
    private final MetricHistory history;
    private final SerialLoop sampling;
    private final Semaphore slots = new Semaphore(MAX_REQUESTS);
    private final LongAdder refused = new LongAdder();
    private volatile Runnable onSample = () -> {};
    private volatile boolean closed;

    /** Starts to keep the node's history, and to answer other members. */
    public Administration(
            LocalNode node,
            NodeSettings settings,
            Platform platform,
            List<EffectiveSetting> configuration) {
        this.node = node;
        secured = settings.gate().access().secured();
        reader = new RequestReader(api, settings.session().maxFrame());
        history = new MetricHistory(node.metrics(), platform.clock());
        BackupResource backups = new BackupResource(node, settings, platform, refused::increment);
        Scheduler workers = new Scheduler(platform.workers(), platform, () -> closed);
        routes =
                new Routes(
                        node,
                        history,
                        platform,
                        workers,
                        settings.data(),
                        configuration,
                        Row.of(api.document().fields()),
                        Row.of(MessagingDocument.of(api)),
                        backups,
                        refused::increment);

        node.monitor().gauge("rest.refused", refused::sum);
        sampling = workers.loop();
        sampling.every(MetricHistory.STEP, this::sample);
        sampling.every(MetricHistory.STEP, backups::tidy);
    }

    /** Sets an action that runs on a worker after each periodic reading of the metrics. */
    public void onSample(Runnable action) {
        onSample = action;
    }

    private void sample() {
        history.sample();
        onSample.run();
    }

    /** Answers a request below {@code /api/v1}. */
    public RestResponse answer(Caller caller, RestRequest request) {
        TrafficMeter traffic = node.traffic().shared(caller.source());
        RestResponse response = respond(caller, request);
        if (response.pending().isEmpty()) {
            traffic.answered(1, response.status() >= 400);
            traffic.delivered(1, response.body().weight());
        }
        return response;
    }

    private RestResponse respond(Caller caller, RestRequest request) {
        return guarded(
                () -> {
                    checkLogin(caller);
                    OpenApi.Match match = api.match(request.method(), request.path());
                    Inquiry in = new Inquiry(node, caller, reader.read(match, request));
                    if (match.operation().flag("x-counted", true)) {
                        in.permissions().admitRequest();
                    } else {
                        in.permissions().admit();
                    }
                    return response(
                            request,
                            match.operation().flag("x-audited", !request.method().equals("GET"))
                                    ? audited(match, in)
                                    : routes.answer(match.route(), in));
                });
    }

    /* The gate gives a caller without a name every right, so this must not depend on the web's filters alone. */
    private void checkLogin(Caller caller) {
        if (secured && caller.isAnonymous()) {
            throw MpregException.of(ErrorCode.NOT_AUTHENTICATED, "the node is secured; log in");
        }
    }

    private Row audited(OpenApi.Match match, Inquiry in) {
        String outcome = "failed";
        try {
            Row result = routes.answer(match.route(), in);
            Row effect =
                    new Row()
                            .withFrom(
                                    result,
                                    "purged",
                                    "invalidated",
                                    "ended",
                                    "recovered",
                                    "replaced",
                                    "messageId",
                                    "requestId",
                                    "offset",
                                    "fence",
                                    "value",
                                    "released",
                                    "rejected",
                                    "due",
                                    "task",
                                    "restore",
                                    "state",
                                    "total");
            outcome = effect.isEmpty() ? "ok" : "ok " + effect;
            return result;
        } catch (MpregException e) {
            outcome = e.code().id() + " " + e.getMessage();
            throw e;
        } finally {
            AuditLog.write(in.caller(), match.id(), in.given().fields(), outcome);
        }
    }

    private static RestResponse response(RestRequest request, Row row) {
        if (row.get("response") instanceof RestResponse own) {
            return own;
        }
        Payload body = Payload.json(Json.write(row));
        Fields result = Fields.of(row);
        if (request.method().equals("POST") && result.text("state", "").equals("RUNNING")) {
            return new RestResponse(202, Map.of("Location", "/tasks/" + result.text("task")), body);
        }
        int status = result.flag("created") ? 201 : 200;
        if (!result.has("etag")) {
            return new RestResponse(status, Map.of(), body);
        }
        String tag = EntityTag.of(result.text("etag"), body.bytes());
        return request.method().equals("GET")
                        && EntityTag.isListed(
                                tag, request.headers().getOrDefault("If-None-Match", ""))
                ? new RestResponse(304, Map.of("ETag", tag), Payload.json(new byte[0]))
                : new RestResponse(status, Map.of("ETag", tag), body);
    }

    /** Returns the metrics as Prometheus text, without the names that the caller may not see. */
    public RestResponse scrape(Caller caller) {
        return guarded(
                () -> {
                    checkLogin(caller);
                    Permissions reading = node.gate().permissions(caller);
                    reading.authorize(Action.MONITOR, "monitor.metrics");
                    String text =
                            PrometheusText.of(
                                    node.metrics()
                                            .read((label, value) -> sees(reading, label, value)));
                    return new RestResponse(
                            200,
                            Map.of(),
                            new Payload(
                                    PrometheusText.CONTENT_TYPE,
                                    text.getBytes(StandardCharsets.UTF_8)));
                });
    }

    private static boolean sees(Permissions reader, String label, String value) {
        return switch (label) {
            case "queue" -> reader.seesQueue(value);
            case "region" -> reader.seesRegion(value);
            case "function" -> reader.seesFunction(value);
            case "pattern" -> value.isEmpty() || reader.allows(Action.SUBSCRIBE, value);
            default -> true;
        };
    }

    private RestResponse guarded(Supplier<RestResponse> request) {
        if (!slots.tryAcquire()) {
            refused.increment();
            return RestResponse.problem(
                    MpregLimitException.refusal(
                            MAX_REQUESTS + " REST requests are in progress; try again",
                            MAX_REQUESTS,
                            RETRY_AFTER_MS));
        }
        try {
            return request.get();
        } catch (MpregException e) {
            return RestResponse.problem(e);
        } catch (RuntimeException e) {
            String incident = node.monitor().trackingId(MpregSystem.TRANSPORT);
            LOG.log(
                    Level.ERROR,
                    "MPREG-1500: incident " + incident + ": a REST request failed",
                    LogText.of(e));
            return RestResponse.problem(
                    MpregException.of(
                            ErrorCode.INTERNAL,
                            "the node failed; its log has incident " + incident,
                            Map.of("incident", incident)));
        } finally {
            slots.release();
        }
    }

    @Override
    public void close() {
        closed = true;
        sampling.close();
    }
}
