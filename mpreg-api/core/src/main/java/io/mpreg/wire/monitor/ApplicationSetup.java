package io.mpreg.wire.monitor;

import io.mpreg.api.MpregRequestException;
import java.util.Optional;

/**
 * The settings of an application that decide whether it is fit for production.
 *
 * @param edition such as {@code 0.5}
 * @param dev whether it runs in the profile {@code dev}
 * @param database that of its outbox
 */
public record ApplicationSetup(
        String edition, OutboxDatabase outbox, boolean dev, Optional<DatabaseReport> database) {
    private static final int MAX_EDITION = 20;

    /** The database of an application's outbox. */
    public enum OutboxDatabase {
        /** The application names none. */
        NONE,
        /** It has not been reached, lacks the tables, or takes no part in JTA transactions. */
        UNUSABLE,
        /** It is in the application's JVM, where other servers cannot see it. */
        EMBEDDED,
        SERVER
    }

    /** Creates the settings of an application that says nothing of its database. */
    public ApplicationSetup(String edition, OutboxDatabase outbox, boolean dev) {
        this(edition, outbox, dev, Optional.empty());
    }

    public ApplicationSetup {
        if (edition.length() > MAX_EDITION) {
            throw MpregRequestException.field(
                    "edition", "it has at most " + MAX_EDITION + " characters");
        }
    }
}
