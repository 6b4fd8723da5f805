package io.mpreg.engine.queue.spi;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The stored progress of a message's copies. The update methods return a new value.
 *
 * @param finished the groups that are done, one bit each
 * @param failed the number of failed deliveries by group
 * @param dead the dead letters by group
 * @param acknowledged the consumers that have acknowledged a BROADCAST or QUORUM
 * @param left the consumers that are no longer its addressees
 */
public record StoredCopies(
        long finished,
        Map<Integer, Integer> failed,
        Map<Integer, DeadLetterCause> dead,
        List<ConsumerName> acknowledged,
        List<ConsumerName> left) {

    /** The progress of a new message. */
    public static final StoredCopies FRESH = new StoredCopies(0, Map.of(), Map.of());

    public StoredCopies {
        failed = Map.copyOf(failed);
        dead = Map.copyOf(dead);
        acknowledged = List.copyOf(acknowledged);
        left = List.copyOf(left);
    }

    /** Creates the progress of a message that has a copy for each group. */
    public StoredCopies(
            long finished, Map<Integer, Integer> failed, Map<Integer, DeadLetterCause> buried) {
        this(finished, failed, buried, List.of(), List.of());
    }

    /** Marks a group as done. */
    public StoredCopies finished(int group) {
        Map<Integer, DeadLetterCause> next = new HashMap<>(dead);
        next.remove(group);
        return new StoredCopies(finished | 1L << group, failed, next, acknowledged, left);
    }

    /** Sets a group's number of failed deliveries. */
    public StoredCopies failed(int group, int times) {
        Map<Integer, Integer> counts = new HashMap<>(failed);
        counts.put(group, times);
        return new StoredCopies(finished, counts, dead, acknowledged, left);
    }

    /** Marks a group's copy as a dead letter. */
    public StoredCopies dead(int group, DeadLetterCause cause) {
        Map<Integer, DeadLetterCause> next = new HashMap<>(dead);
        next.put(group, cause);
        return new StoredCopies(finished, failed, next, acknowledged, left);
    }

    /** Adds an acknowledgement. */
    public StoredCopies acknowledged(ConsumerName receiver) {
        return new StoredCopies(finished, failed, dead, with(acknowledged, receiver), left);
    }

    /** Marks an addressee as having left. */
    public StoredCopies left(ConsumerName receiver) {
        return new StoredCopies(finished, failed, dead, acknowledged, with(left, receiver));
    }

    private static List<ConsumerName> with(List<ConsumerName> some, ConsumerName another) {
        return Stream.concat(some.stream(), Stream.of(another)).toList();
    }

    /** Returns the groups whose copies are dead letters, one bit each. */
    public long deadGroups() {
        return dead.isEmpty() ? 0 : dead.keySet().stream().mapToLong(group -> 1L << group).sum();
    }

    /** Adds later progress. */
    public StoredCopies and(StoredCopies later) {
        Map<Integer, Integer> counts = new HashMap<>(failed);
        counts.putAll(later.failed);
        Map<Integer, DeadLetterCause> letters = new HashMap<>(dead);
        letters.putAll(later.dead);
        letters.keySet().removeIf(group -> group >= 0 && (later.finished & 1L << group) != 0);
        return new StoredCopies(
                finished | later.finished,
                counts,
                letters,
                Stream.concat(acknowledged.stream(), later.acknowledged.stream()).toList(),
                Stream.concat(left.stream(), later.left.stream()).toList());
    }
}
