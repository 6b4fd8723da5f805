package io.mpreg.engine.queue.spi;

import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A message as it is stored.
 *
 * @param replaced the redriven dead letter, which counts as finished once this message is stored
 * @param mark the key by which its queue knows a message from another store; a restart finds both
 *     or neither
 */
public record StoredMessage(
        StoredHead head,
        MessageContent content,
        Optional<Replaced> replaced,
        SendOrigin origin,
        Optional<StoredMark> mark) {
    public StoredMessage {
        Objects.requireNonNull(head, "head");
        Objects.requireNonNull(content, "content");
        Objects.requireNonNull(replaced, "replaced");
    }

    /** Creates a message without a mark. */
    public StoredMessage(
            StoredHead head,
            MessageContent content,
            Optional<Replaced> replaced,
            SendOrigin origin) {
        this(head, content, replaced, origin, Optional.empty());
    }

    /** Creates a message that this node sends for the first time. */
    public StoredMessage(StoredHead head, MessageContent content, Optional<Replaced> replaced) {
        this(head, content, replaced, SendOrigin.HERE);
    }

    /** Creates a message that replaces no dead letter. */
    public StoredMessage(StoredHead head, MessageContent content) {
        this(head, content, Optional.empty());
    }

    /** Returns this message with a mark. */
    public StoredMessage marked(StoredMark key) {
        return new StoredMessage(head, content, replaced, origin, Optional.of(key));
    }

    /** Returns this message with addressees. */
    public StoredMessage to(List<Addressee> who) {
        return new StoredMessage(head.to(who), content, replaced, origin, mark);
    }

    /** Returns this message as an AT_LEAST_ONCE one for some groups, one bit each. */
    public StoredMessage keptFor(long groups) {
        StoredHead kept =
                new StoredHead(
                        head.queue(), head.id(), head.sentAt(), head.terms().atLeastOnce(), groups);
        return new StoredMessage(kept, content, replaced, origin, mark);
    }

    /**
     * A copy of a stored message.
     *
     * @param ref the message
     * @param group the consumer group of the copy, or {@link QueueStore#ALL}
     */
    public record Replaced(long ref, int group) {}
}
