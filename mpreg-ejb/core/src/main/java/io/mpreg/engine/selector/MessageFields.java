package io.mpreg.engine.selector;

import io.mpreg.api.Headers;
import io.mpreg.api.Ulid;
import java.util.Map;
import java.util.Objects;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.selector.filter.Filterable;
import org.jspecify.annotations.Nullable;

/**
 * The values that the names of a selector have for one message. A value is a {@code String}, a
 * {@code Boolean}, a {@code Long} or a {@code Double}, and is converted once, however often the
 * selector names it.
 *
 * <p><b>Threads.</b> Confined to one evaluation.
 */
final class MessageFields implements Filterable {

    private static final long NORMAL_PRIORITY = 4;
    private static final long HIGHEST_PRIORITY = 9;

    private final Map<String, Integer> slots;
    private final @Nullable Object[] known;
    private final Ulid id;
    private final long sentAt;
    private final int priority;
    private final Headers headers;

    /**
     * Creates the view of a message.
     *
     * @param slots a number from 0 for each name of the selector
     */
    MessageFields(Map<String, Integer> slots, Ulid id, long sentAt, int priority, Headers headers) {
        this.slots = slots;
        this.known = new Object[slots.size()];
        this.id = id;
        this.sentAt = sentAt;
        this.priority = priority;
        this.headers = headers;
    }

    @Override
    public @Nullable Object getProperty(SimpleString property) {
        String name = property.toString();
        int slot = Objects.requireNonNull(slots.get(name));
        if (known[slot] == null) {
            known[slot] = read(name);
        }
        return known[slot];
    }

    private @Nullable Object read(String name) {
        return switch (name) {
            case "JMSMessageID" -> "ID:" + id;

            case "JMSTimestamp" -> header(headers, name, sentAt);
            case "JMSPriority" ->
                    header(
                            headers,
                            name,
                            Math.max(0, Math.min(HIGHEST_PRIORITY, NORMAL_PRIORITY + priority)));
            default -> read(headers, name);
        };
    }

    /** Returns the value of a name that depends on the headers alone. */
    static @Nullable Object read(Headers headers, String name) {
        return switch (name) {
            case "JMSCorrelationID" -> header(headers, name, nativeCorrelationId(headers));
            case "JMSDeliveryMode" -> header(headers, name, "PERSISTENT");
            case Headers.PRINCIPAL -> header(headers, name, null);
            // The node removes the other spellings, so Jakarta Messaging renames such a property.
            default ->
                    header(
                            headers,
                            name.equalsIgnoreCase(Headers.PRINCIPAL)
                                    ? "mpreg.jms.property." + name
                                    : name,
                            null);
        };
    }

    /* A message with a JMSTimestamp has its own header; its correlationId may be inherited. */
    private static @Nullable String nativeCorrelationId(Headers headers) {
        Map<String, String> all = headers.values();
        return all.containsKey("JMSTimestamp") ? null : all.get(Headers.CORRELATION_ID);
    }

    private static @Nullable Object header(Headers headers, String name, @Nullable Object absent) {
        Object value = headers.typed(name).orElse(absent);
        if (value instanceof Float number) {
            return number.doubleValue();
        }
        if (value instanceof Number number && !(value instanceof Double)) {
            return number.longValue();
        }
        return value;
    }

    @Override
    public <T> @Nullable T getBodyAs(Class<T> type) {
        return null;
    }

    @Override
    public @Nullable Object getLocalConnectionId() {
        return null;
    }
}
