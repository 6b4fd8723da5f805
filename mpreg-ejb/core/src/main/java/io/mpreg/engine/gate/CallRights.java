package io.mpreg.engine.gate;

import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.wire.name.ArchiveName;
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
            if (!mayUseBuiltIn(caller, function)) {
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

    private static boolean mayUseBuiltIn(Permissions caller, String function) {
        return WorkflowFunctions.includes(function)
                && (caller.allowsAny(Action.CALL)
                        || caller.allowsAny(Action.CANCEL)
                        || (function.equals(WorkflowFunctions.SIGNAL)
                                && caller.allowsAny(Action.SIGNAL)));
    }

    /**
     * Returns the application of a provider, for which a private function is kept. A remote
     * application is known by its user. It is empty on an open node, where anybody can be anybody.
     */
    public static String applicationOf(Permissions provider) {
        Caller caller = provider.caller();
        if (!provider.settings().secured() || caller.origin() == Caller.Origin.NODE) {
            return "";
        }
        return caller.origin() == Caller.Origin.REMOTE
                ? caller.owner()
                : Caller.APPLICATION + caller.baseName().orElse(caller.application());
    }

    /**
     * Returns whether a provider serves a caller who has the right to call.
     *
     * @param privateTo the result of {@link #applicationOf}; empty for an exported function
     */
    public static boolean mayCall(Permissions rights, String function, String privateTo) {
        if (privateTo.isEmpty()) {
            return true;
        }
        Caller caller = rights.caller();
        if (caller.origin() == Caller.Origin.NODE
                || caller.hasRole(RoleNames.ADMIN)
                || rights.grant(Action.CALL).lists(function)) {
            return true;
        }
        if (!privateTo.startsWith(Caller.APPLICATION)) {
            return privateTo.equals(caller.owner());
        }
        // An application also serves the workflows that its earlier versions have started.
        String application = privateTo.substring(Caller.APPLICATION.length());
        return caller.isApplication(application)
                || (caller.origin() == Caller.Origin.LOCAL
                        && application.equals(ArchiveName.withoutVersion(caller.application())));
    }

    /** Returns the reason for which {@link #mayCall} has failed. */
    public static String whyPrivate(String privateTo) {
        return "it is private to "
                + (privateTo.startsWith(Caller.APPLICATION) ? "application '" : "user '")
                + privateTo.substring(privateTo.indexOf(' ') + 1)
                + "'; its provider can export it (@MpregExport), or a rule can allow the call";
    }

    /** Checks a signal to a workflow. Whoever may cancel it needs no rule. */
    public static void authorizeSignal(
            Permissions caller, String signal, Caller maker, RpcRequest request) {
        if (isGranted(caller, signal) || mayCancel(caller, maker, request)) {
            return;
        }
        throw caller.deny(
                Action.SIGNAL,
                signal,
                "this needs a rule that allows it, or the right to cancel the workflow");
    }

    /**
     * Returns whether a rule allows a signal, and throws if one denies it by this action's name.
     */
    public static boolean isGranted(Permissions caller, String signal) {
        Grant grant = caller.grant(Action.SIGNAL);
        if (grant.deniesExpressly(Action.SIGNAL, signal)) {
            caller.authorize(Action.SIGNAL, signal);
        }
        return grant.lists(signal);
    }

    /* The conditions of authorizeCancel, without recording a denial. */
    private static boolean mayCancel(Permissions caller, Caller maker, RpcRequest request) {
        for (String function : guardedFunctions(request)) {
            boolean owns =
                    maker.equals(caller.caller())
                            || (caller.allows(Action.CALL, function) && caller.owns(maker.owner()));
            if (owns
                    ? caller.isDenied(Action.CANCEL, function)
                    : !caller.allows(Action.CANCEL, function)) {
                return false;
            }
        }
        return true;
    }

    /** Checks the cancellation of a request. */
    public static void authorizeCancel(Permissions caller, Caller maker, RpcRequest request) {
        for (String function : guardedFunctions(request)) {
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

    /** Returns the functions of a request. The node's own steps count only if it has no others. */
    private static List<String> guardedFunctions(RpcRequest request) {
        List<String> all = request.commands().stream().map(Command::function).toList();
        List<String> provided =
                all.stream().filter(one -> !WorkflowFunctions.includes(one)).toList();
        return provided.isEmpty() ? all : provided;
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
