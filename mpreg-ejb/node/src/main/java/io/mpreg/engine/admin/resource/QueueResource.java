package io.mpreg.engine.admin.resource;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.queue.QueueInfo;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.admin.inquiry.Curves;
import io.mpreg.engine.admin.inquiry.EntityTag;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.MemberSteps;
import io.mpreg.engine.admin.inquiry.MemberSteps.Step;
import io.mpreg.engine.admin.inquiry.MetricHistory;
import io.mpreg.engine.admin.inquiry.Paging;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.admin.spi.RestResponse;
import io.mpreg.engine.definitions.Change;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.queue.QueueAdministration;
import io.mpreg.engine.queue.spi.QueueGauges;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.topic.QueueKind;
import io.mpreg.wire.Fields;
import io.mpreg.wire.name.NameGrammar;
import io.mpreg.wire.queue.QueueForms;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Queues and their settings. A request about one queue runs at its owner or leader. */
final class QueueResource {
    private static final int MAX_APPLICATIONS = 5;

    private final Function<Inquiry, Row> pages;
    private final Step<Row> reading;
    private final Step<Row> configuring;
    private final ConsumerResource consumers;
    private final MetricHistory history;

    /** Makes the comparison of an ETag and the change one step. */
    private final Object changing = new Object();

    QueueResource(MemberSteps steps, MetricHistory history, ConsumerResource consumers) {
        this.pages = Paging.by("queue", "queue", "node").across(steps, "queues", this::own);
        this.reading = steps.add("queue", Row.TYPE, this::detail);
        this.configuring = steps.add("configure queue", Row.TYPE, this::configure);
        this.consumers = consumers;
        this.history = history;
    }

    /** Returns the member that has the inquiry's queue, which the caller must be allowed to see. */
    static String holder(Inquiry in) {
        return info(in).leader().orElse(in.nodeId());
    }

    private static QueueInfo info(Inquiry in) {
        String name = in.text("queue");
        NameGrammar.checkQueue(name);
        return in.client()
                .queues()
                .info(name)
                .orElseThrow(() -> MpregRequestException.notFound("queue", name));
    }

    Row list(Inquiry in) {
        Row page = pages.apply(in);
        nameApplications(in, Fields.of(page).items("items").stream().map(Row::of).toList());
        return page.with(
                "leaderless",
                in.queues().leaderless().stream().filter(in.permissions()::seesQueue).toList());
    }

    private Row named(Inquiry in, Row queue) {
        nameApplications(in, List.of(queue));
        return queue;
    }

    private void nameApplications(Inquiry in, List<Row> queues) {
        Function<Row, Stream<String>> clients =
                row -> Fields.of(row).texts("applications").stream();
        UnaryOperator<String> names = consumers.namesOf(in, queues.stream().flatMap(clients));
        for (Row queue : queues) {
            queue.with(
                    "applications",
                    clients.apply(queue)
                            .map(names)
                            .filter(name -> !name.isEmpty())
                            .distinct()
                            .toList());
        }
    }

    private Stream<Row> own(Inquiry in) {
        in.authorize(QueueForms.LIST);
        QueueAdministration queues = in.queues();
        return in.node().queues().gauges().entrySet().stream()
                .filter(queue -> in.permissions().seesQueue(queue.getKey()))
                .filter(
                        queue ->
                                !in.given().flag("hideOwn")
                                        || !QueueKind.of(queue.getKey()).isReserved()
                                        || queue.getValue().dead() > 0)
                .filter(queue -> !in.given().flag("dead") || queue.getValue().dead() > 0)
                .map(queue -> row(in, queues, queue.getKey(), queue.getValue()));
    }

    private Row row(Inquiry in, QueueAdministration queues, String name, QueueGauges gauges) {
        Row row =
                new Row()
                        .with("queue", name)
                        .with("node", in.nodeId())
                        .with("paused", gauges.paused())
                        .with("ready", gauges.ready())
                        .with("unacknowledged", gauges.unacknowledged())
                        .with("delayed", gauges.delayed())
                        .with("dead", gauges.dead())
                        .with("oldestMs", gauges.oldestMs())
                        .with("consumers", gauges.consumers())
                        .with(
                                "applications",
                                queues.consumers(name).stream()
                                        .map(consumer -> consumer.caller().application())
                                        .distinct()
                                        .limit(MAX_APPLICATIONS)
                                        .toList())
                        .with("sent", gauges.counts().sent())
                        .with("acknowledged", gauges.counts().acknowledged())
                        .with("sentPerSecond", gauges.counts().sentPerSecond())
                        .with("acknowledgedPerSecond", gauges.counts().acknowledgedPerSecond())
                        .with("may", may(in, name, queues.maker(name)));
        gauges.stream().ifPresent(stream -> row.putAll(StreamResource.figures(stream.info())));
        gauges.throttling().ifPresent(limits -> row.with("throttled", limits.active()));
        return in.given().flag("curves")
                ? row.with("curve", history.queueCurves(name).points("ready"))
                : row;
    }

