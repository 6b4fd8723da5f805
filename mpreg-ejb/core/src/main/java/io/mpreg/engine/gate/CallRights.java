package io.mpreg.engine.gate;

import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.spi.WorkflowFunctions;
import java.util.List;

/** The permissions that a whole request needs: those for the function of each of its commands. */
public final class CallRights {
    private CallRights() {}

    /**
     * Checks a request before any command runs.
     *
     * @param stored whether the request is durable
     */
    public static void authorizeCall(Permissions caller, RpcRequest request, boolean stored) {
        if (caller.isUnrestricted()) {
            return;
        }
        List<Command> commands = request.commands();
        for (int i = 0; i < commands.size(); i++) {
            String function = commands.get(i).function();
            if (!WorkflowFunctions.includes(function)
                    || !(caller.allowsAny(Action.CALL) || caller.allowsAny(Action.CANCEL))) {
                caller.authorize(Action.CALL, function);
            }
            commands.get(i)
                    .compensation()
                    .ifPresent(undo -> caller.authorize(Action.CALL, undo.function()));
            if (stored && caller.isPage()) {
                throw caller.deny(Action.CALL, function, "a public page makes no durable calls");
            }
        }
        // The session has charged the request itself.
        caller.limits().charge(commands.size() - 1);
    }

    /** Checks the cancellation of a request. */
    public static void authorizeCancel(Permissions caller, Caller maker, RpcRequest request) {
        boolean calls =
                request.commands().stream()
                        .anyMatch(one -> !WorkflowFunctions.includes(one.function()));
        for (Command command : request.commands()) {
            String function = command.function();
            if (calls && WorkflowFunctions.includes(function)) {
                continue;
            }
            if (maker.equals(caller.caller())) {
                caller.authorizeUnlessDenied(Action.CANCEL, function);
            } else {
                caller.authorizeOwned(
                        Action.CANCEL,
                        function,
                        maker.owner(),
                        caller.allows(Action.CALL, function));
            }
        }
    }

    /**
     * Checks that a caller gains no role by choosing the arguments of a call that another makes.
     */
    public static void authorizeArguments(Permissions caller, Caller maker, String function) {
        Caller editor = caller.caller();
        List<String> lacking =
                maker.roles().stream().filter(role -> !covers(editor, role)).sorted().toList();
        if (!lacking.isEmpty() || (editor.isAnonymous() && !maker.principal().isEmpty())) {
            throw caller.deny(
                    Action.CALL,
                    function,
                    "the workflow calls it as "
                            + maker.label()
                            + ", so only a user"
                            + (lacking.isEmpty() ? "" : " who also has the roles " + lacking)
                            + " may choose its arguments");
        }
    }

    /*
     * An operator has the node's lower roles, but none of an application. An admin must be able to finish any workflow, and could restore one with any starter.
     */
    private static boolean covers(Caller caller, String role) {
        boolean operates = caller.principal().isEmpty() || caller.hasRole(RoleNames.OPERATOR);
        return caller.hasRole(role)
                || caller.hasRole(RoleNames.ADMIN)
                || (operates && RoleNames.ALL.contains(role) && !role.equals(RoleNames.ADMIN));
    }

    /**
     * Checks the reading of a stored result.
     *
     * @param functions the called functions; empty if they were not recorded
     */
    public static void authorizeResult(
            Permissions caller, String requestId, String owner, List<String> functions) {
        if (!seesResult(caller, owner, functions)) {
            throw caller.deny(
                    Action.CALL,
                    requestId,
                    "this workflow belongs to somebody else, or calls a forbidden function");
        }
    }

    /** Returns whether {@link #authorizeResult} would pass. */
    public static boolean seesResult(Permissions caller, String owner, List<String> functions) {
        return functions.isEmpty()
                ? caller.owns(owner) || caller.overseesAllCalls()
                : functions.stream().allMatch(function -> caller.seesCall(owner, function));
    }
}
