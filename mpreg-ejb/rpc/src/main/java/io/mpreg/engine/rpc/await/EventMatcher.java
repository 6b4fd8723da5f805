package io.mpreg.engine.rpc.await;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.rpc.EventDependency;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.route.ControlView;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.rpc.graph.EventPlan;
import io.mpreg.engine.rpc.graph.LazyJson;
import io.mpreg.engine.rpc.graph.ValueCondition;
import io.mpreg.engine.rpc.graph.ValuePath;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.name.SegmentEscape;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The filter of an awaited event: it matches messages and extracts the event's value. */
public final class EventMatcher {

    /** Cache events that do not change an entry. */
    private static final Set<String> READS = Set.of("hit", "miss");

    private final EventPlan plan;

    public EventMatcher(EventPlan plan) {
        this.plan = plan;
    }

    /** Returns whether a message passes the header filter, entry pattern and conditions. */
    public boolean matches(UnifiedMessage message) {
        if (!message.headers().contains(plan.spec().filter())
                || !plan.viewer().allows(Action.SUBSCRIBE, message.topic().value())
                || ControlView.hides(message, plan.viewer())) {
            return false;
        }
        if (plan.entries().isPresent() && !isEntry(plan.entries().get(), message)) {
            return false;
        }
        return plan.conditions().isEmpty() || fulfils(view(message));
    }

    private boolean fulfils(UnifiedMessage message) {
        LazyJson value;
        try {
            value = whole(message);
        } catch (ValuePath.Missing e) {
            value = new LazyJson(Payload.NULL);
        }
        for (ValueCondition condition : plan.conditions()) {
            if (!condition.holds(value)) {
                return false;
            }
        }
        return true;
    }

    /** Extracts the event's value from a matching message. */
    public Payload value(UnifiedMessage message) throws ValuePath.Missing {
        return whole(view(message)).at(plan.field());
    }

    /** Returns the message without the data that the waiting caller may not see. */
    private UnifiedMessage view(UnifiedMessage message) {
        return ControlView.of(message, plan.viewer());
    }

    /** Returns the event's whole value, before a field is selected. */
    private LazyJson whole(UnifiedMessage message) throws ValuePath.Missing {
        LazyJson body = new LazyJson(message.payload());
        String inner =
                switch (plan.spec().type()) {
                    case RPC_COMMAND -> "result";
                    case QUEUE_MESSAGE -> "payload";
                    case CACHE_UPDATE -> "value";
                    default -> "";
                };
        if (inner.isEmpty() || !message.topic().isControl() || !message.payload().isJson()) {
            return body;
        }
        Optional<Payload> value = body.field(inner);
        if (value.isPresent()) {
            return new LazyJson(value.get());
        }
        return plan.spec().type() == EventDependency.Type.QUEUE_MESSAGE
                ? body
                : new LazyJson(Payload.NULL);
    }

    private static boolean isEntry(TopicPattern pattern, UnifiedMessage message) {
        try {
            if (!(new LazyJson(message.payload()).tree() instanceof Map<?, ?> map)
                    || !(map.get("region") instanceof String region)
                    || !(map.get("key") instanceof String key)
                    || READS.contains(String.valueOf(map.get("event")))) {
                return false;
            }
            StringBuilder entry = new StringBuilder(SegmentEscape.segment(region));
            for (String segment : key.split("\\.", -1)) {
                entry.append('.').append(SegmentEscape.segment(segment));
            }
            return pattern.matches(TopicName.of(entry.toString()));
        } catch (ValuePath.Missing | MpregRequestException e) {
            // A message without a valid region and key matches no entry.
            return false;
        }
    }

    /** Returns whether it may turn down a message that matches the pattern of its event. */
    public boolean isSelective() {
        return !plan.spec().filter().isEmpty()
                || plan.entries().isPresent()
                || !plan.conditions().isEmpty();
    }
}
