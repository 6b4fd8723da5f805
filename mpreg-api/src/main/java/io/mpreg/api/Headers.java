package io.mpreg.api;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The named strings that accompany a payload.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param values the headers by name; names are case-sensitive
 * @since 0.1
 */
public record Headers(Map<String, String> values) {

    /** The header that links all effects of one action. */
    public static final String CORRELATION_ID = "correlationId";

    /** The header of the W3C trace context. */
    public static final String TRACE_PARENT = "traceparent";

    /**
     * The header with the authenticated sender of a message that came over a connection. The node
     * sets it and ignores any value from the client. It is absent for unauthenticated senders, and
     * for applications in the server unless they set it.
     */
    public static final String PRINCIPAL = "principal";

    /**
     * The header with the roles that the sender had when it sent, separated by commas. Only the
     * node sets it.
     */
    public static final String ROLES = "mpreg.roles";

    /**
     * The header with the functions and topics that led to a message, separated by blanks. The node
     * reads it to stop circles.
     */
    public static final String CHAIN = "mpreg.chain";

    /**
     * The header of a stream's dead letter with the epoch of its group in which the message died.
     * The node sets it, and a redrive keeps it.
     */
    public static final String EPOCH = "mpreg.epoch";

    /** No headers. */
    public static final Headers NONE = new Headers(Map.of());

    public Headers {
        values = Map.copyOf(values);
    }

    /** Creates headers with one entry. */
    public static Headers of(String name, String value) {
        return new Headers(Map.of(name, value));
    }

    /** Returns the value of a header, if it is there. */
    public Optional<String> get(String name) {
        return Optional.ofNullable(values.get(name));
    }

    /** Returns the correlation id, if there is one. */
    public Optional<String> correlationId() {
        return get(CORRELATION_ID);
    }

    /** Returns a copy with a header added or replaced. */
    public Headers with(String name, String value) {
        Map<String, String> more = new HashMap<>(values);
        more.put(name, value);
        return new Headers(more);
    }

    /** Returns the sender's name, if the sender was authenticated. */
    public Optional<String> principal() {
        return get(PRINCIPAL);
    }

    /** Returns the sender's roles; empty if the sender was not authenticated. */
    public Set<String> roles() {
        String names = values.getOrDefault(ROLES, "");
        return names.isEmpty() ? Set.of() : Set.copyOf(List.of(names.split(",")));
    }

    /** Returns these headers without the named one. */
    public Headers without(String name) {
        if (!values.containsKey(name)) {
            return this;
        }
        Map<String, String> fewer = new HashMap<>(values);
        fewer.remove(name);
        return new Headers(fewer);
    }

    /** Returns whether every one of the given headers is here with the same value. */
    public boolean contains(Map<String, String> filter) {
        return values.entrySet().containsAll(filter.entrySet());
    }
}
