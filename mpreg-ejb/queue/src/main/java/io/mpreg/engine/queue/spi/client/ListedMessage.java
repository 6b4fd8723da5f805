package io.mpreg.engine.queue.spi.client;

import io.mpreg.api.queue.WaitingMessage;
import io.mpreg.engine.queue.spi.MessageContent;
import java.time.Instant;

/** A message of a listing. */
public record ListedMessage(CopyView copy, MessageContent content) {
    /** Returns the message as the public API shows it. */
    public WaitingMessage toWaiting() {
        return new WaitingMessage(
                copy.id(),
                content.topic(),
                content.payload(),
                content.headers(),
                copy.priority(),
                copy.attempts(),
                Instant.ofEpochMilli(copy.sentAt()));
    }
}
