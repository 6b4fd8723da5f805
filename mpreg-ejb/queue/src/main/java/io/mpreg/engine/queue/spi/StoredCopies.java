package io.mpreg.engine.queue.spi;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The stored progress of a message's copies. The update methods return a new value.
 *
 * @param finished the groups that are done, one bit each
 * @param failed the failed deliveries by group
 * @param dead the dead letters by group
 * @param acknowledged the consumers that have acknowledged a BROADCAST or QUORUM
 * @param left the consumers that are no longer its addressees
 * @param failedAt its failed deliveries by consumer
 * @param held the holds by group; an empty one has been rolled back, and overrides earlier progress
 * @param edit the content that an operator has given the message
 */
public record StoredCopies(
        long finished,
        Map<Integer, Failures> failed,
        Map<Integer, DeadLetterCause> dead,
        List<ConsumerName> acknowledged,
        List<ConsumerName> left,
        Map<ConsumerName, Failures> failedAt,
        Map<Integer, Optional<StoredHold>> held,
        Optional<MessageEdit> edit) {

    /** The progress of a new message. */
    public static final StoredCopies FRESH =
            new StoredCopies(
                    0,
                    Map.of(),
                    Map.of(),
                    List.of(),
                    List.of(),
                    Map.of(),
                    Map.of(),
                    Optional.empty());

    public StoredCopies {
        failed = Map.copyOf(failed);
        dead = Map.copyOf(dead);
        acknowledged = List.copyOf(acknowledged);
        left = List.copyOf(left);
        failedAt = Map.copyOf(failedAt);
        held = Map.copyOf(held);
    }

    /** Marks a group as done. */
    public StoredCopies finished(int group) {
        Map<Integer, DeadLetterCause> next = new HashMap<>(dead);
        next.remove(group);
        return new StoredCopies(
                finished | 1L << group,
                failed,
                next,
                acknowledged,
                left,
                failedAt,
                without(held, 1L << group),
                edit);
    }

    /** Sets a group's failed deliveries. */
    public StoredCopies failed(int group, Failures failures) {
        return new StoredCopies(
                finished,
                with(failed, Map.of(group, failures)),
                dead,
                acknowledged,
                left,
                failedAt,
                held,
                edit);
    }

    /** Sets the failed deliveries of a BROADCAST or QUORUM to one consumer. */
    public StoredCopies failed(ConsumerName receiver, Failures failures) {
        return new StoredCopies(
                finished,
                failed,
                dead,
                acknowledged,
                left,
                with(failedAt, Map.of(receiver, failures)),
                held,
                edit);
    }

    /** Marks a group's copy as a dead letter. */
    public StoredCopies dead(int group, DeadLetterCause cause) {
        return new StoredCopies(
                finished,
                failed,
                with(dead, Map.of(group, cause)),
                acknowledged,
                left,
                failedAt,
                held,
                edit);
    }

    /** Adds an acknowledgement. */
    public StoredCopies acknowledged(ConsumerName receiver) {
        return new StoredCopies(
                finished,
                failed,
                dead,
                with(acknowledged, List.of(receiver)),
                left,
                failedAt,
                held,
                edit);
    }

    /** Marks an addressee as having left. */
    public StoredCopies left(ConsumerName receiver) {
        return new StoredCopies(
                finished,
                failed,
                dead,
                acknowledged,
                with(left, List.of(receiver)),
                failedAt,
                held,
                edit);
    }

    /** Adds an edit. */
    public StoredCopies edited(MessageEdit later) {
        return new StoredCopies(
                finished,
                failed,
                dead,
                acknowledged,
                left,
                failedAt,
                held,
                Optional.of(editWith(later)));
    }

    private MessageEdit editWith(MessageEdit later) {
        return edit.map(earlier -> earlier.and(later)).orElse(later);
    }

    /** Sets the hold of a group's copy. */
    public StoredCopies held(int group, StoredHold hold) {
        return holding(group, Optional.of(hold));
    }

    /** Ends the hold of a group's copy, which waits again. */
    public StoredCopies unheld(int group) {
        return holding(group, Optional.empty());
    }

    private StoredCopies holding(int group, Optional<StoredHold> hold) {
        return new StoredCopies(
                finished,
                failed,
                dead,
                acknowledged,
                left,
                failedAt,
                with(held, Map.of(group, hold)),
                edit);
    }

    /** Returns the hold of a group's copy. */
    public Optional<StoredHold> hold(int group) {
        return held.isEmpty() ? Optional.empty() : held.getOrDefault(group, Optional.empty());
    }

    /** Returns the groups whose copies are held, one bit each. */
    public long heldGroups() {
        return held.isEmpty()
                ? 0
                : held.keySet().stream()
                        .filter(group -> hold(group).isPresent())
                        .mapToLong(group -> 1L << group)
                        .sum();
    }

    private static <V> Map<Integer, V> without(Map<Integer, V> byGroup, long groups) {
        if (byGroup.isEmpty()) {
            return byGroup;
        }
        Map<Integer, V> rest = new HashMap<>(byGroup);
        rest.keySet().removeIf(group -> (groups & 1L << group) != 0);
        return rest;
    }

    private static List<ConsumerName> with(List<ConsumerName> some, List<ConsumerName> more) {
        return Stream.concat(some.stream(), more.stream()).toList();
    }

    private static <K, V> Map<K, V> with(Map<K, V> some, Map<K, V> later) {
        Map<K, V> all = new HashMap<>(some);
        all.putAll(later);
        return all;
    }

    /** Returns the groups whose copies are dead letters, one bit each. */
    public long deadGroups() {
        return dead.isEmpty() ? 0 : dead.keySet().stream().mapToLong(group -> 1L << group).sum();
    }

    /** Adds later progress. */
    public StoredCopies and(StoredCopies later) {
        Map<Integer, DeadLetterCause> letters = with(dead, later.dead);
        letters.keySet().removeIf(group -> group >= 0 && (later.finished & 1L << group) != 0);
        return new StoredCopies(
                finished | later.finished,
                with(failed, later.failed),
                letters,
                with(acknowledged, later.acknowledged),
                with(left, later.left),
                with(failedAt, later.failedAt),
                without(later.held.isEmpty() ? held : with(held, later.held), later.finished),
                later.edit.map(this::editWith).or(() -> edit));
    }
}
