package io.mpreg.engine.queue.spi;

import java.util.Objects;

/**
 * A consumer for which a BROADCAST or QUORUM waits while it is away.
 *
 * @param named true if the user chose the id, false if a client generated it
 */
public record Addressee(ConsumerName name, boolean named) {
    public Addressee {
        Objects.requireNonNull(name, "who");
    }
}
