package io.mpreg.api.queue;

import io.mpreg.api.Ulid;

/**
 * The receipt of a send.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param messageId the id of the message; for a duplicate, the id of the original
 * @param correlationId the id of its timeline
 * @param duplicate whether the queue dropped the message as a duplicate
 * @param durability the durability that the message had when the receipt was issued
 * @param awaitsCommit whether the message waits for the commit of the caller's transaction. The
 *     queue has not yet checked it for duplicates then
 * @param parked whether the message waits on the disk of the sender's node for its queue's owner,
 *     which has not yet checked it for duplicates
 * @since 0.1
 */
public record SendReceipt(
        Ulid messageId,
        String correlationId,
        boolean duplicate,
        Durability durability,
        boolean awaitsCommit,
        boolean parked) {

    /** Creates the receipt of a message that is not parked. */
    public SendReceipt(
            Ulid messageId,
            String correlationId,
            boolean duplicate,
            Durability durability,
            boolean awaitsCommit) {
        this(messageId, correlationId, duplicate, durability, awaitsCommit, false);
    }

    /** Creates the receipt of a message that waits for no commit. */
    public SendReceipt(
            Ulid messageId, String correlationId, boolean duplicate, Durability durability) {
        this(messageId, correlationId, duplicate, durability, false);
    }
}
