package io.mpreg.engine.queue.spi;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The origin of a consumer id, which decides whether the consumer can come back. */
public enum ConsumerIdKind {

    /** No id was given, so the consumer cannot come back. */
    NONE,

    /** The client generated the id and reuses it for as long as it runs. */
    CLIENT,

    /** The user chose the id and may reuse it at any time. */
    NAME;

    private static final Pattern MADE =
            Pattern.compile(
                    "(.*-)?([0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}"
                            + "|[0-7][0-9A-HJKMNP-TV-Z]{25})");

    /** The id of an annotated method in the node's server, which only tells operators its name. */
    private static final String LABEL = "()-";

    /** Classifies an id. An id that ends in a UUID or ULID counts as generated. */
    public static ConsumerIdKind of(String id) {
        Matcher made = MADE.matcher(id);
        if (!made.matches()) {
            return NAME;
        }
        return String.valueOf(made.group(1)).endsWith(LABEL) ? NONE : CLIENT;
    }
}
