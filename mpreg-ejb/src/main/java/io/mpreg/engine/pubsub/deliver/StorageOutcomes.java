package io.mpreg.engine.pubsub.deliver;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.Ulid;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.PublishReceipt;
import io.mpreg.engine.pubsub.buffer.PersistentMessages;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The queues and persistent durable names that are to keep one publication, and what becomes of it
 * there.
 *
 * <p><b>Threads.</b> Belongs to the thread that publishes until it has named all of them; outcomes
 * come on any thread.
 */
public final class StorageOutcomes {

    /**
     * Who is to keep the message.
     *
     * @param refusing the durable name's subscription, if it did not take the message
     */
    private record Destination(
            boolean isQueue,
            String name,
            CompletableFuture<?> outcome,
            @Nullable Subscriber refusing) {
        @Override
        public String toString() {
            return (isQueue ? "queue '" : "durable name '") + name + "'";
        }
    }

    private final List<Destination> destinations = new ArrayList<>(2);
    private final Map<Subscriber, PersistentMessages.Write> savings = new HashMap<>(2);
    private final List<Subscriber> storedEarlier = new ArrayList<>(0);
    private boolean duplicate;

    /** The message is on its way to the store of a durable name. */
    void saving(Subscriber by, PersistentMessages.Write saving) {
        savings.put(by, saving);
    }

    /**
     * What is on its way to the store of a durable name that is about to take the message; null if
     * nothing is.
     */
    PersistentMessages.@Nullable Write take(Subscriber by) {
        return savings.remove(by);
    }

    /** A durable name has taken the message. */
    void taken(String durable, PersistentMessages.Write saving) {
        destinations.add(new Destination(false, durable, saving.saved(), null));
    }

    /** Lets go of what no durable name has taken. */
    public void discard() {
        savings.values().forEach(saving -> saving.ticket().release());
        savings.clear();
    }

    /** Records that a durable name stored the message before the node restarted. */
    void storedEarlier(Subscriber by, String durable) {
        storedEarlier.add(by);
        destinations.add(
                new Destination(false, durable, CompletableFuture.completedFuture(null), null));
    }

    /**
     * Returns whether a durable name must skip the message, having refused or already stored it.
     */
    boolean skips(Subscriber one) {
        return storedEarlier.contains(one) || refusing().contains(one);
    }

    /** The durable names that did not take the message. */
    public List<Subscriber> refusing() {
        List<Subscriber> all = new ArrayList<>(0);
        for (Destination keeper : destinations) {
            if (keeper.refusing != null) {
                all.add(keeper.refusing);
            }
        }
        return all;
    }

    /** A durable name did not take the message. */
    void refused(Subscriber by, String durable, MpregException why) {
        destinations.add(new Destination(false, durable, CompletableFuture.failedFuture(why), by));
    }

    /** The message is on its way to a queue. */
    public void sending(String queue, CompletableFuture<?> sent) {
        destinations.add(new Destination(true, queue, sent, null));
    }

    /**
     * The message was published before: goes on with the durable names that have taken it.
     *
     * @param again offers it to one that did not take it then
     */
    public void repeat(StorageOutcomes first, Consumer<Subscriber> again) {
        duplicate = true;
        for (Destination keeper : first.destinations) {
            if (keeper.refusing != null) {
                again.accept(keeper.refusing);
            } else if (!keeper.isQueue) {
                destinations.add(keeper);
            }
        }
    }

    /** Completes when all have the message or have refused it. */
    public CompletableFuture<Void> settled() {
        CompletableFuture<?>[] all =
                destinations.stream().map(Destination::outcome).toArray(CompletableFuture[]::new);
        return CompletableFuture.allOf(all).exceptionally(failure -> null);
    }

    /**
     * The receipt, once it is {@link #settled}.
     *
     * @throws MpregException if one of them did not take it; it names those that did
     */
    public PublishReceipt receipt(Publication publication, PublishReceipt plain) {
        List<Destination> having = new ArrayList<>(destinations.size());
        Map<Destination, MpregException> failures = new LinkedHashMap<>(0);
        for (Destination keeper : destinations) {
            MpregException failure = failure(keeper.outcome);
            if (failure == null) {
                having.add(keeper);
            } else if (!keeper.isQueue || failure.code() != ErrorCode.NOT_FOUND) {
                // A queue that was deleted meanwhile is none that has to keep it.
                failures.put(keeper, failure);
            }
        }
        if (!failures.isEmpty()) {
            throw failure(publication.topic(), plain.messageId(), having, failures);
        }
        return plain.keptBy(names(having, true), names(having, false), duplicate);
    }

    private static List<String> names(List<Destination> keepers, boolean queues) {
        return keepers.stream()
                .filter(keeper -> keeper.isQueue == queues)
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
            List<Destination> having,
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
                        + (having.isEmpty() ? "" : "; it was kept by " + having)
                        + ". Publish it again with this messageId; with EXACTLY_ONCE it is one"
                        + " message for all who have it already";
        Map<String, Object> details = new LinkedHashMap<>(why.details());
        details.put("messageId", id.toString());
        details.put("topic", topic);
        details.put("queues", names(having, true));
        details.put("durables", names(having, false));
        Map<String, String> refused = new LinkedHashMap<>();
        failures.forEach((keeper, failure) -> refused.put(keeper.name, failure.code().id()));
        details.put("refused", refused);
        return why.code() == ErrorCode.LIMIT_REACHED
                ? MpregLimitException.refusal(text, details)
                : MpregException.of(why.code(), text, details, why);
    }
}
