package io.mpreg.engine.rpc.run;

import io.mpreg.api.Value;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.CommandProgress;
import io.mpreg.engine.rpc.graph.CallArguments;
import io.mpreg.engine.rpc.graph.CommandEnd;
import io.mpreg.engine.rpc.graph.CommandPlan;
import io.mpreg.engine.rpc.graph.LazyJson;
import io.mpreg.engine.rpc.provider.Attempt;
import io.mpreg.engine.rpc.provider.Provider;
import io.mpreg.engine.rpc.spi.ResultCache;
import io.mpreg.engine.time.Timers;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A command while its request runs. Touched by one thread at a time, whoever drains the request's
 * mailbox.
 */
final class CommandRun {

    private static final double NANOS_PER_MILLI = 1e6;

    final CommandPlan plan;
    int missing;
    int attempt;
    boolean started;
    long startedAt;
    long endedAt;
    long deadline;
    @Nullable CallArguments arguments;
    @Nullable Attempt call;
    ResultCache.@Nullable Place place;
    @Nullable FunctionMeter meter;
    @Nullable Provider provider;
    @Nullable CommandEnd outcome;
    @Nullable CommandEnd lastFailure;
    @Nullable LazyJson value;
    Timers.@Nullable Timer timer;
    final List<Provider> tried = new ArrayList<>(1);

    /** Read by the heartbeat, written by functions: the latest progress. */
    volatile @Nullable Stage stage;

    CommandRun(CommandPlan step) {
        this.plan = step;
        this.missing = step.dependencies().size() + step.events().size();
    }

    /** How far the function says it is. */
    record Stage(double percent, String step, long nanos) {}

    boolean settled() {
        return outcome != null;
    }

    /** Gives up the place of its result, if it has one and nothing was put there. */
    void leavePlace() {
        ResultCache.Place reserved = place;
        if (reserved != null) {
            reserved.close();
        }
    }

    /** The node that runs it, or ran it last; empty if none did. */
    String node() {
        Provider latest = provider;
        return latest == null ? "" : latest.node();
    }

    /** How far it is, for people. Read by any thread: some of it may be late. */
    CommandProgress progress(String requestId, long now) {
        Stage latest = stage;
        CommandEnd ended = outcome;
        return new CommandProgress(
                requestId,
                plan.name(),
                plan.requirements().function(),
                node(),
                Optional.ofNullable(ended).map(CommandEnd::status),
                latest == null ? 0 : latest.percent(),
                latest == null ? "" : latest.step(),
                started ? ((ended == null ? now : endedAt) - startedAt) / NANOS_PER_MILLI : 0);
    }

    /** What the caller gets to see. */
    CommandOutcome report(long acceptedAt, ValueCodec codec) {
        CommandEnd ended = Objects.requireNonNull(outcome);
        long start = started ? startedAt : endedAt;
        return new CommandOutcome(
                ended.status(),
                ended.value().map(payload -> new Value(payload, codec)),
                ended.error(),
                ended.skippedBecause(),
                plan.level(),
                node(),
                attempt,
                started ? (endedAt - startedAt) / NANOS_PER_MILLI : 0,
                (start - acceptedAt) / NANOS_PER_MILLI);
    }
}
