package io.mpreg.api.topic;

import io.mpreg.api.Ulid;
import java.util.List;
import java.util.Optional;

/**
 * The outcome of a publication.
 *
 * @param messageId the id of the message
 * @param givenCorrelation the message's correlation id, if it was given one
 * @param matched the number of local subscribers and remote links that matched
 * @param queues the queues that stored it; none for {@link io.mpreg.api.Guarantee#FIRE_AND_FORGET}
 * @param durables the persistent durable names that stored it; likewise none without a guarantee
 * @param duplicate whether this id was already published with {@link
 *     io.mpreg.api.Guarantee#EXACTLY_ONCE}, so that subscribers got only the earlier message
 * @param awaitsCommit whether the message waits for the commit of the caller's transaction. Its
 *     receivers are not yet known then
 * @since 0.1
 */
public record PublishReceipt(
        Ulid messageId,
        Optional<String> givenCorrelation,
        int matched,
        List<String> queues,
        List<String> durables,
        boolean duplicate,
        boolean awaitsCommit) {

    public PublishReceipt {
        // Most receipts name nothing, and copyOf may allocate even for an empty list.
        queues = queues.isEmpty() ? List.of() : List.copyOf(queues);
        durables = durables.isEmpty() ? List.of() : List.copyOf(durables);
    }

    /** Creates the receipt of a message that waits for no commit. */
    public PublishReceipt(
            Ulid messageId,
            Optional<String> givenCorrelation,
            int matched,
            List<String> queues,
            List<String> durables,
            boolean duplicate) {
        this(messageId, givenCorrelation, matched, queues, durables, duplicate, false);
    }

    /** Creates the receipt of a message that was not stored. */
    public PublishReceipt(Ulid messageId, Optional<String> givenCorrelation, int matched) {
        this(messageId, givenCorrelation, matched, List.of(), List.of(), false);
    }

    /** Creates the receipt of a message with a correlation id. */
    public PublishReceipt(Ulid messageId, String correlationId, int matched) {
        this(
                messageId,
                Optional.of(correlationId).filter(id -> !id.equals(messageId.toString())),
                matched);
    }

    /** Returns a copy that names the queues and durable names that stored the message. */
    public PublishReceipt keptBy(List<String> queue, List<String> durable, boolean known) {
        return new PublishReceipt(
                messageId, givenCorrelation, matched, queue, durable, known, awaitsCommit);
    }

    /**
     * Returns the id of the message's timeline: the given correlation id, or else the message id.
     */
    public String correlationId() {
        return givenCorrelation.orElseGet(messageId::toString);
    }

    /** Returns whether a queue or a durable name has stored the message. */
    public boolean isKept() {
        return !queues.isEmpty() || !durables.isEmpty();
    }
}
