package io.mpreg.engine.rpc.history;

import io.mpreg.engine.gate.CallRights;
import io.mpreg.engine.gate.Permissions;
import java.util.List;

/**
 * The maker of a request and its functions, which decide who may see it. Many requests share one.
 *
 * @param owner the stored name of the submitter
 * @param functions the names, with blanks between them; empty if they were too many to record
 */
public record Origin(String owner, String functions) {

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
}
