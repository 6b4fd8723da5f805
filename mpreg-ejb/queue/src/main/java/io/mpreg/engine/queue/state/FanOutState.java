package io.mpreg.engine.queue.state;

import io.mpreg.api.Guarantee;
import io.mpreg.engine.queue.spi.Addressee;
import io.mpreg.engine.queue.spi.ConsumerName;
import io.mpreg.engine.queue.spi.DeadLetterCause;
import io.mpreg.engine.queue.spi.Failures;
import io.mpreg.engine.queue.spi.StoredCopies;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The progress of one BROADCAST or QUORUM message. Guarded by the queue's lock. */
final class FanOutState extends Copy.Siblings {

    /** The limit of addressees, and of consumers whose failures outlast their stay. */
    static final int MAX_NAMES = 1024;

    private static final int SWEEP_EVERY = 64;

    final Copy original;

    /** True if the message was sent with addressees. */
    final boolean addressed;

    /** The addressees that are not done. Each has exactly one copy after the fan-out. */
    final Map<ConsumerName, Addressee> expected = new LinkedHashMap<>(0);

    final Set<Copy.Awaited> awaited = new LinkedHashSet<>(0);

    /** The failed deliveries by consumer. Its next copy goes on from them. */
    final Map<ConsumerName, Failures> failures = new HashMap<>(0);

    /** The cause with which a copy has failed for good, if one has. */
    @Nullable DeadLetterCause failure;

    private final Map<ConsumerState, Copy.Directed> directed = new LinkedHashMap<>(0);
    private final Map<ConsumerName, Integer> copiesByName = new HashMap<>(0);

    /** The consumers that have acknowledged or declined since the node started. */
    private final Set<ConsumerState> done = new HashSet<>(0);

    private final Set<ConsumerName> acknowledged = new HashSet<>(0);
    private int acknowledgements;

    FanOutState(Copy original, List<Addressee> addressees, StoredCopies stored) {
        super(0);
        this.original = original;
        this.addressed = !addressees.isEmpty();
        failures.putAll(stored.failedAt());
        acknowledged.addAll(stored.acknowledged());
        acknowledgements = stored.acknowledged().size();
        for (Addressee addressee : addressees) {
            ConsumerName name = addressee.name();
            if (!acknowledged.contains(name) && !stored.left().contains(name)) {
                expected.put(name, addressee);
            }
        }
    }

    boolean hasEnded() {
        return original.state.hasEnded();
    }

    boolean isAcknowledgedBroadcast() {
        return original.terms.guarantee() == Guarantee.BROADCAST && acknowledgements > 0;
    }

    boolean hasQuorum() {
        return original.terms.guarantee() == Guarantee.QUORUM
                && acknowledgements >= original.terms.requiredAcks();
    }

    void add(Copy.Directed copy) {
        directed.put(copy.target, copy);
        copiesByName.merge(copy.target.name, 1, Integer::sum);
    }

    void remove(Copy.Directed copy) {
        if (directed.remove(copy.target, copy)) {
            copiesByName.computeIfPresent(
                    copy.target.name, (name, count) -> count == 1 ? null : count - 1);
        }
    }

    Copy.@Nullable Directed copy(ConsumerState consumer) {
        return directed.get(consumer);
    }

    List<Copy.Personal> waitingCopies() {
        List<Copy.Personal> all = new ArrayList<>(directed.values());
        all.removeIf(copy -> !copy.isWaiting());
        all.addAll(awaited);
        return all;
    }

    /**
     * Counts an acknowledgement and returns the name to store for it. The id is empty if another
     * consumer of the message has the same name.
     */
    ConsumerName acknowledge(Copy.Directed copy) {
        ConsumerName name = copy.target.name;
        if (copy.addressee == null && isAmbiguous(name)) {
            name = new ConsumerName(name.group(), "");
        }
        acknowledgements++;
        acknowledged.add(name);
        done.add(copy.target);
        return name;
    }

    private boolean isAmbiguous(ConsumerName name) {
        return acknowledged.contains(name)
                || expected.containsKey(name)
                || copiesByName.getOrDefault(name, 0) > 1;
    }

    /** Records that a consumer's selector skips the message. */
    void declined(ConsumerState consumer) {
        done.add(consumer);
        // A message that no selector matches can outlast any number of consumers, and each is added
        // to this set. Remove the ended consumers from time to time, so that the set stays small.
        if (done.size() % SWEEP_EVERY == 0) {
            done.removeIf(ConsumerState::isGone);
        }
    }

    /** Returns whether the consumer has acknowledged or declined the message. */
    boolean isDone(ConsumerState consumer) {
        return done.contains(consumer) || acknowledged.contains(consumer.name);
    }

    /** Notes a consumer's failures; returns false if too many other consumers have failed. */
    boolean remember(ConsumerName name, Failures latest) {
        boolean fits = failures.size() < MAX_NAMES || failures.containsKey(name);
        if (fits) {
            failures.put(name, latest);
        }
        return fits;
    }

    /**
     * Returns the age at which a consumer first failed to decode the message, or else the given
     * one. A consumer may come back under another name.
     */
    long unreadableSince(long age) {
        return failures.values().stream()
                .flatMapToLong(one -> one.unreadableSince().stream())
                .min()
                .orElse(age);
    }

    Failures failuresOf(ConsumerName name) {
        return failures.getOrDefault(name, Failures.NONE);
    }

    /** Waits for a further addressee, up to the limit. */
    void expect(Addressee addressee) {
        if (expected.size() < MAX_NAMES) {
            expected.putIfAbsent(addressee.name(), addressee);
        }
    }

    /** Stops waiting for an addressee. */
    void forget(@Nullable Addressee addressee) {
        if (addressee != null) {
            expected.remove(addressee.name());
        }
    }

    /** Returns a name for each acknowledgement, as it is stored. */
    List<ConsumerName> acknowledgedBy() {
        List<ConsumerName> all = new ArrayList<>(acknowledged);
        all.addAll(Collections.nCopies(acknowledgements - all.size(), new ConsumerName("", "")));
        return all;
    }
}
