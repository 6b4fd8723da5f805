package io.mpreg.engine.queue.state;

import io.mpreg.engine.queue.capacity.QueueCapacity;
import io.mpreg.engine.queue.spi.DeadLetterCause;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The dead letters of a queue. Guarded by the queue's lock. */
public final class DeadLetters {

    private final Map<Key, Dead> letters = new LinkedHashMap<>(0);

    /** The dead letters whose edits are being stored. */
    final Set<Dead> editing = new HashSet<>(0);

    private final int limit;
    private final boolean drops;
    private final QueueCapacity capacity;
    private long numbers;

    DeadLetters(QueueEngineSettings limits, QueueCapacity capacity) {
        this.limit = limits.maxDeadLetters();
        this.drops = limits.dropsDeadLetters();
        this.capacity = capacity;
    }

    private void recount() {
        capacity.countDead(drops ? 0 : Math.max(0, letters.size() - limit));
    }

    /** Adds a dead letter, and returns the oldest one if the limit evicts it. */
    @Nullable Dead add(Copy copy, DeadLetterCause cause) {
        Dead dead = new Dead(copy, cause, numbers++);
        letters.put(Key.of(copy), dead);
        recount();
        if (!drops || letters.size() <= limit) {
            return null;
        }
        Dead oldest = letters.values().iterator().next();
        letters.remove(Key.of(oldest.copy));
        return oldest;
    }

    /** Removes a dead letter; returns false if it is already gone. */
    boolean remove(Dead dead) {
        boolean removed = letters.remove(Key.of(dead.copy), dead);
        recount();
        return removed;
    }

    /** Removes a dead letter for a redrive; returns false if it is gone, or is being edited. */
    public boolean take(Dead dead) {
        return !editing.contains(dead) && remove(dead);
    }

    /** Returns the dead letter of a copy; empty while a redrive or an edit has it. */
    Optional<Dead> of(Copy copy) {
        return Optional.ofNullable(letters.get(Key.of(copy)))
                .filter(dead -> !editing.contains(dead));
    }

    /** Puts a dead letter back after a failed redrive. */
    public void restore(Dead dead) {
        letters.put(Key.of(dead.copy), dead);
        recount();
    }

    /** Returns the matching dead letters after a number, in order. */
    public List<Dead> after(long number, Predicate<Dead> wanted, int limit) {
        return letters.values().stream()
                .filter(dead -> dead.number > number && wanted.test(dead))
                .sorted(Comparator.comparingLong(Dead::number))
                .limit(limit)
                .toList();
    }

    boolean isTwiceTheLimit() {
        return capacity.dead() >= limit;
    }

    int size() {
        return letters.size();
    }

    /** Returns all dead letters, in the order of their arrival. */
    public List<Dead> all() {
        return letters.values().stream().sorted(Comparator.comparingLong(Dead::number)).toList();
    }

    /**
     * A dead letter.
     *
     * @param number its position in the order of arrival
     */
    public record Dead(Copy copy, DeadLetterCause cause, long number) {}

    private record Key(long ref, int group) {
        static Key of(Copy copy) {
            return new Key(copy.ref, copy.group);
        }
    }
}
