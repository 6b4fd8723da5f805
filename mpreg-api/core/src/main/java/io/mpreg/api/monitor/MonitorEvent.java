package io.mpreg.api.monitor;

import io.mpreg.api.MpregSystem;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * One event of a timeline.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param trackingId the id of the message, request or key concerned
 * @param correlationId the id shared by all effects of one action
 * @param type lower-case words with dots, such as {@code queue.acknowledged}
 * @param system the system that reported the event
 * @param target the receiving system, if the message passed to another one
 * @param topic the topic, if there is one
 * @param node the id of the node
 * @param cluster the node's cluster id
 * @param timestamp the time, to the millisecond
 * @param latencyMs the duration in milliseconds; 0 if not applicable
 * @param success whether the operation succeeded
 * @param details further details by name
 * @since 0.1
 */
public record MonitorEvent(
        String trackingId,
        String correlationId,
        String type,
        MpregSystem system,
        Optional<MpregSystem> target,
        Optional<String> topic,
        String node,
        String cluster,
        Instant timestamp,
        double latencyMs,
        boolean success,
        Map<String, String> details) {

    public MonitorEvent {
        Objects.requireNonNull(trackingId, "trackingId");
        Objects.requireNonNull(correlationId, "correlationId");
        Objects.requireNonNull(type, "type");
        details = Map.copyOf(details);
    }
}
