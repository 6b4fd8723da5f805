package io.mpreg.api.cdi.config;

import io.mpreg.api.jta.TransactionMode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The transaction settings of an application.
 *
 * @param mode the mode; empty if the key is not set
 * @param outbox the JNDI name of the data source with outbox and inbox
 * @param takeover the age at which this server relays the outbox rows of other servers
 * @param retention the time for which the inbox remembers a message
 */
public record TransactionSettings(
        Optional<TransactionMode> mode,
        Optional<String> outbox,
        Duration takeover,
        Duration retention) {

    public static final String MODE = "mpreg.client.transactions";
    public static final String OUTBOX = "mpreg.client.outbox";
    static final String TAKEOVER = "mpreg.client.outbox-takeover";
    static final String RETENTION = "mpreg.client.inbox-retention";

    /** The settings of an application that sets no key. */
    public static final TransactionSettings DEFAULTS =
            new TransactionSettings(
                    Optional.empty(), Optional.empty(), Duration.ofMinutes(1), Duration.ofDays(7));

    static final List<String> KEYS = List.of(MODE, OUTBOX, TAKEOVER, RETENTION);
}
