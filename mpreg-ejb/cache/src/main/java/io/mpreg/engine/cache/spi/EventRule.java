package io.mpreg.engine.cache.spi;

import io.mpreg.api.rpc.EventDependency.Condition;
import io.mpreg.engine.topic.TopicPattern;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * A filter for the events of some regions.
 *
 * @param regions a topic pattern over region names
 * @param events the event types to publish
 * @param conditions conditions that must all hold, on {@code key}, {@code version}, {@code bytes},
 *     {@code hits}, or a path into the value such as {@code value.status}
 */
public record EventRule(TopicPattern regions, Set<CacheEvent> events, List<Condition> conditions) {

    public EventRule {
        EnumSet<CacheEvent> quick = EnumSet.noneOf(CacheEvent.class);
        quick.addAll(events);
        events = Collections.unmodifiableSet(quick);
        conditions = List.copyOf(conditions);
    }
}
