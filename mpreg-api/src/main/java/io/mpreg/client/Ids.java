package io.mpreg.client;

import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;

/** Generates ids for registrations, unique within a client. */
final class Ids {

    private final AtomicLong made = new AtomicLong();

    /**
     * Returns the wanted id or a globally unique one, for registrations that outlive a connection.
     */
    String unique(Optional<String> wanted, String prefix) {
        return wanted.orElseGet(() -> prefix + '-' + UUID.randomUUID());
    }

    String of(Optional<String> wanted, String prefix) {
        return wanted.orElseGet(() -> prefix + made.incrementAndGet());
    }
}
