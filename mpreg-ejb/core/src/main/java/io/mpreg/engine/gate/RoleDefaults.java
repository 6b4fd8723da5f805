package io.mpreg.engine.gate;

import io.mpreg.engine.topic.TopicPattern;
import java.util.List;
import java.util.stream.Stream;

/** The rights that roles have where no rule speaks. */
final class RoleDefaults {
    static final List<TopicPattern> EVERYTHING = List.of(TopicPattern.of("#"));

    /** The monitoring operations that show no data of other users. */
    private static final List<TopicPattern> CLIENT_MONITORING =
            Stream.of(
                            "monitor.health",
                            "monitor.metrics",
                            "monitor.timeline",
                            "monitor.search",
                            "monitor.pairs",
                            "monitor.active",
                            "monitor.members",
                            "transport.requests",
                            "route.explain",
                            "route.stats",
                            "route.policies",
                            "cluster.members",
                            "cluster.catalog",
                            "cluster.registry",
                            "federation.status",
                            "federation.rules",
                            "queue.list",
                            "rpc.list",
                            "rpc.active",
                            "rpc.analytics")
                    .map(TopicPattern::of)
                    .toList();

    private RoleDefaults() {}

    static List<TopicPattern> patterns(Caller caller, Action action) {
        // A caller without a name is an application in the server, or a client of an open node.
        if (caller.principal().isEmpty() || caller.hasRole(RoleNames.OPERATOR)) {
            return EVERYTHING;
        }
        return switch (action) {
            case SUBSCRIBE, BROWSE, CACHE_READ -> EVERYTHING;
            case PUBLISH, SEND, CONSUME, CALL, REGISTER, CACHE_WRITE, LOCK, COUNT, SCHEDULE ->
                    caller.hasRole(RoleNames.CLIENT) ? EVERYTHING : List.of();
            case MONITOR -> caller.hasRole(RoleNames.VIEWER) ? EVERYTHING : CLIENT_MONITORING;
            case ADMINISTER, CANCEL, SIGNAL, TRANSPORT -> List.of();
        };
    }

    /** Returns the least role that has an action on every name. */
    static String leastRole(Action action) {
        return switch (action) {
            case MONITOR -> RoleNames.VIEWER;
            case ADMINISTER, CANCEL, SIGNAL, TRANSPORT -> RoleNames.OPERATOR;
            default -> RoleNames.CLIENT;
        };
    }
}
