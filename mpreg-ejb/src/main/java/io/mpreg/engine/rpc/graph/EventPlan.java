package io.mpreg.engine.rpc.graph;

import io.mpreg.api.Payload;
import io.mpreg.api.rpc.EventDependency;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.topic.TopicPattern;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * An event that a command waits for, checked and ready to be waited for.
 *
 * @param index its place among the events of the request
 * @param command the index of the command
 * @param commandName the name of the command
 * @param spec as the caller gave it
 * @param viewer who waits for it, and may not see all data of others
 * @param pattern where it is filed in the router
 * @param entries for a change in the cache: which entries count, as a pattern over region and key
 * @param field the place of the value in the event's value
 * @param conditions what the event's value must fulfil, all of them
 * @param timeout how long it is waited for
 * @param fallback its value when it does not come; empty if it must come
 */
public record EventPlan(
        int index,
        int command,
        String commandName,
        EventDependency spec,
        Caller viewer,
        TopicPattern pattern,
        Optional<TopicPattern> entries,
        ValuePath field,
        List<ValueCondition> conditions,
        Duration timeout,
        Optional<Payload> fallback) {

    /** The maximum number of events in a batch. */
    public static final int MAX_BATCH = 1000;

    /** Whether the value is a list of events. */
    public boolean isBatch() {
        return spec.batchCount() > 0 || !spec.batchTime().isZero();
    }

    public String name() {
        return spec.name();
    }
}
