package io.mpreg.api.queue.temporary;

import io.mpreg.api.Registration;
import java.util.concurrent.CompletionStage;

/**
 * A queue in the memory of one node that belongs to the client that made it, for replies or for the
 * publications of one subscriber.
 *
 * <pre>{@code
 * try (TemporaryQueue replies = mpreg.queues().createTemporary(QueueType.FIFO)) {
 *     mpreg.queues().consume(replies.name(), Quote.class, listener);
 *     mpreg.queues().send("quotes", QueueMessage.of(ask).header("replyTo", replies.name()));
 *     ...
 * }
 * }</pre>
 *
 * <p>Only that client consumes from the queue, binds it and configures it. Every client of the
 * cluster that knows its name may send to it. It ends, with its messages and consumers, when it is
 * closed or deleted, and with its client, application or node.
 *
 * <p>By its bindings it gets only additional copies, as a subscriber does: it takes no message from
 * another queue, and is no match for a send by topic. A copy that does not fit ends the queue
 * instead of failing its sender.
 *
 * <p>A remote client whose connection breaks keeps the queue with its messages, bindings and
 * settings if it reaches the same node again within 30 seconds.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * <p><b>Transactions.</b> It is created and closed at once. A commit drops the messages for a queue
 * that has ended.
 *
 * <p><b>Failure.</b> A send to a queue that has ended fails with {@link
 * io.mpreg.api.ErrorCode#NOT_FOUND}, and creates none.
 *
 * @since 0.3
 */
public interface TemporaryQueue extends Registration {

    /** The prefix of the names of all temporary queues. */
    String PREFIX = "mpreg.temporary.";

    /** Returns whether a name is that of a temporary queue, which may have ended. */
    static boolean isTemporary(String queue) {
        return queue.startsWith(PREFIX);
    }

    /** Returns the name, which cannot be guessed and is never used again. */
    String name();

    /** Returns the name. */
    @Override
    default String id() {
        return name();
    }

    /**
     * Returns a stage that completes when this client has closed or deleted the queue, or is closed
     * itself. It fails if the queue has ended for another reason: with {@code NOT_FOUND} after an
     * operator's deletion or a reconnection that came too late or led to another node, with {@code
     * LIMIT_REACHED} if a copy did not fit, and with {@code UNAVAILABLE} when the node in this JVM
     * stops. The queue does not return then.
     */
    CompletionStage<Void> ended();

    /** Deletes the queue with its messages, and ends its consumers. */
    @Override
    void close();
}
