package io.mpreg.engine.queue.spi;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What became of the copies of a message so far, by consumer group.
 *
 * @param finished the groups that are done with it, one bit each
 * @param failed how many deliveries failed
 * @param dead the copies that are dead letters
 * @param acknowledged who acknowledged it, of a message that goes to several
 * @param left who is not an addressee of it any more, of such a message
 */
public record StoredCopies(
        long finished,
        Map<Integer, Integer> failed,
        Map<Integer, DeadLetterCause> dead,
        List<ConsumerName> acknowledged,
        List<ConsumerName> left) {

    /** Nothing happened yet. */
    public static final StoredCopies FRESH = new StoredCopies(0, Map.of(), Map.of());

    public StoredCopies {
        failed = Map.copyOf(failed);
        dead = Map.copyOf(dead);
        acknowledged = List.copyOf(acknowledged);
        left = List.copyOf(left);
    }

    /** What became of the copies of a message that goes to groups. */
    public StoredCopies(
            long finished, Map<Integer, Integer> failed, Map<Integer, DeadLetterCause> buried) {
        this(finished, failed, buried, List.of(), List.of());
    }

    /** The same, with a group that is done. */
    public StoredCopies finished(int group) {
        Map<Integer, DeadLetterCause> next = new HashMap<>(dead);
        next.remove(group);
        return new StoredCopies(finished | 1L << group, failed, next, acknowledged, left);
    }

    /** The same, with that many failed deliveries of a copy. */
    public StoredCopies failed(int group, int times) {
        Map<Integer, Integer> counts = new HashMap<>(failed);
        counts.put(group, times);
        return new StoredCopies(finished, counts, dead, acknowledged, left);
    }

    /** The same, with a copy that is a dead letter. */
    public StoredCopies dead(int group, DeadLetterCause cause) {
        Map<Integer, DeadLetterCause> next = new HashMap<>(dead);
        next.put(group, cause);
        return new StoredCopies(finished, failed, next, acknowledged, left);
    }

    /** The same, with one more who acknowledged. */
    public StoredCopies acknowledged(ConsumerName receiver) {
        return new StoredCopies(finished, failed, dead, with(acknowledged, receiver), left);
    }

    /** The same, with one more who is not an addressee any more. */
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
}
