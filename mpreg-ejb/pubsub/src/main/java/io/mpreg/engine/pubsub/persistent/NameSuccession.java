package io.mpreg.engine.pubsub.persistent;

import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.pubsub.spi.SubscriptionTerms;
import io.mpreg.engine.queue.spi.client.SubscriptionQueues;
import io.mpreg.wire.name.ArchiveName;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Chooses the persistent name that an application takes over from its versions.
 *
 * <p><b>Threads.</b> Thread-safe. A choice blocks for other nodes.
 */
public final class NameSuccession {
    /**
     * Of the names that collect the same, the one that was read last has the shortest backlog.
     * After a rollback, that is not the highest version's.
     */
    private static final Comparator<Candidate> READ_LAST_FIRST =
            Comparator.comparing(Candidate::collectsOtherwise)
                    .thenComparingLong(Candidate::backlog)
                    .thenComparing(Candidate::owner, ArchiveName.BY_VERSION.reversed());

    private record Candidate(String owner, boolean collectsOtherwise, long backlog) {}

    private final SubscriptionQueues queues;
    private final NameDirectory directory;

    NameSuccession(SubscriptionQueues queues, NameDirectory directory) {
        this.queues = queues;
        this.directory = directory;
    }

    /** Returns the owner of the name that a subscriber continues; empty if no version has one. */
    public Optional<String> owner(Caller heir, SubscriptionSpec spec, SubscriptionTerms terms) {
        String durable = spec.durable().orElseThrow();
        if (spec.persistent()) {
            queues.awaitDefinition(new PersistentName(heir.owner(), durable).queue());
        }
        List<NameReceiver> all = directory.of(heir, durable);
        Set<String> owners = all.stream().map(one -> one.name.owner()).collect(Collectors.toSet());
        if (owners.stream().allMatch(heir.owner()::equals)) {
            return owners.stream().findAny();
        }
        return Optional.of(
                queues.standing()
                        .inherit(
                                heir.owner(),
                                durable,
                                () ->
                                        owners.size() == 1
                                                ? owners.iterator().next()
                                                : readLast(all, terms)));
    }

    private String readLast(List<NameReceiver> all, SubscriptionTerms terms) {
        return all.stream()
                .map(
                        one ->
                                new Candidate(
                                        one.name.owner(),
                                        !NameDirectory.coverAlike(one.terms(), terms),
                                        backlog(one)))
                .min(READ_LAST_FIRST)
                .orElseThrow()
                .owner;
    }

    /* The node of one instance may never return. */
    private long backlog(NameReceiver queue) {
        return directory.isInstanceAway(queue) ? Long.MAX_VALUE : queues.depth(queue.queue());
    }
}
