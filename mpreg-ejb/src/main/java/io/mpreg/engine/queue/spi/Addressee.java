package io.mpreg.engine.queue.spi;

import java.util.Objects;

/**
 * Somebody to whom a BROADCAST or QUORUM was sent, and who is waited for while away.
 *
 * @param name the consumer, known by its group and its id
 * @param named whether somebody chose the id, rather than a client for the time that it lives
 */
public record Addressee(ConsumerName name, boolean named) {
    public Addressee {
        Objects.requireNonNull(name, "who");
    }
}
