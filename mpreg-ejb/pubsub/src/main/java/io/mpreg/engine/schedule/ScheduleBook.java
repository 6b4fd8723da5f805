package io.mpreg.engine.schedule;

import io.mpreg.api.Payload;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.registry.spi.Registry;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * The schedules in this node's copy of the registry, by name.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class ScheduleBook {

    /** The approximate heap of a schedule beside its payload, with its state at the leader. */
    private static final int SCHEDULE_BYTES = 1_500;

    private final Registry registry;
    private final MemoryBudget budget;
    private final MemoryAccount memory;
    private final NavigableMap<String, StoredSchedule> all = new ConcurrentSkipListMap<>();
    private final List<Consumer<String>> listeners = new CopyOnWriteArrayList<>();

    ScheduleBook(Registry registry, MemoryBudget budget) {
        this.registry = registry;
        this.budget = budget;
        this.memory = budget.account("schedules");
        registry.watch(StoredSchedule.KIND, this::changed);
        registry.watch(Position.KIND, name -> {});
    }

    private void changed(String name) {
        StoredSchedule now =
                registry.find(StoredSchedule.KIND, name).map(StoredSchedule::of).orElse(null);
        StoredSchedule before = now == null ? all.remove(name) : all.put(name, now);
        memory.add(now == null ? 0 : bytes(now.payload()));
        memory.release(before == null ? 0 : bytes(before.payload()));
        listeners.forEach(listener -> listener.accept(name));
    }

    private static long bytes(Payload payload) {
        return SCHEDULE_BYTES + (long) payload.size();
    }

    /** Adds a listener for the names that change, and returns the action that removes it. */
    Runnable listen(Consumer<String> listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    Optional<StoredSchedule> find(String name) {
        return Optional.ofNullable(all.get(name));
    }

    /** Returns the schedules whose names follow a text, in their order. */
    Collection<StoredSchedule> after(String name) {
        return all.tailMap(name, false).values();
    }

    int size() {
        return all.size();
    }

    /** Returns the position that the leader has committed, or the one that it will begin with. */
    Position position(StoredSchedule schedule, long now) {
        return Position.of(
                schedule, registry.find(Position.KIND, schedule.name()).map(Position::of), now);
    }

    /** Throws unless the memory has room for a schedule, here and in the registry's copy. */
    void checkMemory(Payload payload) {
        long bytes = 3 * bytes(payload);
        if (!memory.reserve(bytes)) {
            throw budget.refusal("the schedule");
        }
        memory.release(bytes);
    }
}
