package io.mpreg.engine.rpc.graph;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.rpc.EventDependency;
import io.mpreg.api.rpc.EventDependency.Strategy;
import io.mpreg.api.workflow.Signal;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.rpc.spi.RpcSettings;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.name.SegmentEscape;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/** The validator of event dependencies, which also maps them to topic patterns. */
final class EventPlanner {

    static final String COMMAND = "mpreg.rpc.command.";
    static final String QUEUE = "mpreg.queue.";
    static final String ANY_CACHE = "mpreg.cache.";
    private static final String CACHE = ANY_CACHE + "events.";
    private static final String FEDERATION = "mpreg.federation.cluster.";

    private final RpcSettings settings;
    private final ClientContext caller;

    EventPlanner(RpcSettings settings, ClientContext caller) {
        this.settings = settings;
        this.caller = caller;
    }

    EventPlan of(int index, int command, String name, String place, EventDependency event) {
        String where = "commands[" + command + "]." + place;
        check(where, event);
        Optional<TopicPattern> entries = Optional.empty();
        // The topics of these events have the marks of names escaped.
        String named = SegmentEscape.marks(event.pattern());
        String topics;
        switch (event.type()) {
            case RPC_COMMAND -> topics = below(COMMAND, named);
            case QUEUE_MESSAGE -> topics = below(QUEUE, named);
            case FEDERATION_SYNC -> topics = below(FEDERATION, event.pattern());
            case CACHE_UPDATE -> {
                if (named.startsWith(ANY_CACHE)) {
                    topics = named;
                } else {
                    topics = CACHE + region(named);
                    entries = Optional.of(pattern(where, named));
                }
            }
            default -> topics = event.pattern();
        }
        TopicPattern awaited = pattern(where, topics);

        return new EventPlan(
                index,
                command,
                name,
                event,
                caller.permissions(),
                awaited,
                entries,
                path(where + ".field", event.field()),
                event.conditions().stream()
                        .map(condition -> condition(where + ".condition", condition))
                        .toList(),
                RpcSettings.bounded(event.timeout().orElse(settings.eventTimeout())),
                event.required()
                        ? Optional.empty()
                        : Optional.of(caller.encode(event.defaultValue())));
    }

    /**
     * Returns the topic suffix for the region that an entry pattern names, or else for all regions.
     */
    private static String region(String pattern) {
        int end = pattern.indexOf('.');
        String first = end < 0 ? pattern : pattern.substring(0, end);
        boolean named = first.chars().allMatch(c -> c < 128 && c != '*' && c != '#' && c != '%');
        return named ? first + ".*" : "#";
    }

    private static String below(String prefix, String pattern) {
        return pattern.startsWith(prefix) ? pattern : prefix + pattern;
    }

    private static TopicPattern pattern(String where, String text) {
        try {
            return TopicPattern.of(text);
        } catch (MpregRequestException e) {
            throw MpregRequestException.field(where + ".pattern", String.valueOf(e.getMessage()));
        }
    }

    private static ValuePath path(String where, String text) {
        try {
            return ValuePath.ofFields(text);
        } catch (ValuePath.Malformed e) {
            throw MpregRequestException.field(where, String.valueOf(e.getMessage()));
        }
    }

    private ValueCondition condition(String where, EventDependency.Condition condition) {
        return ValueCondition.of(
                where, path(where + ".field", condition.field()), condition, caller);
    }

    private static void check(String where, EventDependency event) {
        positive(where + ".timeout", event.timeout());
        if (event.type() == EventDependency.Type.SIGNAL) {
            Signal.checkName(where + ".signal", event.pattern());
            if (!event.conditions().isEmpty()
                    || !Set.of(Signal.JSON, Signal.FIELDS).containsAll(event.filter().keySet())) {
                throw MpregRequestException.field(
                        where,
                        "the wait for a signal has no condition and filters no headers; give the next step a condition");
            }
        }
        if (event.delay().isNegative()) {
            throw MpregRequestException.field(where + ".delay", "it must not be negative");
        }
        if (event.batchTime().isNegative() || event.batchCount() < 0) {
            throw MpregRequestException.field(where + ".batch", "it must not be negative");
        }
        if (event.strategy() == Strategy.BATCH) {
            if (event.batchCount() == 0 && event.batchTime().isZero()) {
                throw MpregRequestException.field(
                        where + ".batch", "a batch needs a count or a time");
            }
            if (event.batchCount() > EventPlan.MAX_BATCH) {
                throw MpregRequestException.field(
                        where + ".batch",
                        "at most " + EventPlan.MAX_BATCH + " events fit into a batch");
            }
        }
        if (event.strategy() == Strategy.CONDITIONAL && event.conditions().isEmpty()) {
            throw MpregRequestException.field(where + ".condition", "it is missing");
        }
    }

    private static void positive(String where, Optional<Duration> time) {
        if (time.isPresent() && (time.get().isNegative() || time.get().isZero())) {
            throw MpregRequestException.field(where, "it must be positive, was " + time.get());
        }
    }
}
