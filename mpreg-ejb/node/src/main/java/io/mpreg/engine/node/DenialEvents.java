package io.mpreg.engine.node;

import io.mpreg.api.Headers;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Denials;
import io.mpreg.engine.monitor.NodeMonitor;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.topic.Taxonomy;
import io.mpreg.engine.topic.TopicName;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Stream;

/** Publishes denials on {@code mpreg.security.denied.{user}}, and registers their metrics. */
final class DenialEvents {
    private static final System.Logger LOG = System.getLogger(DenialEvents.class.getName());

    /** The length up to which any escaped name fits into a topic. */
    private static final int MAX_USER_LENGTH = 100;

    private final Systems systems;

    private DenialEvents(Systems systems) {
        this.systems = systems;
    }

    static void register(Systems systems) {
        Denials denials = systems.gate().denials();
        NodeMonitor monitor = systems.monitor();
        monitor.gauge("security.denied", denials::count);
        monitor.gauge("security.unreported", denials::unreported);
        monitor.gauge("security.limited", denials::limited);
        monitor.gauge("security.revoked", systems.gate().openRights()::revoked);
        Stream.concat(Stream.of(Denials.CONNECT), Arrays.stream(Action.values()).map(Action::word))
                .forEach(
                        action ->
                                monitor.gauge(
                                        "security.denied." + action, () -> denials.count(action)));
        denials.reportTo(new DenialEvents(systems)::publish);
    }

    private void publish(Denials.Denial denial) {
        String user = denial.user();
        TopicName topic =
                Taxonomy.SECURITY_DENIED.topic(
                        user.isEmpty()
                                ? "anonymous"
                                : user.substring(0, Math.min(user.length(), MAX_USER_LENGTH)));
        if (!systems.router().reachesAnyone(topic, MessageKind.CONTROL)) {
            return;
        }
        Map<String, String> body =
                Map.of(
                        "user",
                        user,
                        "client",
                        denial.client(),
                        "action",
                        denial.action(),
                        "name",
                        denial.name(),
                        "reason",
                        denial.reason(),
                        "node",
                        systems.info().node());
        Headers headers = user.isEmpty() ? Headers.NONE : Headers.of(Headers.PRINCIPAL, user);
        UnifiedMessage event = systems.events().control(topic, body, headers);
        try {
            // The denying thread may hold the lock of a system.
            systems.platform().workers().execute(() -> systems.router().dispatch(event));
        } catch (RejectedExecutionException e) {
            LOG.log(
                    System.Logger.Level.DEBUG,
                    "a denial is not published because the node is stopping",
                    e);
        }
    }
}
