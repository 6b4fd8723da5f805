package io.mpreg.engine.rpc.graph;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Payload;
import io.mpreg.api.rpc.EventDependency;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.topic.TopicPattern;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A validated event that a command waits for.
 *
 * @param index the position among the request's events
 * @param command the index of the command
 * @param commandName the name of the command
 * @param spec the caller's original dependency
 * @param viewer the waiting caller, whose roles limit the visible data
 * @param pattern the pattern to register in the router
 * @param entries for cache events, a pattern over region and key
 * @param field the path to select from the event's value
 * @param conditions the conditions, all of which must hold
 * @param timeout the maximum waiting time
 * @param fallback the value to use after the timeout; empty if the event is required
 */
public record EventPlan(
        int index,
        int command,
        String commandName,
        EventDependency spec,
        Permissions viewer,
        TopicPattern pattern,
        Optional<TopicPattern> entries,
        ValuePath field,
        List<ValueCondition> conditions,
        Duration timeout,
        Optional<Payload> fallback) {

    /** The maximum number of events in a batch. */
    public static final int MAX_BATCH = 1000;

    /** The size at which a batch is complete regardless of its count. */
    private static final long MAX_BATCH_BYTES = 4 << 20;

    /** Returns whether a batch of this count and size is complete. */
    public boolean isFullBatch(int count, long bytes) {
        return count >= (spec.batchCount() == 0 ? MAX_BATCH : spec.batchCount())
                || bytes >= MAX_BATCH_BYTES;
    }

    /** Returns the end of the commands whose event has not come within a time. */
    public CommandEnd missed(Duration within) {
        if (isSignal()) {
            return new CommandEnd.TimedOut(
                    "the signal '" + spec.pattern() + "' did not arrive within " + within);
        }
        return new CommandEnd.TimedOut(
                "the event '"
                        + name()
                        + "' on '"
                        + pattern
                        + "' that command '"
                        + commandName
                        + "' needs did not arrive within "
                        + within);
    }

    /** Returns the end of the commands whose event lacks the wanted field. */
    public CommandEnd unreadable(ValuePath.Missing reason) {
        return new CommandEnd.Failed(
                ErrorCode.UNRESOLVABLE_REFERENCE,
                "the event '"
                        + name()
                        + "' arrived without the field '"
                        + field
                        + "': "
                        + reason.getMessage());
    }

    /** Returns whether the value is a list of events. */
    public boolean isBatch() {
        return spec.batchCount() > 0 || !spec.batchTime().isZero();
    }

    public boolean isSignal() {
        return spec.type() == EventDependency.Type.SIGNAL;
    }

    public String name() {
        return spec.name();
    }
}
