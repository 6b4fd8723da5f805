package io.mpreg.engine.traffic;

import io.mpreg.api.monitor.MonitorEvent;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A client as operators know it. A component that does not apply is empty.
 *
 * @param transport {@link #SERVER}, {@link #BRIDGE}, {@link #REST}, or that of a connection
 * @param application the application in the server, or the name that a remote client has given
 * @param session the id of an open connection
 */
public record TrafficSource(
        String transport, String application, String user, String address, String session) {
    /** The transport of an application that calls the node directly. */
    public static final String SERVER = "server";

    /** The transport of an application in the server that exchanges frames with the node. */
    public static final String BRIDGE = "bridge";

    /** The transport of REST requests. */
    public static final String REST = "http";

    /** The type of the events that name their source. */
    public static final String PUBLISHED = "message.published";

    /** The name under which sources are summed once there are too many. */
    static final String OTHER = "(other)";

    /** Creates the source of an application in the server. */
    public static TrafficSource local(String application, String user) {
        return new TrafficSource(SERVER, application, user, "", "");
    }

    /** Creates the source of a remote client from a text such as {@code ws 10.0.0.5:5123}. */
    public static TrafficSource remote(String connection, String user) {
        int blank = connection.indexOf(' ');
        return new TrafficSource(
                blank < 0 ? "" : connection.substring(0, blank),
                "",
                user,
                connection.substring(blank + 1),
                "");
    }

    /** Returns the source that all connections of this user and host have in common. */
    TrafficSource withoutConnection() {
        int colon = address.lastIndexOf(':');
        return new TrafficSource(
                transport,
                application,
                user,
                colon < 0 ? address : address.substring(0, colon),
                "");
    }

    /** Returns the details of an event that this source has caused. */
    public Map<String, String> details() {
        Map<String, String> details = new LinkedHashMap<>();
        details.put("client", application);
        details.put("user", user);
        details.put("address", address);
        details.values().removeIf(String::isEmpty);
        return Map.copyOf(details);
    }

    /** Returns an event for a reader who must not learn of other clients. */
    public static MonitorEvent withoutPublisher(MonitorEvent event) {
        return !event.type().equals(PUBLISHED)
                ? event
                : new MonitorEvent(
                        event.trackingId(),
                        event.correlationId(),
                        event.type(),
                        event.system(),
                        event.target(),
                        event.topic(),
                        event.node(),
                        event.cluster(),
                        event.timestamp(),
                        event.latencyMs(),
                        event.success(),
                        Map.of());
    }
}
