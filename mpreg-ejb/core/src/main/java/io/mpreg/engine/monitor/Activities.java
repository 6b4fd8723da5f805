package io.mpreg.engine.monitor;

import io.mpreg.api.MpregSystem;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * The sources of the operations under way. A source reads its system's state on demand, so
 * operations need not register.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class Activities {

    private final Map<MpregSystem, Consumer<Consumer<Activity>>> sources =
            new ConcurrentHashMap<>();

    /** Adds a source, which passes each operation to its argument. */
    public void add(MpregSystem system, Consumer<Consumer<Activity>> source) {
        sources.merge(system, source, Consumer::andThen);
    }

    public void forEach(MpregSystem system, Consumer<Activity> sink) {
        sources.getOrDefault(system, none -> {}).accept(sink);
    }
}
