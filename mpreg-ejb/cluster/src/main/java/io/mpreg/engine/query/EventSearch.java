package io.mpreg.engine.query;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.monitor.EventPage;
import io.mpreg.api.monitor.EventQuery;
import io.mpreg.api.monitor.MonitorEvent;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.monitor.Event;
import io.mpreg.engine.monitor.MonitorReader;
import io.mpreg.engine.monitor.RecordedEvent;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.engine.traffic.TrafficSource;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One search of a node's events. It holds no more than a page, however many events match.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class EventSearch {

    private final EventQuery query;
    private final @Nullable TopicPattern type;
    private final @Nullable TopicPattern topic;
    private final @Nullable EventPosition cursor;
    private final Map<String, Boolean> types = new HashMap<>();

    /** Validates a query. Blank conditions count as absent. */
    EventSearch(EventQuery query) {
        this.query = query;
        this.type = pattern("type", query.type().map(text -> text.toLowerCase(Locale.ROOT)));
        this.topic = pattern("topic", query.topic());
        this.cursor = given(query.cursor()).map(EventPosition::parse).orElse(null);
        if (query.since().orElse(Instant.MIN).isAfter(query.until().orElse(Instant.MAX))) {
            throw MpregRequestException.field("since", "it is later than 'until'");
        }
    }

    private static Optional<String> given(Optional<String> text) {
        return text.map(String::strip).filter(stripped -> !stripped.isEmpty());
    }

    private static @Nullable TopicPattern pattern(String field, Optional<String> text) {
        try {
            return given(text).map(TopicPattern::of).orElse(null);
        } catch (MpregRequestException e) {
            throw MpregRequestException.field(
                    field,
                    String.valueOf(
                            e.details().get("reason") instanceof String reason
                                    ? reason
                                    : e.getMessage()));
        }
    }

    /** Returns the newest matches: one more than the limit, if there is a further page. */
    FoundEvents run(MonitorReader events, NodeInfo node, Permissions reader) {
        if (!given(query.node()).map(node.node()::equals).orElse(true)) {
            return new FoundEvents(new TreeMap<>(), List.of());
        }
        String origin = EventPosition.origin(node);
        NavigableMap<EventPosition, RecordedEvent> page = new TreeMap<>();
        events.scan(
                this::matchesKind,
                recorded -> {
                    EventPosition position =
                            new EventPosition(recorded.stamp(), origin, recorded.sequence());
                    boolean full = page.size() > query.limit();
                    if ((!full || position.compareTo(page.firstKey()) > 0)
                            && (cursor == null || position.compareTo(cursor) < 0)
                            && matchesTimeAndTopic(recorded)
                            && Visibility.of(reader, recorded.event())) {
                        page.put(position, recorded);
                        if (full) {
                            page.pollFirstEntry();
                        }
                    }
                });
        NavigableMap<EventPosition, MonitorEvent> found = new TreeMap<>();
        page.forEach((position, recorded) -> found.put(position, events.shown(recorded)));
        if (!reader.oversees()) {
            found.replaceAll((position, event) -> TrafficSource.withoutPublisher(event));
        }
        return new FoundEvents(found, List.of());
    }

    /** Returns the page of the events of all members. */
    EventPage page(FoundEvents found) {
        NavigableMap<EventPosition, MonitorEvent> all = found.events().descendingMap();
        return new EventPage(
                all.values().stream().limit(query.limit()).toList(),
                all.size() > query.limit()
                        ? all.keySet().stream()
                                .skip(query.limit() - 1L)
                                .findFirst()
                                .map(EventPosition::text)
                        : Optional.empty(),
                found.unanswered());
    }

    private boolean matchesKind(Event event) {
        return query.system().orElse(event.system()) == event.system()
                && query.success().orElse(event.success()) == event.success()
                && (type == null || types.computeIfAbsent(event.type(), type::matchesName));
    }

    private boolean matchesTimeAndTopic(RecordedEvent recorded) {
        Instant time = Instant.ofEpochMilli(recorded.millis());
        TopicName name = recorded.event().topic();
        // Timestamps are cut to the millisecond, so an event may be up to that much later.
        return query.since().orElse(time).isBefore(time.plusMillis(1))
                && !time.isAfter(query.until().orElse(time))
                && (topic == null || (name != null && topic.matches(name)));
    }
}
