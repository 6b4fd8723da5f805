package io.mpreg.wire.transaction;

import io.mpreg.api.Headers;
import io.mpreg.api.Ulid;
import java.util.List;

/**
 * The second id of a message, which it shares with any other message that repeats it. An inbox
 * stores both ids, and so lets only one of these messages take effect.
 */
public final class RepeatIds {

    /** The header with the message's own id and the second, so that a copy of it means nothing. */
    public static final String HEADER = "mpreg.repeat";

    private RepeatIds() {}

    /** Returns the header's value. */
    public static String header(Ulid message, Ulid shared) {
        return message + "/" + shared;
    }

    /** Returns the id of a message, followed by its second id, if any. */
    public static List<Ulid> of(Ulid message, Headers headers) {
        String value = headers.values().get(HEADER);
        if (value == null || !value.startsWith(message + "/")) {
            return List.of(message);
        }
        String shared = value.substring(Ulid.LENGTH + 1);
        return Ulid.isValid(shared) && !Ulid.parse(shared).equals(message)
                ? List.of(message, Ulid.parse(shared))
                : List.of(message);
    }
}
