package io.mpreg.engine.rpc.fit;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.engine.rpc.graph.CommandPlan;
import io.mpreg.engine.rpc.graph.Graph;
import io.mpreg.engine.rpc.history.History;
import io.mpreg.engine.rpc.provider.Provider;
import io.mpreg.engine.time.Clock;
import io.mpreg.wire.name.Version;
import io.mpreg.wire.name.VersionConstraint;
import io.mpreg.wire.rpc.FunctionSignature;
import io.mpreg.wire.rpc.JsonKind;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The functions as the applications have declared them at their latest start. A declaration is
 * whole and stays while its application is away, so an absent provider means nothing here.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class DeployedFunctions {
    /** The time for which an instance with other methods is expected to be replaced. */
    private static final Duration ROLLOUT = Duration.ofHours(1);

    private record Declared(List<FunctionSignature> signatures, long since) {}

    private final Supplier<Collection<Provider>> providers;
    private final Clock clock;
    private volatile Map<String, Declared> declared = Map.of();

    public DeployedFunctions(Supplier<Collection<Provider>> providers, Clock clock) {
        this.providers = providers;
        this.clock = clock;
    }

    /** Replaces the signatures by function; a removed function has none. */
    synchronized void replace(Map<String, List<FunctionSignature>> all) {
        Map<String, Declared> next = new HashMap<>();
        all.forEach(
                (function, signatures) -> {
                    Declared known = declared.get(function);
                    next.put(
                            function,
                            known != null && known.signatures.equals(signatures)
                                    ? known
                                    : new Declared(signatures, clock.nanos()));
                });
        declared = next;
    }

    /** Returns why no method can have returned a value for a call; empty if one may have. */
    public Optional<String> resultMisfit(CommandPlan call, Payload value) {
        return signaturesOf(call).stream()
                .map(one -> one.resultMisfit(value))
                .reduce((one, other) -> one.isEmpty() ? one : other)
                .orElse(Optional.empty());
    }

    /** Returns whether the method of a call is known to return a value. */
    public boolean returnsValue(CommandPlan call) {
        return signaturesOf(call).stream()
                .anyMatch(one -> one.result().orElse(JsonKind.ANY) != JsonKind.ANY);
    }

    private List<FunctionSignature> signaturesOf(CommandPlan call) {
        CommandPlan.Requirements wanted = call.requirements();
        Declared known = declared.get(wanted.function());
        if (known == null || wanted.cluster().isPresent()) {
            return List.of();
        }
        return known.signatures.stream()
                .filter(one -> wanted.versions().admits(Version.parse("version", one.version())))
                .toList();
    }

    /**
     * Refuses a graph with a call that no method takes. An instance with other methods counts for
     * as long as it runs, or a plan would wait for a rollout that may not be one.
     */
    public void requireFit(Graph graph) {
        for (CommandPlan plan :
                Stream.concat(graph.commands().stream(), graph.compensations().values().stream())
                        .toList()) {
            Optional<String> reason =
                    misfit(
                            plan,
                            RemainingCall.of("", plan.name(), plan, any -> JsonKind.ANY),
                            Duration.ZERO);
            if (reason.isPresent()) {
                throw MpregException.of(
                        ErrorCode.BAD_GRAPH,
                        "step '" + plan.name() + "' could not run: " + reason.get(),
                        Map.of("command", plan.name(), "path", "function"));
            }
        }
    }

    /** Returns why no method takes a call of a workflow; empty if one may. */
    public Optional<String> misfit(CommandPlan plan, History history) {
        return misfit(plan, RemainingCall.of("", plan, history), ROLLOUT);
    }

    private Optional<String> misfit(CommandPlan plan, RemainingCall call, Duration rollout) {
        return misfit(call.function(), call.versions(), call.args(), call.kwargs(), rollout)
                .filter(any -> plan.requirements().cluster().isEmpty());
    }

    /** Returns why no method takes a call; empty if one may. */
    public Optional<String> misfit(
            String function,
            VersionConstraint versions,
            List<JsonKind> args,
            Map<String, JsonKind> kwargs) {
        return misfit(function, versions, args, kwargs, ROLLOUT);
    }

    private Optional<String> misfit(
            String function,
            VersionConstraint versions,
            List<JsonKind> args,
            Map<String, JsonKind> kwargs,
            Duration rollout) {
        Declared known = declared.get(function);
        if (known == null) {
            return Optional.empty();
        }
        Optional<String> reason =
                Optional.of(
                        "function '"
                                + function
                                + (known.signatures.isEmpty()
                                        ? "' was removed or renamed"
                                        : "' has no version " + versions.text()));
        for (FunctionSignature signature : known.signatures) {
            if (reason.isPresent()
                    && versions.admits(Version.parse("version", signature.version()))) {
                reason = signature.misfit(args, kwargs);
            }
        }
        return reason.filter(
                any ->
                        providers.get().stream()
                                .filter(
                                        one ->
                                                one.descriptor().name().equals(function)
                                                        && versions.admits(
                                                                one.descriptor().version()))
                                .noneMatch(one -> mayStandIn(one, known, rollout)));
    }

    /* The declarations say nothing of other clusters, nor of handlers. An annotated method always describes its result. */
    private boolean mayStandIn(Provider provider, Declared known, Duration rollout) {
        FunctionSpec spec = provider.descriptor().spec();
        List<String> names = List.copyOf(spec.parameters().keySet());
        return spec.result().isEmpty()
                || !provider.reach().cluster().isEmpty()
                || (clock.nanos() - known.since >= rollout.toNanos()
                        && known.signatures.stream()
                                .noneMatch(
                                        one ->
                                                one.version().equals(spec.version())
                                                        && one.names().equals(names)));
    }
}
