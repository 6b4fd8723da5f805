package io.mpreg.engine.session.core;

import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.wire.form.Operation;
import java.util.Optional;

/**
 * All that a node knows of an operation.
 *
 * @param name its name, which all requests share
 * @param forms its request and reply; empty if the handler reads and writes them by hand
 * @param action its permission; empty if it touches only the session itself
 * @param breaker its treatment while the breaker of the session is open
 */
public record OperationRow(
        String name,
        Optional<Operation<?, ?>> forms,
        Optional<Action> action,
        Threading threading,
        BreakerRule breaker,
        ProtocolOperation<OperationContext> handler) {

    /**
     * Makes the checks that need only the operation's name: {@link Action#MONITOR}, {@link
     * Action#TRANSPORT}, and the profile of public pages. The systems check topics and names,
     * because in-VM clients reach them without a row.
     */
    public void authorize(Permissions permissions) {
        if (permissions.isUnrestricted() || action.isEmpty()) {
            return;
        }
        boolean byOperation =
                switch (action.get()) {
                    case MONITOR, TRANSPORT -> true;
                    case SUBSCRIBE, CALL, CANCEL -> false;
                    default -> permissions.isPage();
                };
        if (byOperation) {
            permissions.authorize(action.get(), name);
        }
    }
}
