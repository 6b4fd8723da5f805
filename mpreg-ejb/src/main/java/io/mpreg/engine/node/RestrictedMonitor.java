package io.mpreg.engine.node;

import io.mpreg.api.Ulid;
import io.mpreg.api.monitor.HealthReport;
import io.mpreg.api.monitor.MonitorClient;
import io.mpreg.api.monitor.MonitorEvent;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.DataSources;
import io.mpreg.engine.gate.Permissions;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** The monitor as a caller with limited permissions sees it. */
final class RestrictedMonitor implements MonitorClient {
    private final MonitorClient monitor;
    private final Permissions permissions;

    RestrictedMonitor(MonitorClient monitor, Permissions permissions) {
        this.monitor = monitor;
        this.permissions = permissions;
    }

    @Override
    public List<MonitorEvent> timelineOfCorrelation(String correlationId) {
        return visible(() -> monitor.timelineOfCorrelation(correlationId));
    }

    @Override
    public List<MonitorEvent> timelineOf(String trackingId) {
        return visible(() -> monitor.timelineOf(trackingId));
    }

    @Override
    public List<MonitorEvent> timelineOfMessage(Ulid messageId) {
        return visible(() -> monitor.timelineOfMessage(messageId));
    }

    @Override
    public HealthReport health() {
        permissions.authorize(Action.MONITOR, "monitor.health");
        return monitor.health();
    }

    @Override
    public Map<String, Object> metrics() {
        permissions.authorize(Action.MONITOR, "monitor.metrics");
        return monitor.metrics();
    }

    private List<MonitorEvent> visible(Supplier<List<MonitorEvent>> timeline) {
        permissions.authorize(Action.MONITOR, "monitor.timeline");
        return timeline.get().stream()
                .filter(event -> DataSources.readsEvent(permissions, event))
                .toList();
    }
}
