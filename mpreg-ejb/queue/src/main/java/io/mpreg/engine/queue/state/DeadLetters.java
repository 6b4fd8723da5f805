package io.mpreg.engine.queue.state;

import io.mpreg.api.Ulid;
import io.mpreg.api.queue.ExceptionText;
import io.mpreg.engine.queue.capacity.QueueCapacity;
import io.mpreg.engine.queue.spi.DeadLetterCause;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The dead letters of a queue. Guarded by the queue's lock. */
public final class DeadLetters {

    // Causes stay on the heap and in the snapshots of replicas, so the stacks have limits. One
    // fault or group must not use up the room of the next.
    static final int MAX_STACKS = 256;
    private static final int MAX_EQUAL_STACKS = 32;
    private static final int RESERVED_STACKS = 8;
    private static final int MAX_REMARK = 80;
    private static final String NO_STACK = "(not kept: ";

    /** The dead letters of each group that has any, by reference. */
    private final Map<Integer, Map<Long, Dead>> byGroup = new LinkedHashMap<>(0);

    private final List<Dead> withStack = new ArrayList<>(0);
    private int size;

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
        capacity.countDead(drops ? 0 : Math.max(0, size - limit));
    }

    /**
     * Returns a cause for a new dead letter, with a remark in place of a stack that has no room.
     */
    DeadLetterCause bounded(int group, DeadLetterCause cause) {
        if (!hasStack(cause)
                || withStack.stream().filter(one -> one.copy.group() == group).count()
                        < RESERVED_STACKS) {
            return cause;
        }
        List<Dead> equal =
                withStack.stream()
                        .filter(one -> one.cause.exception().equals(cause.exception()))
                        .toList();
        if (equal.size() < MAX_EQUAL_STACKS && withStack.size() < MAX_STACKS) {
            return cause;
        }
        String why =
                equal.isEmpty()
                        ? MAX_STACKS + " other dead letters of the queue have stacks"
                        : "it equals the stack of dead letter " + equal.get(0).copy.id();
        return cause.with(
                new ExceptionText(cause.exception().orElseThrow().type(), NO_STACK + why + ")"));
    }

    private static boolean hasStack(DeadLetterCause cause) {
        return cause.exception()
                .map(ExceptionText::stack)
                .filter(
                        stack ->
                                !stack.isEmpty()
                                        && !(stack.startsWith(NO_STACK)
                                                && stack.length() < MAX_REMARK))
                .isPresent();
    }

    /** Returns the exception of the first dead letter of a message. */
    public Optional<ExceptionText> exceptionOf(Ulid id) {
        return after(-1, dead -> dead.copy.id().equals(id), 1).stream()
                .findFirst()
                .flatMap(dead -> dead.cause.exception());
    }

    private Stream<Dead> letters() {
        return byGroup.values().stream().flatMap(some -> some.values().stream());
    }

    private Map<Long, Dead> lettersOf(int group) {
        return byGroup.getOrDefault(group, Map.of());
    }

    /**
     * Adds a dead letter, and returns the one that the limit evicts: the oldest of the group that
     * has the most.
     */
    @Nullable Dead add(Copy copy, DeadLetterCause cause) {
        Dead dead = new Dead(copy, cause, numbers++);
        restore(dead);
        if (!drops || size <= limit) {
            return null;
        }
        Dead oldest =
                Collections.max(byGroup.values(), Comparator.comparingInt(Map::size))
                        .values()
                        .iterator()
                        .next();
        remove(oldest);
        return oldest;
    }

    /** Removes a dead letter; returns false if it is already gone. */
    boolean remove(Dead dead) {
        Map<Long, Dead> some = byGroup.get(dead.copy.group());
        if (some == null || !some.remove(dead.copy.ref, dead)) {
            return false;
        }
        if (some.isEmpty()) {
            byGroup.remove(dead.copy.group());
        }
        if (hasStack(dead.cause)) {
            withStack.remove(dead);
        }
        size--;
        recount();
        return true;
    }

    /** Removes a dead letter for a redrive; returns false if it is gone, or is being edited. */
    public boolean take(Dead dead) {
        return !editing.contains(dead) && remove(dead);
    }

    /** Returns the dead letter of a copy; empty while a redrive or an edit has it. */
    Optional<Dead> of(Copy copy) {
        return Optional.ofNullable(lettersOf(copy.group).get(copy.ref))
                .filter(dead -> !editing.contains(dead));
    }

    /** Puts a dead letter back after a failed redrive. */
    public void restore(Dead dead) {
        byGroup.computeIfAbsent(dead.copy.group(), any -> new LinkedHashMap<>())
                .put(dead.copy.ref, dead);
        if (hasStack(dead.cause)) {
            withStack.add(dead);
        }
        size++;
        recount();
    }

    /** Returns the matching dead letters after a number, in order. */
    public List<Dead> after(long number, Predicate<Dead> wanted, int limit) {
        return letters()
                .filter(dead -> dead.number > number && wanted.test(dead))
                .sorted(Comparator.comparingLong(Dead::number))
                .limit(limit)
                .toList();
    }

    /** Returns the number that the next dead letter gets. */
    long nextNumber() {
        return numbers;
    }

    /** Returns the references of a group's dead letters with an id that came before a number. */
    List<Long> before(long number, int group, Ulid id) {
        return lettersOf(group).values().stream()
                .takeWhile(dead -> dead.number < number)
                .filter(dead -> dead.copy.id().equals(id))
                .map(dead -> dead.copy.ref)
                .toList();
    }

    boolean isTwiceTheLimit(ConsumerGroup group) {
        return size(group) >= 2L * limit;
    }

    int size(ConsumerGroup group) {
        return lettersOf(group.bit).size();
    }

    int size() {
        return size;
    }

    /** Returns all dead letters, in the order of their arrival. */
    public List<Dead> all() {
        return letters().sorted(Comparator.comparingLong(Dead::number)).toList();
    }

    /**
     * A dead letter.
     *
     * @param number its position in the order of arrival
     */
    public record Dead(Copy copy, DeadLetterCause cause, long number) {}
}
