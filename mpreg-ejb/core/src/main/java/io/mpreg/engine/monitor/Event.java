package io.mpreg.engine.monitor;

import io.mpreg.api.MpregSystem;
import io.mpreg.engine.topic.TopicName;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One step in the life of a message or call. Ids become text only when read, which keeps recording
 * cheap.
 *
 * @param trackingId the subject; its {@code toString} is the id
 * @param correlationId the link to related events; its {@code toString} is the id
 * @param type lower-case words with dots, such as {@code queue.acknowledged}
 * @param system the reporting system
 * @param target the receiving system, if the event crosses systems
 * @param topic the topic, if any
 * @param latencyNanos the duration; 0 if not applicable
 * @param success whether the step succeeded
 * @param details further facts by name
 */
public record Event(
        Object trackingId,
        Object correlationId,
        String type,
        MpregSystem system,
        @Nullable MpregSystem target,
        @Nullable TopicName topic,
        long latencyNanos,
        boolean success,
        Map<String, String> details)
        implements RingEntry {

    /** Creates a successful event without target, latency or details. */
    public static Event of(
            MpregSystem system,
            String type,
            Object trackingId,
            Object correlationId,
            @Nullable TopicName topic) {
        return new Event(trackingId, correlationId, type, system, null, topic, 0, true, Map.of());
    }
}
