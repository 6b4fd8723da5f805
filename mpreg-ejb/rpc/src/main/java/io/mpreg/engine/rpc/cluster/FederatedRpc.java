package io.mpreg.engine.rpc.cluster;

import io.mpreg.api.MpregLimitException;
import io.mpreg.api.Payload;
import io.mpreg.api.rpc.Cacheability;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.engine.gate.CallRights;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.gate.PrincipalHeader;
import io.mpreg.engine.route.Reach;
import io.mpreg.engine.rpc.graph.CommandPlan;
import io.mpreg.engine.rpc.provider.Attempt;
import io.mpreg.engine.rpc.provider.AttemptEnd;
import io.mpreg.engine.rpc.provider.FunctionDescriptor;
import io.mpreg.engine.rpc.provider.Invocation;
import io.mpreg.engine.rpc.provider.Provider;
import io.mpreg.engine.rpc.provider.ProviderSelector;
import io.mpreg.engine.rpc.provider.Providers;
import io.mpreg.engine.rpc.provider.StepQuery;
import io.mpreg.engine.rpc.run.RequestMemory;
import io.mpreg.engine.rpc.spi.ForeignCalls;
import io.mpreg.engine.rpc.spi.ResultCache;
import io.mpreg.engine.rpc.spi.RpcHost;
import io.mpreg.engine.time.Timers;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.name.VersionConstraint;
import io.mpreg.wire.rpc.StepTry;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The functions of other clusters as providers, and their attempts at this cluster's providers.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class FederatedRpc implements ForeignCalls {

    private static final int MAX_PROVIDERS_TRIED = 3;

    private final RpcHost host;
    private final Providers providers;
    private final ProviderSelector selector;
    private final ResultCache cache;
    private final LateTries tries;
    private final AtomicInteger serving = new AtomicInteger();

    public FederatedRpc(RpcHost host, Providers providers, ResultCache cache, LateTries tries) {
        this.tries = tries;
        this.host = host;
        this.providers = providers;
        this.cache = cache;
        selector =
                new ProviderSelector(
                        host.router(),
                        host.node(),
                        providers,
                        new Random(host.ulids().next().low()));
    }

    @Override
    public List<Signature> signatures(Predicate<String> names) {
        return providers.all().stream()
                .filter(
                        provider ->
                                provider.reach().cluster().isEmpty()
                                        && names.test(provider.descriptor().name())
                                        && providers.suspension(provider).isEmpty())
                .map(
                        provider ->
                                new Signature(
                                        provider.descriptor().name(),
                                        new String(
                                                new FunctionEntry(
                                                                provider.descriptor(),
                                                                "",
                                                                false,
                                                                "")
                                                        .write(),
                                                StandardCharsets.UTF_8)))
                .distinct()
                .sorted(Comparator.comparing(Signature::details))
                .toList();
    }

    @Override
    public Runnable provide(String name, Signature function, Reach reach, Carrier carrier) {
        FunctionSpec far =
                FunctionEntry.read(function.details().getBytes(StandardCharsets.UTF_8))
                        .descriptor()
                        .spec();
        FunctionSpec spec =
                new FunctionSpec(
                        name,
                        far.functionId(),
                        far.version(),
                        far.resources(),
                        far.tags(),
                        far.idempotent(),
                        0,
                        far.description(),
                        far.parameters(),
                        far.result());
        Provider provider =
                new ForeignProvider(
                        host, FunctionDescriptor.of(spec), reach, carrier, providers.steps());
        providers.list(provider);
        return () -> providers.unlist(provider);
    }

    @Override
    public Runnable serve(ClientContext caller, String function, Payload call, Outcome outcome) {
        CallRights.authorizeCall(caller.permissions(), function);
        AttemptCodec.Invoke frame =
                AttemptCodec.Invoke.read(
                        BinaryReader.record(call.bytes(), 0, call.size()),
                        host.platform().clock().nanos());
        Invocation sent = frame.invocation();
        sent.args().forEach(caller.gate()::admitPayload);
        sent.kwargs().values().forEach(caller.gate()::admitPayload);
        if (serving.get() >= host.settings().maxRequests()) {
            throw MpregLimitException.of(
                    "the gateway runs too many calls of other clusters (mpreg.rpc.max-requests)",
                    host.settings().maxRequests());
        }
        List<String> wanted = List.of(frame.provider().split("\n", -1));
        if (wanted.contains(ForeignProvider.STILL_RUNS)) {
            answerStillRuns(asLocal(sent, function, caller.caller()), outcome);
            return () -> {};
        }
        CommandPlan.Requirements required =
                new CommandPlan.Requirements(
                        function,
                        Optional.of(TopicName.of(function)),
                        Optional.empty(),
                        VersionConstraint.parse("version", "==" + wanted.get(0)),
                        Set.copyOf(wanted.subList(1, wanted.size())),
                        Optional.of(host.node().cluster()));
        Served served =
                new Served(
                        required,
                        caller.permissions(),
                        asLocal(sent, function, caller.caller()),
                        outcome);
        served.start(call.size());
        return served::finish;
    }

    /* A value says that a try may still run, and the node of the answer says where. */
    private void answerStillRuns(Invocation step, Outcome outcome) {
        Duration grace = Duration.ofNanos(step.deadline() - host.platform().clock().nanos());
        var unused =
                tries.inThisCluster(
                                new StepQuery(
                                        step.requestId(),
                                        step.command(),
                                        step.function(),
                                        step.principal(),
                                        grace))
                        .exceptionally(unanswered -> Optional.of(""))
                        .thenAccept(
                                node -> {
                                    AttemptEnd end =
                                            node.isPresent()
                                                    ? new AttemptEnd.Returned(Payload.NULL)
                                                    : new AttemptEnd.Lost("no try runs", false);
                                    outcome.ended(
                                            new AttemptCodec.End(
                                                            0,
                                                            0,
                                                            end,
                                                            null,
                                                            node.orElse(tries.node()))
                                                    .write()
                                                    .toBytes());
                                });
    }

    /* The request id keeps the idempotency keys of different clusters and their users apart. */
    private static Invocation asLocal(Invocation sent, String function, Caller caller) {
        return new Invocation(
                caller.principal() + '/' + sent.principal() + '/' + sent.requestId(),
                sent.command(),
                function,
                sent.correlationId(),
                caller.principal(),
                caller.roles(),
                sent.repeatable(),
                sent.acceptsCached(),
                sent.args(),
                sent.kwargs(),
                sent.priority(),
                sent.deadline(),
                PrincipalHeader.of(caller, sent.headers()),
                sent.measured(),
                sent.step(),
                false,
                sent.terms().map(StepTry::asForeign));
    }

    /** One call of another cluster, with its failover among this cluster's providers. */
    private final class Served implements Attempt.Listener {
        private final CommandPlan.Requirements required;
        private final Permissions caller;
        private final Outcome outcome;
        private final RequestMemory memory = new RequestMemory(host.requestMemory());
        private final List<Provider> tried = new CopyOnWriteArrayList<>();

        /** Cancelled when the call is over, which releases all that it holds. */
        private final Attempt whole;

        private volatile Duration left = Duration.ZERO;
        private volatile Timers.@Nullable Timer timer;

        private volatile ResultCache.@Nullable Place reservation;

        Served(
                CommandPlan.Requirements required,
                Permissions caller,
                Invocation invocation,
                Outcome outcome) {
            this.caller = caller;
            this.required = required;
            this.outcome = outcome;
            this.whole = new Attempt(invocation, this);
        }

        void start(int bytes) {
            memory.reserve(bytes, host.memory());
            serving.incrementAndGet();
            left =
                    Duration.ofNanos(
                            whole.invocation().deadline() - host.platform().clock().nanos());
            restartTimer();
            whole.onCancel(
                    () -> {
                        Timers.cancel(timer);
                        memory.close();
                        serving.decrementAndGet();
                    });
            attempt(
                    new AttemptEnd.Lost(
                            "cluster '"
                                    + host.node().cluster()
                                    + "' no longer provides '"
                                    + required.function()
                                    + "'",
                            false));
        }

        /* The caller cancels at its deadline. This timer serves if that signal is lost. */
        private void restartTimer() {
            Timers.cancel(timer);
            timer =
                    host.platform()
                            .timers()
                            .schedule(
                                    left.plusSeconds(1),
                                    () ->
                                            end(
                                                    new AttemptEnd.Lost(
                                                            "the call has outlived its deadline",
                                                            true)));
        }

        @Override
        public void renewed() {
            restartTimer();
            outcome.progressed(AttemptCodec.Progress.renewal(0).write().toBytes());
        }

        private void attempt(AttemptEnd otherwise) {
            Optional<Provider> next =
                    tried.size() < MAX_PROVIDERS_TRIED
                            ? selector.choose(
                                    required,
                                    whole.invocation().priority(),
                                    tried,
                                    provider ->
                                            CallRights.mayCall(
                                                    caller,
                                                    required.function(),
                                                    provider.privateTo()))
                            : Optional.empty();
            if (next.isEmpty()) {
                end(otherwise);
            } else if (!answerFromCache(next.get().descriptor())) {
                tried.add(next.get());
                Attempt attempt = new Attempt(whole.invocation(), this);
                whole.onCancel(attempt::cancel);
                next.get().invoke(attempt);
            }
        }

        private boolean answerFromCache(FunctionDescriptor descriptor) {
            Optional<Cacheability> rules = descriptor.spec().cacheable();
            if (rules.isEmpty() || !whole.invocation().acceptsCached() || !tried.isEmpty()) {
                return false;
            }
            ResultCache.Key key = descriptor.cacheKey(whole.invocation());
            Optional<Payload> cached = cache.find(key);
            cached.ifPresentOrElse(
                    value -> end(new AttemptEnd.Returned(value)),
                    () ->
                            cache.reserve(key, rules.get())
                                    .ifPresent(
                                            place -> {
                                                reservation = place;
                                                whole.onCancel(place::close);
                                            }));
            return cached.isPresent();
        }

        @Override
        public void progressed(double percent, String step) {
            outcome.progressed(new AttemptCodec.Progress(0, percent, step).write().toBytes());
        }

        @Override
        public void attemptEnded(Invocation invocation, AttemptEnd end) {
            ResultCache.Place place = reservation;
            if (place != null && end instanceof AttemptEnd.Returned returned) {
                place.keep(returned.value());
            }
            if (end.allowsFailOver(tried.get(tried.size() - 1).descriptor().spec().idempotent())) {
                attempt(end);
            } else {
                end(end);
            }
        }

        private void end(AttemptEnd end) {
            finish();
            String node = tried.isEmpty() ? host.node().node() : tried.get(tried.size() - 1).node();
            outcome.ended(new AttemptCodec.End(0, 0, end, null, node).write().toBytes());
        }

        void finish() {
            whole.cancel();
        }
    }
}
