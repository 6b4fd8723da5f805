package io.mpreg.api.cdi.client;

import io.mpreg.api.MpregSystem;
import io.mpreg.api.Ulid;
import io.mpreg.api.cdi.node.NodeTracker;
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
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The monitor of the current node. */
final class InjectedMonitor implements MonitorClient {

    private final NodeTracker node;

    InjectedMonitor(NodeTracker node) {
        this.node = node;
    }

    private MonitorClient monitor() {
        return node.client().monitor();
    }

    @Override
    public List<MonitorEvent> timelineOfCorrelation(String correlationId) {
        return monitor().timelineOfCorrelation(correlationId);
    }

    @Override
    public List<MonitorEvent> timelineOf(String trackingId) {
        return monitor().timelineOf(trackingId);
    }

    @Override
    public List<MonitorEvent> timelineOfMessage(Ulid messageId) {
        return monitor().timelineOfMessage(messageId);
    }

    @Override
    public HealthReport health() {
        return monitor().health();
    }

    @Override
    public Map<String, Object> metrics() {
        return monitor().metrics();
    }

    @Override
    public ClusterAnswer<MonitorEvent> timeline(TimelineKey key, String id) {
        return monitor().timeline(key, id);
    }

    @Override
    public EventPage search(EventQuery query) {
        return monitor().search(query);
    }

    @Override
    public ClusterAnswer<SystemPair> pairs() {
        return monitor().pairs();
    }

    @Override
    public ClusterAnswer<ActiveOperation> active(Optional<MpregSystem> system, int limit) {
        return monitor().active(system, limit);
    }

    @Override
    public ClusterAnswer<Alert> alerts() {
        return monitor().alerts();
    }

    @Override
    public ClusterAnswer<MemberFigures> members() {
        return monitor().members();
    }

    @Override
    public List<RecentRequest> requests(Optional<String> session, int limit) {
        return monitor().requests(session, limit);
    }
}
