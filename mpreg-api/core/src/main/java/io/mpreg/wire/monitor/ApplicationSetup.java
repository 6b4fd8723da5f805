package io.mpreg.wire.monitor;

import io.mpreg.api.MpregRequestException;

/**
 * The settings of an application that decide whether it is fit for production.
 *
 * @param edition such as {@code 0.5}
 * @param outbox whether it has an outbox
 * @param dev whether it runs in the profile {@code dev}
 */
public record ApplicationSetup(String edition, boolean outbox, boolean dev) {
    private static final int MAX_EDITION = 20;

    public ApplicationSetup {
        if (edition.length() > MAX_EDITION) {
            throw MpregRequestException.field(
                    "edition", "it has at most " + MAX_EDITION + " characters");
        }
    }
}