    private static List<String> may(Inquiry in, String name, String maker) {
        List<String> may = new ArrayList<>();
        if (in.permissions().reads(Action.BROWSE, name)) {
            may.add(Action.BROWSE.word());
        }
        if (!QueueKind.of(name).isReserved()) {
            may.addAll(in.may(name, Action.SEND, Action.CONSUME));
            if (in.mayAsOwner(Action.ADMINISTER, name, maker, in.permissions().usesQueue(name))) {
                may.add(Action.ADMINISTER.word());
            }
        } else if (QueueKind.of(name).isOperated()) {
            may.addAll(in.may(name, Action.ADMINISTER));
        }
        return may;
    }

    private Row detail(Inquiry in) {
        String name = in.text("queue");
        QueueInfo info = info(in);
        QueueAdministration queues = in.queues();
        QueueGauges gauges = queues.gauges(name);
        Row row = row(in, queues, name, gauges);
        gauges.stream().ifPresent(stream -> row.putAll(StreamResource.details(stream.info())));
        Map<String, String> selectors = queues.selectors(name);
        if (!selectors.isEmpty()) {
            row.with("selectors", selectors);
        }
        in.node()
                .queues()
                .ownership()
                .replicaChange(name)
                .ifPresent(
                        pending ->
                                row.with(
                                        "replicaChange",
                                        new Row()
                                                .with("to", pending.wanted())
                                                .with("obstacle", pending.obstacle())));
        if (gauges.held() > 0) {
            row.with("held", gauges.held());
        }
        return row.with("settings", settings(info))
                .with("etag", etag(info))
                .with("bindings", showsPatterns(in, name) ? queues.patterns(name) : List.of())
                .with(
                        "replicas",
                        info.replicas().isEmpty() ? List.of(in.nodeId()) : info.replicas())
                .with("workP99Ms", info.stats().processingP99Ms())
                .with("curves", Curves.FORM.json(history.queueCurves(name)));
    }

    /* The patterns of a persistent name tell what another user listens to. */
    private static boolean showsPatterns(Inquiry in, String queue) {
        return !QueueKind.of(queue).isSubscription()
                || in.permissions().reads(Action.BROWSE, queue);
    }

    /* A PUT must take the settings that a GET shows, and a stream refuses a limit of depth. */
    private static Row settings(QueueInfo info) {
        Row settings = Row.of(QueueForms.SETTINGS.json(info.settings()));
        if (info.settings().isStream()) {
            settings.remove("maxDepth");
        }
        return settings;
    }

    private static String etag(QueueInfo info) {
        return EntityTag.of(QueueForms.SETTINGS.toBytes(info.settings()));
    }

    Row get(Inquiry in) {
        return named(in, reading.at(holder(in), in));
    }

    Row put(Inquiry in) {
        if (in.text("If-Match").isEmpty()) {
            if (in.perform(QueueForms.CREATE, in.client().queues()::create)) {
                return get(in).with("created", true);
            }
        } else if (in.client().queues().info(in.text("queue")).isEmpty()) {
            throw unmet(in, "does not exist");
        }
        return patch(in);
    }

    Row patch(Inquiry in) {
        return named(in, configuring.at(holder(in), in));
    }

    private Row configure(Inquiry in) {
        synchronized (changing) {
            checkConditions(in);
            in.perform(QueueForms.CONFIGURE, in.client().queues()::configure);
        }
        // With other replicas, the queue may be on another node now.
        return reading.at(holder(in), in);
    }

    /* It is no parameter of PATCH, because an older node would ignore that and make the change. */
    static Row diff(Inquiry in) {
        String name = info(in).name();
        QueueSpec given = QueueForms.CONFIGURE.request().read(Fields.request(in.given().fields()));
        StoredQueue queue =
                in.node()
                        .queues()
                        .catalog()
                        .find(name)
                        .orElseThrow(() -> MpregRequestException.notFound("queue", name));
        return new Row()
                .with("changes", Change.ofQueue(queue, given).stream().map(Change::json).toList());
    }

    Row delete(Inquiry in) {
        synchronized (changing) {
            checkConditions(in);
            return in.reply(QueueForms.DELETE, in.client().queues()::delete);
        }
    }

    static Row setPaused(Inquiry in, boolean paused) {
        Consumer<String> change =
                paused ? in.client().queues()::pause : in.client().queues()::resume;
        return in.perform(
                paused ? QueueForms.PAUSE : QueueForms.RESUME,
                queue -> {
                    change.accept(queue);
                    return new Row().with("paused", paused);
                });
    }

    static Row bind(Inquiry in) {
        return in.perform(
                QueueForms.BIND,
                binding -> {
                    in.client().queues().bind(binding);
                    return new Row().with("bound", binding.patterns());
                });
    }

    static Row unbind(Inquiry in) {
        return in.reply(
                QueueForms.UNBIND,
                gone -> in.client().queues().unbind(gone.queue(), gone.patterns()));
    }

    private static void checkConditions(Inquiry in) {
        String etag = etag(info(in));
        if (!in.text("If-Match").isEmpty() && !EntityTag.isListed(etag, in.text("If-Match"))) {
            throw unmet(in, "has other settings than those of If-Match; read it again");
        }
        if (EntityTag.isListed(etag, in.text("If-None-Match"))) {
            throw unmet(in, "exists, which If-None-Match forbids");
        }
    }

    private static MpregException unmet(Inquiry in, String reason) {
        return MpregException.of(
                ErrorCode.CONFLICT,
                "queue '" + in.text("queue") + "' " + reason,
                Map.of(RestResponse.STATUS_DETAIL, 412));
    }
}
