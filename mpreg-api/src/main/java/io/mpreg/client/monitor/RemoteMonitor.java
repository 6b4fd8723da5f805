package io.mpreg.client.monitor;

import io.mpreg.api.MpregSystem;
import io.mpreg.api.Ulid;
import io.mpreg.api.monitor.ActiveOperation;
import io.mpreg.api.monitor.Alert;
import io.mpreg.api.monitor.ClusterAnswer;
import io.mpreg.api.monitor.EventPage;
import io.mpreg.api.monitor.EventQuery;
import io.mpreg.api.monitor.HealthReport;
import io.mpreg.api.monitor.MemberFigures;
import io.mpreg.api.monitor.MonitorClient;
import io.mpreg.api.monitor.MonitorEvent;
import io.mpreg.api.monitor.RecentRequest;
import io.mpreg.api.monitor.SystemPair;
import io.mpreg.api.monitor.TimelineKey;
import io.mpreg.api.route.Explanation;
import io.mpreg.client.connection.Connection;
import io.mpreg.client.request.ClientFailures;
import io.mpreg.client.request.Request;
import io.mpreg.wire.Fields;
import io.mpreg.wire.monitor.MonitorForms;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The monitor over a connection, and the router's explanations. */
public final class RemoteMonitor implements MonitorClient {

    private final Connection connection;

    public RemoteMonitor(Connection connection) {
        this.connection = connection;
    }

    private Fields ask(Request request) {
        return ClientFailures.await(connection.request(request));
    }

    private <T> ClusterAnswer<T> ask(Request request, String list, Function<Fields, T> form) {
        Fields reply = ask(request);
        return new ClusterAnswer<>(
                reply.objects(list).stream().map(form).toList(), reply.texts("unanswered"));
    }

    @Override
    public ClusterAnswer<MonitorEvent> timeline(TimelineKey key, String id) {
        return ask(
                Request.op("monitor.timeline").with(key.field(), id),
                "events",
                MonitorForms::event);
    }

    @Override
    public List<MonitorEvent> timelineOfCorrelation(String correlationId) {
        return timeline(TimelineKey.CORRELATION, correlationId).items();
    }

    @Override
    public List<MonitorEvent> timelineOf(String trackingId) {
        return timeline(TimelineKey.TRACKING, trackingId).items();
    }

    @Override
    public List<MonitorEvent> timelineOfMessage(Ulid messageId) {
        return timeline(TimelineKey.MESSAGE, messageId.toString()).items();
    }

    @Override
    public HealthReport health() {
        return MonitorForms.health(ask(Request.op("monitor.health")));
    }

    @Override
    public EventPage search(EventQuery query) {
        Fields reply = ask(Request.op("monitor.search").all(MonitorForms.of(query)));
        return new EventPage(
                reply.objects("events").stream().map(MonitorForms::event).toList(),
                reply.optionalText("cursor"),
                reply.texts("unanswered"));
    }

    @Override
    public ClusterAnswer<SystemPair> pairs() {
        return ask(Request.op("monitor.pairs"), "pairs", MonitorForms::pair);
    }

    @Override
    public ClusterAnswer<ActiveOperation> active(Optional<MpregSystem> system, int limit) {
        return ask(
                Request.op("monitor.active").with("system", system).with("limit", limit),
                "operations",
                MonitorForms::operation);
    }

    @Override
    public ClusterAnswer<Alert> alerts() {
        return ask(Request.op("monitor.alerts"), "alerts", MonitorForms::alert);
    }

    @Override
    public ClusterAnswer<MemberFigures> members() {
        return ask(Request.op("monitor.members"), "members", MonitorForms::member);
    }

    @Override
    public List<RecentRequest> requests(Optional<String> session, int limit) {
        return ask(
                        Request.op("transport.requests")
                                .with("session", session)
                                .with("limit", limit),
                        "requests",
                        MonitorForms::request)
                .items();
    }

    @Override
    public Map<String, Object> metrics() {
        Fields reply = ask(Request.op("monitor.metrics"));
        Fields numbers = reply.has("metrics") ? reply.object("metrics") : reply;
        Map<String, Object> metrics = new LinkedHashMap<>();
        numbers.fields()
                .forEach(
                        (name, value) -> {
                            if (value != null && !name.equals("op") && !name.equals("id")) {
                                metrics.put((String) name, value);
                            }
                        });
        return metrics;
    }

    /**
     * Asks for the receivers of a message.
     *
     * @param by request fields that describe the message; empty for a plain publication
     */
    public Explanation explain(String topic, Map<String, String> by) {
        Fields reply = ask(Request.op("route.explain").with("topic", topic).all(by));
        return new Explanation(
                reply.text("topic", topic),
                reply.objects("receivers").stream().map(RemoteMonitor::receiver).toList(),
                reply.objects("excluded").stream().map(RemoteMonitor::exclusion).toList(),
                reply.texts("path"),
                reply.number("estimatedLatencyMs"),
                reply.text("policy", ""));
    }

    private static Explanation.Receiver receiver(Fields frame) {
        return new Explanation.Receiver(
                frame.choice("system", MpregSystem.class, MpregSystem.PUBSUB),
                frame.text("id", ""),
                frame.text("node", ""),
                frame.text("cluster", ""),
                frame.text("pattern", ""),
                frame.text("why", ""));
    }

    private static Explanation.Exclusion exclusion(Fields frame) {
        return new Explanation.Exclusion(
                frame.choice("system", MpregSystem.class, MpregSystem.PUBSUB),
                frame.text("id", ""),
                frame.text("node", ""),
                frame.text("cluster", ""),
                frame.text("pattern", ""),
                frame.text("reason", ""));
    }
}
