package io.mpreg.engine.query;

import io.mpreg.api.monitor.MonitorEvent;
import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.MemberAnswers;
import io.mpreg.wire.Fields;
import io.mpreg.wire.monitor.MonitorForms;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The events that a search or a timeline has found, in causal order and each once.
 *
 * @param unanswered the nodes and clusters that may have more
 */
record FoundEvents(NavigableMap<EventPosition, MonitorEvent> events, List<String> unanswered) {

    /** The encoding between members. Clusters exchange it too, so it must not change. */
    static final BodyCodec<FoundEvents> CODEC =
            BodyCodec.FIELDS.convert(FoundEvents::read, FoundEvents::fields);

    static FoundEvents merge(MemberAnswers<FoundEvents> answers) {
        NavigableMap<EventPosition, MonitorEvent> events = new TreeMap<>();
        Set<String> unanswered = new TreeSet<>(answers.silent());
        for (FoundEvents part : answers.byNode().values()) {
            events.putAll(part.events);
            unanswered.addAll(part.unanswered);
        }
        return new FoundEvents(events, List.copyOf(unanswered));
    }

    FoundEvents filter(Predicate<MonitorEvent> kept) {
        NavigableMap<EventPosition, MonitorEvent> rest = new TreeMap<>(events);
        rest.values().removeIf(kept.negate());
        return new FoundEvents(rest, unanswered);
    }

    private Fields fields() {
        List<Object> items = new ArrayList<>();
        events.forEach(
                (position, event) -> {
                    Map<String, @Nullable Object> item = MonitorForms.EVENT.json(event);
                    item.put("position", position.text());
                    items.add(item);
                });
        return new Fields(new TreeMap<>(Map.of("items", items, "unanswered", unanswered)));
    }

    private static FoundEvents read(Fields answer) {
        NavigableMap<EventPosition, MonitorEvent> events = new TreeMap<>();
        for (Fields item : answer.objects("items")) {
            events.put(EventPosition.parse(item.text("position")), MonitorForms.EVENT.read(item));
        }
        return new FoundEvents(events, answer.texts("unanswered"));
    }
}
