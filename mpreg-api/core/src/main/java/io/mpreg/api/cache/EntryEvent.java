package io.mpreg.api.cache;

import io.mpreg.api.Message;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.topic.ControlTopics;
import io.mpreg.api.topic.SlowConsumerPolicy;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.wire.Fields;
import io.mpreg.wire.Payloads;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.RawPaths;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/**
 * A change of an entry on the subscriber's node, whichever node it began on. A subscriber gets each
 * change once, and those of a key in their order.
 *
 * <pre>{@code
 * Subscription changes = mpreg.topics().subscribe(EntryEvent.subscription("prices"), Payload.class,
 *         (Message<Payload> message) -> show(EntryEvent.of(message)));
 * }</pre>
 *
 * <p>The message has the correlation id of the change. A new lifetime is no event.
 *
 * @param oldValue the value before the change; empty for {@link Kind#CREATED}
 * @param value the value after the change; empty unless it is created or updated
 * @since 0.3
 */
public record EntryEvent(
        Kind kind, String region, String key, Optional<Payload> oldValue, Optional<Payload> value) {

    /** The kinds of changes. */
    public enum Kind {
        /** A key without an entry was written. */
        CREATED,
        /** An entry was overwritten. */
        UPDATED,
        /** An entry was removed by {@link CacheClient#remove} or {@link CacheClient#apply}. */
        REMOVED,
        /** An entry was invalidated, or went with all others of its region. */
        INVALIDATED,
        /** The lifetime of an entry has ended. */
        EXPIRED,
        /** The node has given up its copy; other nodes may still have the entry. */
        EVICTED
    }

    private static final RawPaths VALUES = RawPaths.of("oldValue", "value");

    public EntryEvent {
        Objects.requireNonNull(kind, "kind");
        Objects.requireNonNull(region, "region");
        Objects.requireNonNull(key, "key");
        Objects.requireNonNull(oldValue, "oldValue");
        Objects.requireNonNull(value, "value");
    }

    /**
     * Returns the subscription to the changes of a region. It ends with an error instead of losing
     * events if its listener is too slow.
     */
    public static SubscriptionSpec subscription(String region) {
        return SubscriptionSpec.of(ControlTopics.CACHE_CHANGES.topic(region))
                .onSlow(SlowConsumerPolicy.DISCONNECT);
    }

    /**
     * Reads the event in a message.
     *
     * @throws MpregRequestException if the message is no such event
     */
    public static EntryEvent of(Message<Payload> message) {
        Payload body = message.body();
        if (body == null || ControlTopics.CACHE_CHANGES.read(message.topic()).isEmpty()) {
            throw MpregRequestException.field(
                    "message",
                    "its topic is '"
                            + message.topic()
                            + "'; subscribe with EntryEvent.subscription");
        }
        Fields headers = new Fields(message.headers().values());
        Fields values = Fields.of(Json.message(body.bytes(), VALUES));
        return new EntryEvent(
                Kind.valueOf(headers.text("event").toUpperCase(Locale.ROOT)),
                headers.text("region"),
                headers.text("key"),
                payload(values, "oldValue"),
                payload(values, "value"));
    }

    /** Returns a field in which JSON null is a value. */
    private static Optional<Payload> payload(Fields in, String name) {
        return in.fields().containsKey(name)
                ? Optional.of(Payloads.fromFrame(in.fields().get(name)))
                : Optional.empty();
    }
}
