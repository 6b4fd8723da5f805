package io.mpreg.engine.route;

import io.mpreg.api.Headers;
import io.mpreg.api.Priority;
import io.mpreg.api.Ulid;
import io.mpreg.engine.selector.MessageSelector;
import java.util.Map;
import java.util.Optional;

/**
 * The conditions that a subscription sets beside its patterns.
 *
 * @param headers the headers that a message must have, with their values
 */
public record MessageFilter(Map<String, String> headers, MessageSelector selector) {

    /** The filter that every message passes. */
    public static final MessageFilter NONE = new MessageFilter(Map.of(), MessageSelector.ALL);

    private static final Ulid NO_ID = new Ulid(0, 0);

    /**
     * Returns the filter of a subscription's options. All that have neither share one object, which
     * stays in the processor's cache.
     *
     * @param selector blank for none
     */
    public static MessageFilter of(Map<String, String> headers, String selector) {
        return headers.isEmpty() && selector.isBlank()
                ? NONE
                : new MessageFilter(headers, MessageSelector.parse("selector", selector));
    }

    @SuppressWarnings("ReferenceEquality") // a short cut for the usual case
    public boolean passes(UnifiedMessage message) {
        return this == NONE
                || passes(message.id(), message.timestamp(), message.priority(), message.headers());
    }

    /** Judges a message that has no id and time yet. It requires {@link #isKnownEarly}. */
    boolean passes(Priority priority, Headers given) {
        return passes(NO_ID, 0, priority, given);
    }

    private boolean passes(Ulid id, long sentAt, Priority priority, Headers given) {
        return (headers.isEmpty() || given.contains(headers))
                && selector.matches(
                        id, sentAt, Priority.NORMAL.ordinal() - priority.ordinal(), given);
    }

    /** Returns whether it has conditions, and all of them are on headers and priority. */
    boolean isKnownEarly() {
        return !equals(NONE) && !selector.names("JMSMessageID") && !selector.names("JMSTimestamp");
    }

    /** Returns whether every message that passes another filter is known to pass this one. */
    public boolean includes(MessageFilter other) {
        return other.headers.entrySet().containsAll(headers.entrySet())
                && (selector.isAll() || selector.equals(other.selector));
    }

    /** Returns the conditions as an explanation states them, if there are any. */
    public Optional<String> remark() {
        Optional<String> selected = selector.optionalText().map(text -> "match \"" + text + '"');
        if (headers.isEmpty()) {
            return selected.map(text -> "if its headers " + text);
        }
        return Optional.of(
                "if its headers have " + headers + selected.map(text -> " and " + text).orElse(""));
    }
}
