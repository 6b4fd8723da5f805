package io.mpreg.engine.rpc.graph;

import io.mpreg.api.rpc.EventDependency;
import io.mpreg.api.rpc.Ref;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.JsonPart;
import io.mpreg.wire.rpc.RefForm;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The events that the arguments of one command refer to. References of one type and pattern share
 * an event.
 */
final class EventReferences implements TemplateParser.Events {

    private static final Set<String> FIELDS =
            Set.of(RefForm.EVENT, RefForm.TYPE, RefForm.FIELD, RefForm.TIMEOUT);

    private record Source(EventDependency.Type type, String pattern) {}

    private record Awaited(String name, String place, Optional<Duration> timeout) {}

    private final String command;
    private final TemplateParser.Events newEvents;
    private final Map<Source, Awaited> known = new HashMap<>();

    /**
     * Creates the empty table of a command.
     *
     * @param newEvents adds an event to the graph, at the first reference to it
     */
    EventReferences(String command, TemplateParser.Events newEvents) {
        this.command = command;
        this.newEvents = newEvents;
    }

    @Override
    public String name(String place, Ref event) {
        Awaited first =
                known.computeIfAbsent(
                        new Source(type(event), event.event().orElseThrow()),
                        source ->
                                new Awaited(newEvents.name(place, event), place, event.timeout()));
        if (!first.timeout().equals(event.timeout())) {
            throw GraphBuilder.badGraph(
                    command,
                    place,
                    "it refers to the same event as "
                            + first.place()
                            + ", with another timeout; give both the same");
        }
        return first.name();
    }

    /** Returns the dependency that a reference to an event stands for. */
    static EventDependency dependency(String name, Ref event) {
        EventDependency plain = EventDependency.on(name, type(event), event.event().orElseThrow());
        return event.timeout().map(plain::timeout).orElse(plain);
    }

    private static EventDependency.Type type(Ref event) {
        if (event.type().isPresent()) {
            return event.type().get();
        }
        String topic = event.event().orElseThrow();
        if (topic.startsWith(EventPlanner.QUEUE)) {
            return EventDependency.Type.QUEUE_MESSAGE;
        }
        if (topic.startsWith(EventPlanner.ANY_CACHE)) {
            return EventDependency.Type.CACHE_UPDATE;
        }
        return topic.startsWith(EventPlanner.COMMAND)
                ? EventDependency.Type.RPC_COMMAND
                : EventDependency.Type.PUBSUB_MESSAGE;
    }

    /**
     * Reads a reference to an event; null if the object is ordinary data.
     *
     * @throws io.mpreg.api.MpregRequestException if its type or timeout is invalid
     */
    static @Nullable Ref read(String place, Map<?, ?> object) {

        if (!(JsonPart.open(object.get(RefForm.EVENT)) instanceof String pattern)
                || !FIELDS.containsAll(object.keySet())) {
            return null;
        }
        Map<Object, @Nullable Object> opened = new HashMap<>();
        object.forEach((name, value) -> opened.put(name, JsonPart.open(value)));
        if (!(opened.getOrDefault(RefForm.FIELD, "") instanceof String path)) {
            return null;
        }
        Fields fields = new Fields(opened, Fields.Source.REQUEST, place + ".");
        return new Ref(
                path,
                Optional.of(pattern),
                fields.choice(RefForm.TYPE, EventDependency.Type.class),
                fields.timeout(RefForm.TIMEOUT));
    }
}
