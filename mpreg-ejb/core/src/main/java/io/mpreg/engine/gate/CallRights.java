package io.mpreg.engine.gate;

import io.mpreg.api.MpregException;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.name.ArchiveName;
import java.util.List;
import java.util.Optional;

/**
 * The rights to call a function, to provide it, and to steer a workflow. Every way to cause a call
 * or a signal asks here.
 */
public final class CallRights {
    private CallRights() {}

    /**
     * Checks that a caller may call a function: a role or rule allows it, and some provider serves
     * that caller. A function that nobody provides passes, because each call asks {@link #mayCall}
     * when it gets its provider.
     */
    public static void authorizeCall(Permissions caller, String function) {
        caller.authorize(Action.CALL, function);
        Optional<String> privateTo = privateTo(caller, function);
        if (privateTo.isPresent()) {
            throw denyPrivate(caller, function, privateTo.get());
        }
    }

    /**
     * Checks a request before any command runs.
     *
     * @param stored whether the request is durable
     */
    public static void authorizeCall(Permissions caller, RpcRequest request, boolean stored) {
        List<Command> commands = request.commands();
        // A single call needs no look ahead, because its provider is chosen at once.
        boolean looksAhead = caller.settings().secured() && (stored || commands.size() > 1);
        if (caller.isUnrestricted() && !looksAhead) {
            return;
        }
        for (int i = 0; i < commands.size(); i++) {
            String function = commands.get(i).function();
            if (!mayUseBuiltIn(caller, function)) {
                authorizeCommand(caller, function, looksAhead);
            }
            commands.get(i)
                    .compensation()
                    .ifPresent(undo -> authorizeCommand(caller, undo.function(), looksAhead));
            if (stored && caller.isPage()) {
                throw caller.deny(Action.CALL, function, "a public page makes no durable calls");
            }
        }
        if (!caller.isUnrestricted()) {
            // The session has charged the request itself.
            caller.limits().charge(commands.size() - 1);
        }
    }

    private static void authorizeCommand(Permissions caller, String function, boolean looksAhead) {
        if (looksAhead) {
            authorizeCall(caller, function);
        } else {
            caller.authorize(Action.CALL, function);
        }
    }

    /**
     * Checks that a caller may cause a call that a workflow makes as its starter. The call itself
     * will not ask about that caller. So every provider that may get it must serve the caller, and
     * the declarations answer for an application that is away.
     */
    public static void authorizeCall(Permissions caller, Permissions starter, String function) {
        authorizeCall(caller, function);
        List<FunctionOwner> owners = providersHere(caller, function);
        if (owners.isEmpty()) {
            owners = caller.declarersOf(function);
        }
        List<String> all =
                owners.stream()
                        .map(FunctionOwner::privateTo)
                        .filter(one -> !one.isEmpty())
                        .toList();
        List<String> serving = all.stream().filter(one -> mayCall(starter, function, one)).toList();
        for (String privateTo : serving.isEmpty() ? all : serving) {
            if (!mayCall(caller, function, privateTo)) {
                throw denyPrivate(caller, function, privateTo);
            }
        }
    }

    /** Returns an application that provides a function, if no provider of it serves a caller. */
    public static Optional<String> privateTo(Permissions caller, String function) {
        List<String> owners =
                caller.providersOf(function).stream().map(FunctionOwner::privateTo).toList();
        return owners.stream().anyMatch(owner -> mayCall(caller, function, owner))
                ? Optional.empty()
                : owners.stream().sorted().findFirst();
    }

    private static List<FunctionOwner> providersHere(Permissions caller, String function) {
        return caller.providersOf(function).stream().filter(one -> !one.foreign()).toList();
    }

