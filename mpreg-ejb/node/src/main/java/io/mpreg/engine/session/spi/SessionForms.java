package io.mpreg.engine.session.spi;

import io.mpreg.wire.form.Form;
import io.mpreg.wire.form.Operation;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The operations that list and end sessions. Their requests also go to the other members. */
public final class SessionForms {
    /** A request for the oldest sessions, of one user or of all. */
    public record Listing(int limit, Optional<String> user) {}

    /**
     * The oldest sessions.
     *
     * @param total the number of all that match
     * @param unanswered the nodes that may have more
     */
    public record Listed(List<Map<String, Object>> sessions, long total, List<String> unanswered) {}

    /** A request to end one session, or all of a user. The other text is empty. */
    public record Ending(String session, String user, Optional<String> reason) {}

    /** The number of ended sessions, and the nodes that may have more. */
    public record Ended(long ended, List<String> unanswered) {}

    public static final Operation<Listing, Listed> LIST =
            Operation.of(
                    "session.list",
                    Form.builder(Listing.class).preset("limit", 1000).atLeast("limit", 1).build(),
                    Form.of(Listed.class));

    public static final Operation<Ending, Ended> END =
            Operation.of(
                    "session.end",
                    Form.builder(Ending.class).preset("session", "").preset("user", "").build(),
                    Form.of(Ended.class));

    private SessionForms() {}
}
