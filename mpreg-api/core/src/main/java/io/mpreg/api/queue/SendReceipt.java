package io.mpreg.api.queue;

import io.mpreg.api.Ulid;
import java.util.OptionalLong;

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
 * @param offset the number of the message in a stream. Empty for a queue that is no stream, and
 *     where the send does not learn it: for a message that waits for a commit or is parked, a
 *     stream in another cluster, and sometimes for a duplicate or a send that was repeated after a
 *     fault
 * @since 0.1
 */
public record SendReceipt(
        Ulid messageId,
        String correlationId,
        boolean duplicate,
        Durability durability,
        boolean awaitsCommit,
        boolean parked,
        OptionalLong offset) {

    /** Creates the receipt of a message without an offset. */
    public SendReceipt(
            Ulid messageId,
            String correlationId,
            boolean duplicate,
            Durability durability,
            boolean awaitsCommit,
            boolean parked) {
        this(
                messageId,
                correlationId,
                duplicate,
                durability,
                awaitsCommit,
                parked,
                OptionalLong.empty());
    }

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

    /** Returns this receipt with the offset that a stream gave the message. */
    public SendReceipt withOffset(long value) {
        return new SendReceipt(
                messageId,
                correlationId,
                duplicate,
                durability,
                awaitsCommit,
                parked,
                OptionalLong.of(value));
    }
}
