package io.mpreg.engine.pubsub.deliver;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.Ulid;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.PublishReceipt;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.cluster.spi.ErrorCodec;
import io.mpreg.engine.pubsub.deliver.StorageReport.Place;
import io.mpreg.engine.queue.spi.client.PublicationProgress;
import io.mpreg.engine.queue.spi.client.SubscriptionQueues.WhenFull;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Collects the outcomes of one guaranteed publication from queues and persistent durable names.
 *
 * <p><b>Threads.</b> Confined to the publishing thread until all destinations are added; outcomes
 * complete on any thread.
 */
public final class StorageOutcomes {

    /** A queue or durable name that must store the message. */
    private record Destination(Place place, String name, CompletableFuture<?> outcome) {
        @Override
        public String toString() {
            return place.name().toLowerCase(Locale.ROOT).replace('_', ' ') + " '" + name + "'";
        }
    }

    /**
     * The part of the outcomes that a duplicate needs. Queues and names deduplicate by themselves.
     */
    public static final class Listeners {
        private static final Listeners NONE = new Listeners(List.of());

        private final List<ListenerWrite> writes;

        private Listeners(List<ListenerWrite> writes) {
            this.writes = List.copyOf(writes);
        }

        public int size() {
            return writes.size();
        }
    }

    /** The write of a listener that stores messages itself. */
    private record ListenerWrite(
            ListenerAdapter listener, CompletableFuture<StorageReport> report) {
        boolean isConfirmed() {
            return report.isDone() && report.join().outcomes().isEmpty();
        }
    }

    private final List<Destination> destinations = new ArrayList<>(2);

    private List<CompletableFuture<StorageReport>> reports = List.of();
    private Predicate<String> excluded = queue -> false;
    private List<ListenerWrite> listeners = List.of();
    private boolean duplicate;
    private WhenFull whenFull = WhenFull.EXCEED;
    private @Nullable Ulid committed;
    private @Nullable PublicationProgress progress;

    /** Sets how the copies meet a full queue, if they have not passed the check for room. */
    public void whenFull(WhenFull way) {
        whenFull = way;
    }

    public WhenFull whenFull() {
        return whenFull;
    }

    /** Makes these the outcomes of a commit's second phase, which update its progress. */
    public void resume(UnifiedMessage message, PublicationProgress earlier) {
        committed = message.id();
        progress = earlier;
    }

    /** Returns whether a queue needs a message, which may also be an event of this dispatch. */
    public boolean isMissing(UnifiedMessage message, String queue) {
        return progress == null || !message.id().equals(committed) || progress.lacks(queue);
    }

    /** Returns the outcome of a copy, which a commit's progress has by then. */
    public CompletableFuture<?> track(String queue, CompletableFuture<?> sent) {
        PublicationProgress known = progress;
        return known == null
                ? sent
                : sent.whenComplete(
                        (stored, why) -> {
                            if (why == null
                                    || ErrorCodec.typed(why).code() == ErrorCode.NOT_FOUND) {
                                known.reached(queue);
                            }
                        });
    }

    /** Returns whether a listener that stores the message itself has failed, once settled. */
    public boolean hasFailedListener() {
        return destinations.stream()
                .anyMatch(one -> one.place == Place.NODE && failure(one.outcome) != null);
    }

    /** Throws as {@link #receipt} does, for a caller that needs no receipt. */
    public void throwRefusal(Publication publication, Ulid id) {
        if (!destinations.isEmpty()) {
            var unused = receipt(publication, new PublishReceipt(id, Optional.empty(), 0));
        }
    }

    /** Sets the queues that get no copy, on any node. */
    public void exclude(Predicate<String> queues) {
        excluded = queues;
    }

    /** Returns whether a bound queue gets no copy. */
    public boolean excludes(String queue) {
        return excluded.test(queue);
    }

    /** Records a send in flight to the queue of a durable name. */
    public void keeping(String durable, CompletableFuture<?> sent) {
        destinations.add(new Destination(Place.DURABLE_NAME, durable, sent));
    }

    /** Records that another node will report its outcomes; the future must not fail. */
    public void expect(CompletableFuture<StorageReport> report) {
        reports = reports.isEmpty() ? new ArrayList<>(2) : reports;
        reports.add(report);
    }

    /** Records the write of a storing listener; the future must not fail. */
    void storing(ListenerAdapter listener, CompletableFuture<StorageReport> report) {
        listeners = listeners.isEmpty() ? new ArrayList<>(1) : listeners;
        listeners.add(new ListenerWrite(listener, report));
        expect(report);
    }

