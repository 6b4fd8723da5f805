package io.mpreg.api.monitor;

import io.mpreg.api.MpregSystem;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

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
 * @since 0.2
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
        return with(next -> next.system = Optional.of(value));
    }

    /** Returns a copy for an event type or a pattern of types. */
    public EventQuery type(String value) {
        return with(next -> next.type = Optional.of(value));
    }

    /** Returns a copy for the events whose topic matches a pattern. */
    public EventQuery topic(String value) {
        return with(next -> next.topic = Optional.of(value));
    }

    /** Returns a copy for successes or for failures. */
    public EventQuery success(boolean value) {
        return with(next -> next.success = Optional.of(value));
    }

    /** Returns a copy for the events of one node. */
    public EventQuery node(String value) {
        return with(next -> next.node = Optional.of(value));
    }

    /** Returns a copy for the events at or after a time. */
    public EventQuery since(Instant value) {
        return with(next -> next.since = Optional.of(value));
    }

    /** Returns a copy for the events at or before a time. */
    public EventQuery until(Instant value) {
        return with(next -> next.until = Optional.of(value));
    }

    /** Returns a copy with another page size. */
    public EventQuery limit(int value) {
        return with(next -> next.limit = value);
    }

    /** Returns a copy that continues after a page. */
    public EventQuery cursor(String value) {
        return with(next -> next.cursor = Optional.of(value));
    }

    private EventQuery with(Consumer<Draft> change) {
        Draft next = new Draft();
        change.accept(next);
        return new EventQuery(
                next.system,
                next.type,
                next.topic,
                next.success,
                next.node,
                next.since,
                next.until,
                next.limit,
                next.cursor);
    }

    /** A mutable copy of the components that the copy methods change. */
    private final class Draft {
        Optional<MpregSystem> system = system();
        Optional<String> type = type();
        Optional<String> topic = topic();
        Optional<Boolean> success = success();
        Optional<String> node = node();
        Optional<Instant> since = since();
        Optional<Instant> until = until();
        int limit = limit();
        Optional<String> cursor = cursor();
    }
}
