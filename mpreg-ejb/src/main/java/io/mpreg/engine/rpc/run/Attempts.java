package io.mpreg.engine.rpc.run;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Payload;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.engine.rpc.graph.CallArguments;
import io.mpreg.engine.rpc.graph.CommandEnd;
import io.mpreg.engine.rpc.provider.Attempt;
import io.mpreg.engine.rpc.provider.AttemptEnd;
import io.mpreg.engine.rpc.provider.Invocation;
import io.mpreg.engine.rpc.provider.Provider;
import io.mpreg.engine.rpc.spi.ResultCache;
import java.util.Objects;
import java.util.Optional;

/**
 * Brings the commands of one request to providers: chooses one, calls it, and tries another where
 * that is harmless. Touched by one thread at a time, whoever drains the request's mailbox.
 */
final class Attempts {

    /** Hears what becomes of commands. */
    interface Listener {
        /** A provider has been found for the first time. */
        void started(CommandRun run);

        /** There will be no more attempts. */
        void over(CommandRun run, CommandEnd outcome);

        /** Something ended that held others up. */
        void proceed();
    }

    private final RequestServices services;
    private final RequestIdentity identity;
    private final Mailbox mailbox;
    private final LevelLog levels;
    private final RequestEvents events;
    private final RpcRequest request;
    private final Listener listener;

    Attempts(
            RequestServices services,
            RequestIdentity identity,
            Mailbox mailbox,
            LevelLog levels,
            RequestEvents events,
            RpcRequest request,
            Listener listener) {
        this.services = services;
        this.identity = identity;
        this.mailbox = mailbox;
        this.levels = levels;
        this.events = events;
        this.request = request;
        this.listener = listener;
    }

    /** Makes the next attempt at a command whose arguments are there. */
    void next(CommandRun run) {
        Optional<Provider> provider =
                run.attempt < services.settings().maxAttempts()
                        ? services.selector().choose(run.plan.requirements(), run.tried)
                        : Optional.empty();
        if (provider.isPresent()) {
            call(run, provider.get());
        } else {
            CommandEnd failure = run.lastFailure;
            listener.over(run, failure == null ? unknown(run) : failure);
        }
    }

    private CommandEnd unknown(CommandRun run) {
        return new CommandEnd.Failed(
                ErrorCode.UNKNOWN_FUNCTION,
                services.selector().noProviderMessage(run.plan.requirements()));
    }

    private void call(CommandRun run, Provider provider) {
        run.attempt++;
        run.tried.add(provider);
        run.provider = provider;
        if (!run.started) {
            run.started = true;
            run.startedAt = services.clock().nanos();
            run.meter = services.meters().started(run.plan.requirements().function());
            listener.started(run);
        }
        if (!provider.cluster().equals(services.host().node().cluster())) {
            levels.crossedCluster();
        }
        events.commandStarted(run);
        Optional<Payload> known =
                request.cacheable() ? services.results().find(run, provider) : Optional.empty();
        if (known.isPresent()) {
            listener.over(run, new CommandEnd.Succeeded(known.get()));
            return;
        }
        int number = run.attempt;
        Attempt call =
                new Attempt(
                        invocation(run),
                        (percent, step) -> progressed(run, percent, step),
                        end -> mailbox.post(() -> ended(run, number, end)));
        run.call = call;
        provider.invoke(call);
    }

    private Invocation invocation(CommandRun run) {
        CallArguments arguments = Objects.requireNonNull(run.arguments);
        return new Invocation(
                identity.requestId(),
                run.plan.name(),
                run.plan.requirements().function(),
                identity.correlationId(),
                identity.principal(),
                identity.chosen(),
                arguments.args(),
                arguments.kwargs(),
                request.priority(),
                run.deadline);
    }

    /** Runs on the function's thread, so that its steps are published in their order. */
    private void progressed(CommandRun run, double percent, String step) {
        run.stage = new CommandRun.Stage(percent, step, services.clock().nanos());
        events.commandProgressed(run, percent, step);
    }

    private void ended(CommandRun run, int attempt, AttemptEnd end) {
        if (run.settled() || run.attempt != attempt) {
            return;
        }
        CommandEnd outcome = outcome(end);
        ResultCache.Place place = run.place;
        if (place != null && end instanceof AttemptEnd.Returned returned) {
            place.keep(returned.value());
        }
        Provider provider = Objects.requireNonNull(run.provider);
        if (end instanceof AttemptEnd.Lost) {
            provider.health().failed();
        } else {
            provider.health().answered();
        }
        if (mayRepeat(end, provider)) {
            run.lastFailure = outcome;
            next(run);
        } else {
            listener.over(run, outcome);
        }
        listener.proceed();
    }

    /** What a call that ended so means for its command, if it was the last one. */
    static CommandEnd outcome(AttemptEnd end) {
        return end.<CommandEnd>fold(
                returned -> new CommandEnd.Succeeded(returned.value()),
                raised -> new CommandEnd.Failed(ErrorCode.EXECUTION_FAILED, raised.message()),
                refused -> new CommandEnd.Failed(ErrorCode.LIMIT_REACHED, refused.message()),
                lost -> new CommandEnd.Failed(ErrorCode.PROVIDER_UNREACHABLE, lost.message()));
    }

    /** Whether another provider may be tried after a call that ended so. */
    static boolean mayRepeat(AttemptEnd end, Provider provider) {
        return end.<Boolean>fold(
                returned -> false,
                raised -> false,
                refused -> true,
                lost -> !lost.started() || provider.offer().spec().idempotent());
    }
}
