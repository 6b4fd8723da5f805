package io.mpreg.engine.queue.spi;

import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import java.util.Optional;

/**
 * The content that an operator has given a stored message. It is a part of the message's state, so
 * one write changes it, and the message keeps its place.
 *
 * @param headers all headers from now on
 * @param payload empty if the message keeps its payload
 */
public record MessageEdit(Headers headers, Optional<Payload> payload) {
    /** Returns the content of the edited message. */
    public MessageContent applyTo(MessageContent sent) {
        return new MessageContent(sent.topic(), headers, payload.orElse(sent.payload()));
    }

    /** Adds a later edit. */
    public MessageEdit and(MessageEdit later) {
        return new MessageEdit(later.headers, later.payload.or(() -> payload));
    }

    /** Returns the approximate size in bytes. */
    public int size() {
        return new MessageContent(Optional.empty(), headers, payload.orElse(Payload.json("0")))
                .size();
    }
}
