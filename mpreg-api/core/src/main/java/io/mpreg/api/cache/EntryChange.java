package io.mpreg.api.cache;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A conditional change of one entry, for {@link CacheClient#apply}.
 *
 * <pre>{@code
 * boolean locked = locks.apply("report",
 *         EntryChange.put(me).ifAbsent().createdLifetime(Duration.ofSeconds(30))).applied();
 * boolean released = locks.apply("report", EntryChange.remove().ifEqual(me)).applied();
 * }</pre>
 *
 * <p>A lifetime counts from the change; 0 is no limit.
 *
 * @param value the value of {@link Action#PUT}; otherwise null
 * @param expected the value of {@link Condition#EQUAL}; otherwise null
 * @param createdLifetime the lifetime of an entry that the change creates; empty for the region's
 * @param updatedLifetime the new lifetime of an entry that exists; empty to keep its own
 * @param renews whether an entry that exists gets the lifetime of a created one instead, as with a
 *     plain put
 * @since 0.3
 */
public record EntryChange(
        Action action,
        @Nullable Object value,
        Condition condition,
        @Nullable Object expected,
        Optional<Duration> createdLifetime,
        Optional<Duration> updatedLifetime,
        boolean renews) {

    /** The effect of a change whose condition holds. */
    public enum Action {
        /** Writes the value. An existing entry keeps its tags and dependencies. */
        PUT,
        /** Removes the entry, if there is one, and its dependents. */
        REMOVE,
        /** Leaves the value as it is. */
        KEEP
    }

    /** The state that a change expects of its key. */
    public enum Condition {
        /** Any state. */
        ANY,
        /** The key has no entry. */
        ABSENT,
        /** The key has an entry. */
        PRESENT,
        /** The key has an entry with the content type and the bytes of the expected value. */
        EQUAL
    }

    public EntryChange {
        Objects.requireNonNull(action, "action");
        Objects.requireNonNull(condition, "condition");
        Objects.requireNonNull(createdLifetime, "createdLifetime");
        Objects.requireNonNull(updatedLifetime, "updatedLifetime");
    }

    /** Returns the change that writes a value. */
    public static EntryChange put(@Nullable Object value) {
        return of(Action.PUT, value);
    }

    /** Returns the change that removes the entry. */
    public static EntryChange remove() {
        return of(Action.REMOVE, null);
    }

    /** Returns the change that reads the cluster's value, and may give it a new lifetime. */
    public static EntryChange keep() {
        return of(Action.KEEP, null);
    }

    private static EntryChange of(Action action, @Nullable Object value) {
        return new EntryChange(
                action, value, Condition.ANY, null, Optional.empty(), Optional.empty(), false);
    }

    /** Returns this change with the condition {@link Condition#ABSENT}. */
    public EntryChange ifAbsent() {
        return when(Condition.ABSENT, null);
    }

    /** Returns this change with the condition {@link Condition#PRESENT}. */
    public EntryChange ifPresent() {
        return when(Condition.PRESENT, null);
    }

    /** Returns this change with the condition {@link Condition#EQUAL}. */
    public EntryChange ifEqual(@Nullable Object other) {
        return when(Condition.EQUAL, other);
    }

    private EntryChange when(Condition next, @Nullable Object other) {
        return new EntryChange(
                action, value, next, other, createdLifetime, updatedLifetime, renews);
    }

    /** Returns this change with a lifetime for an entry that it creates. */
    public EntryChange createdLifetime(Duration life) {
        return new EntryChange(
                action, value, condition, expected, Optional.of(life), updatedLifetime, renews);
    }

    /** Returns this change with a new lifetime for an entry that exists. */
    public EntryChange updatedLifetime(Duration life) {
        return new EntryChange(
                action, value, condition, expected, createdLifetime, Optional.of(life), renews);
    }

    /** Returns this write, which gives an existing entry the lifetime of a created one. */
    public EntryChange renewed() {
        return new EntryChange(
                action, value, condition, expected, createdLifetime, updatedLifetime, true);
    }
}