    /**
     * Checks that the name of a function is open to a caller. It belongs to its providers, and
     * while it has none to the applications that declare it.
     */
    public static void authorizeProvider(Permissions caller, String function) {
        if (!mayProvide(caller, function)) {
            throw caller.deny(
                    Action.REGISTER,
                    function,
                    (providersHere(caller, function).isEmpty()
                                    ? "the application of somebody else declares it, and is away"
                                    : "somebody else provides it")
                            + "; choose another name, or have an admin run: mpreg rule put NAME 'allow administer on %s to %s'"
                                    .formatted(function, subject(caller.caller())));
        }
    }

    private static String subject(Caller caller) {
        if (caller.principal().isEmpty()) {
            return caller.isAnonymous() ? "anonymous" : "application:" + caller.application();
        }
        return "user:\"" + caller.principal() + '"';
    }

    private static boolean mayProvide(Permissions caller, String function) {
        if (caller.mayShareFunction(function)) {
            return true;
        }
        List<FunctionOwner> providers = providersHere(caller, function);
        if (!providers.isEmpty()) {
            return providers.stream().anyMatch(one -> caller.owns(one.name()));
        }
        // An application without a user was deployed by the server's operator, perhaps as a
        // successor.
        return caller.caller().principal().isEmpty()
                || caller.declarersOf(function).isEmpty()
                || declares(caller, function);
    }

    private static boolean declares(Permissions caller, String function) {
        return caller.declarersOf(function).stream().anyMatch(one -> one.includes(caller.caller()));
    }

    /** Returns whether a caller may declare a function, and so become one of its owners. */
    public static boolean mayDeclare(Permissions caller, String function) {
        return caller.allows(Action.REGISTER, function)
                && (mayProvide(caller, function) || declares(caller, function));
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

    /**
     * Returns whether a provider may plan the steps of a workflow, which get the rights of its
     * starter. On an open node anybody can be anybody, so only another cluster may not.
     */
    public static boolean mayPlan(Permissions starter, String function, FunctionOwner provider) {
        Grant shared = starter.grant(Action.ADMINISTER);
        return !provider.foreign()
                && (!starter.settings().secured()
                        || provider.includes(starter.caller())
                        || (shared.source() == Grant.Source.RULES && shared.lists(function)));
    }

    /** Records and returns the denial after {@link #mayPlan} has failed. */
    public static MpregException denyPlanning(Permissions starter, String function) {
        return starter.deny(
                Action.CALL,
                function,
                "it plans steps with the rights of the workflow's starter, so only the starter's own application may provide it; start the workflow there, or have an admin run: mpreg rule put NAME 'allow administer on %s to %s'"
                        .formatted(function, subject(starter.caller())));
    }

    /** Records and returns the denial after {@link #mayCall} has failed. */
    public static MpregException denyPrivate(
            Permissions caller, String function, String privateTo) {
        return caller.deny(
                Action.CALL,
                function,
                "it is private to "
                        + (privateTo.startsWith(Caller.APPLICATION) ? "application '" : "user '")
                        + privateTo.substring(privateTo.indexOf(' ') + 1)
                        + "'; its provider can export it (@MpregExport), or a rule can allow the call");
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

    /** Returns whether a rule allows a signal, after {@link #authorizeSignalName}. */
    public static boolean isGranted(Permissions caller, String signal) {
        authorizeSignalName(caller, signal);
        return caller.grant(Action.SIGNAL).lists(signal);
    }

    /** Checks that no rule denies a signal by this action's name, whatever its workflow. */
    public static void authorizeSignalName(Permissions caller, String signal) {
        if (caller.grant(Action.SIGNAL).deniesExpressly(Action.SIGNAL, signal)) {
            caller.authorize(Action.SIGNAL, signal);
        }
    }

    /**
     * Checks that a caller may go on without an awaited event. As for a signal, whoever may cancel
     * the workflow needs no rule, but a rule that denies publishing the event counts.
     */
    public static void authorizeEvent(Permissions caller, TopicPattern awaited) {
        // Only the node publishes its own events.
        if (awaited.examples().stream()
                .allMatch(
                        one -> !one.isControl() && caller.isDenied(Action.PUBLISH, one.value()))) {
            caller.authorize(Action.PUBLISH, awaited.value());
        }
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
