package io.mpreg.engine.rpc.history;

import io.mpreg.engine.gate.CallRights;
import io.mpreg.engine.gate.Permissions;
import java.util.List;
import java.util.Optional;

/**
 * The maker of a request and its functions, which decide who may see it. Many requests share one.
 *
 * @param owner the stored name of the submitter
 * @param functions the names, with blanks between them; empty if they were too many to record
 * @param kind empty for none
 */
public record Origin(String owner, String functions, String kind) {

    public List<String> names() {
        return functions.isEmpty() ? List.of() : List.of(functions.split(" "));
    }

    /** Returns the name of the user, or else of the application. */
    public String user() {
        return owner.substring(owner.indexOf(' ') + 1);
    }

    public void authorizeReading(String requestId, Permissions reader) {
        CallRights.authorizeResult(reader, requestId, owner, names());
    }

    public boolean isSeenBy(Permissions reader) {
        return CallRights.seesResult(reader, owner, names());
    }

    /**
     * Returns the name under which workflows share a limit: their kind, or else their functions.
     */
    public String share() {
        return kind.isEmpty() ? functions : kind;
    }

    public Optional<String> givenKind() {
        return kind.isEmpty() ? Optional.empty() : Optional.of(kind);
    }

    /** Returns whether a reader who sees the request may see the arguments of its steps too. */
    public boolean showsPayloadsTo(Permissions reader) {
        return reader.owns(owner) || reader.overseesAllCalls();
    }
}
