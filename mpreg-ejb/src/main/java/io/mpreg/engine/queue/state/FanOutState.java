package io.mpreg.engine.queue.state;

import io.mpreg.engine.queue.live.LocalConsumer;
import io.mpreg.engine.queue.spi.Addressee;
import io.mpreg.engine.queue.spi.ConsumerName;
import io.mpreg.engine.queue.spi.DeadLetterCause;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What the copies of one message have in common. Guarded by the queue's lock. */
final class FanOutState {

    /** Copies that wait or are in flight. */
    int active;

    /** Of these, those in flight. */
    int inFlight;

    /** Copies that are dead letters. */
    int dead;

    /** Why a directed copy could not be delivered, once that happened. */
    @Nullable DeadLetterCause failure;

    /** The consumers that acknowledged directed copies since the node started. */
    final Set<LocalConsumer> done = new HashSet<>(0);

    /** How many directed copies were acknowledged. */
    int acknowledgements;

    private final Set<ConsumerName> acknowledged = new HashSet<>(0);

    /** Whether it is known to whom the message was addressed. */
    boolean addressed;

    /** The addressees that are not done with it; each has a copy once there are copies. */
    final Map<ConsumerName, Addressee> expected = new HashMap<>(0);

    /** The copies of those who are away. */
    final Set<Copy.Awaited> awaited = new HashSet<>(0);

    /** Whether the message as a whole is done. */
    boolean over;

    /** The message itself where its copies are directed. */
    @Nullable Copy original;

    /** The directed copies that are not done. */
    private final Map<LocalConsumer, Copy.Directed> copies = new LinkedHashMap<>(0);

    /** How many copies there are for consumers of the same name. */
    private final Map<ConsumerName, Integer> namesakes = new HashMap<>(0);

    /** Files a directed copy. */
    void add(Copy.Directed copy) {
        copies.put(copy.target, copy);
        namesakes.merge(copy.target.receiver(), 1, Integer::sum);
    }

    /** A directed copy is done. */
    void remove(Copy.Directed copy) {
        if (copies.remove(copy.target, copy)) {
            namesakes.computeIfPresent(
                    copy.target.receiver(), (name, count) -> count == 1 ? null : count - 1);
        }
    }

    /** The copies that are not done. */
    List<Copy.Directed> copies() {
        return new ArrayList<>(copies.values());
    }

    /** The copy for a consumer, if it is not done. */
    Copy.@Nullable Directed copy(LocalConsumer consumer) {
        return copies.get(consumer);
    }

    /** Whether somebody else of that name has a copy, or had one, or is expected. */
    boolean isTaken(ConsumerName receiver) {
        return acknowledged.contains(receiver)
                || expected.containsKey(receiver)
                || namesakes.getOrDefault(receiver, 0) > 1;
    }

    /** A directed copy was acknowledged. */
    void acknowledge(ConsumerName receiver) {
        acknowledgements++;
        acknowledged.add(receiver);
    }

    /** Whether that consumer has acknowledged the message. */
    boolean isDone(LocalConsumer consumer) {
        return done.contains(consumer) || acknowledged.contains(consumer.receiver());
    }

    /** Expects nothing more of an addressee, if it is one. */
    void forget(@Nullable Addressee addressee) {
        if (addressee != null) {
            expected.remove(addressee.name());
        }
    }

    /** Whether something of the message waits. */
    boolean waits() {
        return active > inFlight;
    }
}
