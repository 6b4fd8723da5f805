package io.mpreg.api.monitor;

import io.mpreg.api.MpregSystem;
import java.time.Instant;
import java.util.Optional;

/**
 * The conditions of a search. An event must meet all that are present.
 *
 * <pre>{@code
 * EventPage page = mpreg.monitor().search(EventQuery.all().topic("orders.#").success(false));
 * }</pre>
 *
 * @param system the reporting system
 * @param type an event type, or a pattern such as {@code queue.*}
 * @param topic a topic pattern; events without a topic do not match
 * @param success the outcome
 * @param node the id of the recording node
 * @param since the earliest timestamp, inclusive
 * @param until the latest timestamp, inclusive
 * @param limit the size of a page, at least 1; a node returns at most {@value #MAX_LIMIT} events
 * @param cursor the cursor of the previous page
 * @since 0.1
 */
public record EventQuery(
        Optional<MpregSystem> system,
        Optional<String> type,
        Optional<String> topic,
        Optional<Boolean> success,
        Optional<String> node,
        Optional<Instant> since,
        Optional<Instant> until,
        int limit,
        Optional<String> cursor) {

    /** The default size of a page or list. */
    public static final int DEFAULT_LIMIT = 100;

    /** The largest page or list. */
    public static final int MAX_LIMIT = 10_000;

    /** Returns a query for the newest events of any kind. */
    public static EventQuery all() {
        return new EventQuery(
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                DEFAULT_LIMIT,
                Optional.empty());
    }

    /** Returns a copy for the events of one system. */
    public EventQuery system(MpregSystem value) {
        return new EventQuery(
                Optional.of(value), type, topic, success, node, since, until, limit, cursor);
    }

    /** Returns a copy for an event type or a pattern of types. */
    public EventQuery type(String value) {
        return new EventQuery(
                system, Optional.of(value), topic, success, node, since, until, limit, cursor);
    }

    /** Returns a copy for the events whose topic matches a pattern. */
    public EventQuery topic(String value) {
        return new EventQuery(
                system, type, Optional.of(value), success, node, since, until, limit, cursor);
    }

    /** Returns a copy for successes or for failures. */
    public EventQuery success(boolean value) {
        return new EventQuery(
                system, type, topic, Optional.of(value), node, since, until, limit, cursor);
    }

    /** Returns a copy for the events of one node. */
    public EventQuery node(String value) {
        return new EventQuery(
                system, type, topic, success, Optional.of(value), since, until, limit, cursor);
    }

    /** Returns a copy for the events at or after a time. */
    public EventQuery since(Instant value) {
        return new EventQuery(
                system, type, topic, success, node, Optional.of(value), until, limit, cursor);
    }

    /** Returns a copy for the events at or before a time. */
    public EventQuery until(Instant value) {
        return new EventQuery(
                system, type, topic, success, node, since, Optional.of(value), limit, cursor);
    }

    /** Returns a copy with another page size. */
    public EventQuery limit(int value) {
        return new EventQuery(system, type, topic, success, node, since, until, value, cursor);
    }

    /** Returns a copy that continues after a page. */
    public EventQuery cursor(String value) {
        return new EventQuery(
                system, type, topic, success, node, since, until, limit, Optional.of(value));
    }
}
