package io.mpreg.wire;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.spi.Advice;

/** The report of a mistake that released programs may have, by the edition of the program. */
public final class Mistakes {

    /** Stands for the edition of a client whose request has the field {@code strict}. */
    public static final Edition STRICT = Edition.DEFAULT.with(EditionOption.STRICT_CHECKS, "true");

    private Mistakes() {}

    /**
     * Refuses a request if the edition has {@link EditionOption#STRICT_CHECKS}, and otherwise
     * warns.
     *
     * @param subject what has the mistake; it gets one warning
     * @param problem the mistake and its remedy
     * @throws MpregRequestException naming the field
     */
    public static void report(Edition edition, String subject, String field, String problem) {
        if (edition.has(EditionOption.STRICT_CHECKS)) {
            throw MpregRequestException.field(field, subject + ": " + problem);
        }
        Advice.warn(subject + " " + field, subject + ": " + problem);
    }
}
