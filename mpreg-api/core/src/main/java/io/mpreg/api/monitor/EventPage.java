package io.mpreg.api.monitor;

import java.util.List;
import java.util.Optional;

/**
 * One page of a search.
 *
 * @param events the events, newest first
 * @param cursor the start of the next page; empty on the last one
 * @param unanswered the ids of the members that are silent or missing
 * @since 0.2
 */
public record EventPage(
        List<MonitorEvent> events, Optional<String> cursor, List<String> unanswered) {

    public EventPage {
        events = List.copyOf(events);
        unanswered = List.copyOf(unanswered);
    }
}
