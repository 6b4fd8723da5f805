package io.mpreg.engine.queue.state;

import io.mpreg.engine.queue.spi.ConsumerName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Copies that wait for consumers that are away. Guarded by the queue's lock. */
final class AwayCopies {

    private final Map<ConsumerName, Set<Copy.Awaited>> byName = new LinkedHashMap<>(0);

    void add(Copy.Awaited copy) {
        byName.computeIfAbsent(copy.name(), name -> new LinkedHashSet<>()).add(copy);
    }

    void remove(Copy.Awaited copy) {
        ConsumerName name = copy.name();
        Set<Copy.Awaited> copies = byName.get(name);
        if (copies != null && copies.remove(copy) && copies.isEmpty()) {
            byName.remove(name);
        }
    }

    /** Returns the copies for a consumer in the order in which they began to wait. */
    List<Copy.Awaited> of(ConsumerName name) {
        return List.copyOf(byName.getOrDefault(name, Set.of()));
    }

    List<Copy> all() {
        List<Copy> all = new ArrayList<>();
        byName.values().forEach(all::addAll);
        return all;
    }
}
