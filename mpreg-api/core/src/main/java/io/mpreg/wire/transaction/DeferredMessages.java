package io.mpreg.wire.transaction;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Payload;
import io.mpreg.api.Priority;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.topic.Publication;
import io.mpreg.wire.Fields;
import io.mpreg.wire.Millis;
import java.util.Map;
import java.util.Optional;

/**
 * The fields of a deferred publication or queue message. They are stored, so their names and
 * defaults never change.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class DeferredMessages {
    private DeferredMessages() {}

    /** Adds the options of a publication to the fields of the operation with this id. */
    public static Map<String, Object> describe(
            Ulid id, Publication publication, Map<String, Object> fields) {
        publication
                .messageId()
                .filter(own -> !own.equals(id))
                .ifPresent(own -> fields.put("messageId", own.toString()));
        unlessDefault(fields, "headers", publication.headers().values(), Map.of());
        unlessDefault(
                fields,
                "guarantee",
                publication.guarantee().name(),
                Guarantee.FIRE_AND_FORGET.name());
        unlessDefault(fields, "priority", publication.priority().name(), Priority.NORMAL.name());
        unlessDefault(fields, "requiredAcks", publication.requiredAcks(), 1);
        publication.timeToLive().ifPresent(life -> fields.put("ttlMs", Millis.of(life)));
        return fields;
    }

    /** Adds the options of a message to the fields of the operation with this id. */
    public static Map<String, Object> describe(
            Ulid id, QueueMessage message, Map<String, Object> fields) {
        message.messageId()
                .filter(own -> !own.equals(id))
                .ifPresent(own -> fields.put("messageId", own.toString()));
        unlessDefault(fields, "headers", message.headers().values(), Map.of());
        if (message.guaranteeSet()) {
            fields.put("guarantee", message.guarantee().name());
        }
        unlessDefault(fields, "priority", message.priority(), 0);
        unlessDefault(fields, "requiredAcks", message.requiredAcks(), 1);
        unlessDefault(fields, "delayMs", Millis.of(message.delay()), 0L);
        message.timeToLive().ifPresent(life -> fields.put("ttlMs", Millis.of(life)));
        message.topic().ifPresent(topic -> fields.put("topic", topic));
        message.dedupeId().ifPresent(key -> fields.put("dedupeId", key));
        message.orderingKey().ifPresent(key -> fields.put("orderingKey", key));
        unlessDefault(fields, "park", message.park(), false);
        message.deliverAt().ifPresent(time -> fields.put("deliverAt", time.toString()));
        return fields;
    }

    private static void unlessDefault(
            Map<String, Object> fields, String name, Object value, Object preset) {
        if (!value.equals(preset)) {
            fields.put(name, value);
        }
    }

    public static Publication publication(String topic, Fields fields, Payload payload) {
        return new Publication(
                topic,
                payload,
                fields.correlatedHeaders(),
                fields.optionalText("messageId").map(Ulid::parse),
                fields.choice("guarantee", Guarantee.class, Guarantee.FIRE_AND_FORGET),
                fields.choice("priority", Priority.class, Priority.NORMAL),
                fields.optionalMillis("ttlMs"),
                requiredAcks(fields));
    }

    public static QueueMessage message(Fields fields, Payload payload) {
        return new QueueMessage(
                payload,
                fields.optionalText("topic"),
                fields.correlatedHeaders(),
                fields.optionalText("messageId").map(Ulid::parse),
                fields.choice("guarantee", Guarantee.class, Guarantee.AT_LEAST_ONCE),
                fields.integer("priority"),
                fields.millis("delayMs"),
                fields.optionalMillis("ttlMs"),
                fields.optionalText("dedupeId"),
                fields.optionalText("orderingKey"),
                requiredAcks(fields),
                fields.optionalInstant("deliverAt"),
                Optional.empty(),
                fields.has("guarantee"),
                fields.flag("park", false));
    }

    private static int requiredAcks(Fields fields) {
        return fields.has("requiredAcks") ? fields.integer("requiredAcks") : 1;
    }
}