    /** Returns the outcomes for the publisher's node, once they are {@link #settled}. */
    public StorageReport report() {
        return new StorageReport(
                destinations.stream()
                        .map(
                                one ->
                                        new StorageReport.Outcome(
                                                one.place, one.name, failure(one.outcome)))
                        .toList(),
                duplicate);
    }

    private void include(StorageReport report) {
        duplicate |= report.duplicate();
        for (StorageReport.Outcome one : report.outcomes()) {
            MpregException why = one.failure();
            destinations.add(
                    new Destination(
                            one.place(),
                            one.name(),
                            why == null
                                    ? CompletableFuture.completedFuture(null)
                                    : CompletableFuture.failedFuture(why)));
        }
    }

    /** Records a send in flight to a queue. */
    public void sending(String queue, CompletableFuture<?> sent) {
        destinations.add(new Destination(Place.QUEUE, queue, sent));
    }

    /** Marks the message as a duplicate. Listeners that have not confirmed it get it again. */
    public void repeat(Listeners earlier, UnifiedMessage message) {
        duplicate = true;
        for (ListenerWrite write : earlier.writes) {
            if (!write.isConfirmed()) {
                write.listener.store(message);
            }
        }
    }

    /** Returns the writes of the storing listeners, once the message is dispatched. */
    public Listeners ofListeners() {
        return listeners.isEmpty() ? Listeners.NONE : new Listeners(listeners);
    }

    /** Returns a future that completes when every destination has stored or refused the message. */
    public CompletableFuture<Void> settled() {

        CompletableFuture<Void> settled =
                Futures.forAll(destinations, Destination::outcome).exceptionally(failure -> null);
        for (CompletableFuture<StorageReport> report : reports) {
            settled = settled.thenAcceptBoth(report, (before, next) -> include(next));
        }
        return settled;
    }

    /**
     * Returns the receipt, once the outcomes are {@link #settled}.
     *
     * @throws MpregException if a destination failed; the error also names the successful ones
     */
    public PublishReceipt receipt(Publication publication, PublishReceipt plain) {
        List<Destination> stored = new ArrayList<>(destinations.size());
        Map<Destination, MpregException> failures = new LinkedHashMap<>(0);
        for (Destination destination : destinations) {
            MpregException failure = failure(destination.outcome);
            if (failure == null) {
                stored.add(destination);
            } else if (destination.place == Place.NODE || failure.code() != ErrorCode.NOT_FOUND) {
                // Any failure counts, except that of a queue or name deleted meanwhile.
                failures.put(destination, failure);
            }
        }
        if (!failures.isEmpty()) {
            throw failure(publication.topic(), plain.messageId(), stored, failures);
        }
        return plain.keptBy(
                names(stored, Place.QUEUE), names(stored, Place.DURABLE_NAME), duplicate);
    }

    private static List<String> names(List<Destination> destinations, Place place) {
        return destinations.stream()
                .filter(destination -> destination.place == place)
                .map(Destination::name)
                .toList();
    }

    private static @Nullable MpregException failure(CompletableFuture<?> outcome) {
        try {
            outcome.join();
            return null;
        } catch (CompletionException | CancellationException e) {
            Throwable cause = e;
            while (!(cause instanceof MpregException) && cause.getCause() != null) {
                cause = cause.getCause();
            }
            return cause instanceof MpregException known
                    ? known
                    : MpregException.of(ErrorCode.INTERNAL, String.valueOf(cause), Map.of(), cause);
        }
    }

    private static MpregException failure(
            String topic,
            Ulid id,
            List<Destination> stored,
            Map<Destination, MpregException> failures) {
        Map.Entry<Destination, MpregException> first = failures.entrySet().iterator().next();
        MpregException why = first.getValue();
        String text =
                "message "
                        + id
                        + " on '"
                        + topic
                        + "' was not kept by "
                        + first.getKey()
                        + (failures.size() > 1 ? " and " + (failures.size() - 1) + " more" : "")
                        + ": "
                        + why.getMessage()
                        + (stored.isEmpty() ? "" : "; it was kept by " + stored)
                        + ". Publish it again with this messageId; with EXACTLY_ONCE no receiver"
                        + " gets it twice";
        Map<String, Object> details = new LinkedHashMap<>(why.details());
        details.put("messageId", id.toString());
        details.put("topic", topic);
        details.put("queues", names(stored, Place.QUEUE));
        details.put("durables", names(stored, Place.DURABLE_NAME));
        Map<String, String> refused = new LinkedHashMap<>();
        failures.forEach(
                (destination, failure) -> refused.put(destination.name, failure.code().id()));
        details.put("refused", refused);
        return why.code() == ErrorCode.LIMIT_REACHED
                ? MpregLimitException.refusal(text, details)
                : MpregException.of(why.code(), text, details, why);
    }
}
