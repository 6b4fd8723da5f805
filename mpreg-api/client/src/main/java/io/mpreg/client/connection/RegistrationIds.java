package io.mpreg.client.connection;

import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;

/** Generates ids for registrations, unique within a client. */
public final class RegistrationIds {

    private final AtomicLong made = new AtomicLong();

    /**
     * Returns the wanted id or a globally unique one, for registrations that outlive a connection.
     */
    public String unique(Optional<String> wanted, String prefix) {
        return wanted.orElseGet(() -> prefix + '-' + UUID.randomUUID());
    }

    public String of(Optional<String> wanted, String prefix) {
        return wanted.orElseGet(() -> prefix + made.incrementAndGet());
    }
}
