package io.mpreg.engine.queue.state;

import io.mpreg.engine.queue.spi.ConsumerName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Copies that wait for consumers that are away. Guarded by the queue's lock. */
public final class AwayCopies {

    private final Map<ConsumerName, Set<Copy.Awaited>> byReceiver = new HashMap<>(0);

    void add(Copy.Awaited copy) {
        copy.state = Copy.Place.AWAY;
        byReceiver.computeIfAbsent(copy.addressee.name(), who -> new LinkedHashSet<>()).add(copy);
    }

    void remove(Copy.Awaited copy) {
        ConsumerName who = copy.addressee.name();
        Set<Copy.Awaited> copies = byReceiver.get(who);
        if (copies != null && copies.remove(copy) && copies.isEmpty()) {
            byReceiver.remove(who);
        }
    }

    /** What waits for a consumer, in the order in which it began to. */
    List<Copy.Awaited> of(ConsumerName who) {
        return List.copyOf(byReceiver.getOrDefault(who, Set.of()));
    }

    /** Shows all copies, until somebody has seen enough. */
    public void forEach(Predicate<Copy> sink) {
        byReceiver.values().stream().flatMap(Set::stream).allMatch(sink);
    }

    public List<Copy> all() {
        List<Copy> all = new ArrayList<>();
        byReceiver.values().forEach(all::addAll);
        return all;
    }
}
