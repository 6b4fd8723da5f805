package io.mpreg.engine.rpc.spi;

import static io.mpreg.engine.SettingRanges.atLeast;
import static io.mpreg.engine.SettingRanges.positive;

import java.time.Duration;

/**
 * The limits of durable requests.
 *
 * @param maxCalls {@code mpreg.rpc.durable-calls}: the limit of waiting and running workflows of
 *     one kind, and of each function's calls by topic. See {@code docs/how-to/workflows.md}.
 * @param maxResults {@code mpreg.rpc.durable-results}: the number of ended workflows that are
 *     listed. Older ones keep their id and state, and from edition 0.5 their result.
 * @param parallel {@code mpreg.rpc.durable-parallel}: the limit of workflows that call one function
 *     at once, not counting waiting ones; also of one provider's calls by topic
 * @param lifetime {@code mpreg.rpc.durable-time}: the time without a provider after which a
 *     confirmed call by topic is dropped, and a workflow's step fails in the editions up to 0.4. It
 *     also limits the wait of a signal for its workflow. With {@code never}, the call waits without
 *     limit, and commands and signals wait for a day.
 * @param resultTime {@code mpreg.rpc.durable-result-time}: how long an ended workflow's id and
 *     result are kept. With the default, one of edition 0.5 that has not succeeded is kept for a
 *     week.
 * @param dropsTriggered whether the lifetime ends the calls of publications too
 * @param outboxWait {@code mpreg.rpc.outbox-wait}: the longest time for which a wait's time-out is
 *     put off because its signal or event may be in an application's outbox; 0 for not at all
 * @param awaitsAbsentNodes {@code mpreg.rpc.await-absent-nodes}: whether a wait's time-out is put
 *     off while a node that is away may keep its signal or event. If false, it comes as in 0.4.0,
 *     and such a signal is too late.
 * @param awaitsLateValues {@code mpreg.rpc.await-late-values}: whether a saga of the editions up to
 *     0.4 waits for a cancelled or timed-out try of a step without a compensation. If false, it is
 *     undone at once, as in 0.4.0, although that step may still take effect.
 * @param listsTopicCalls {@code mpreg.rpc.list-topic-calls}: whether the waiting calls by topic are
 *     also listed and cancelled as workflows, as in 0.4.0. Each listing then reads all of them.
 */
public record DurableSettings(
        int maxCalls,
        int maxResults,
        int parallel,
        Duration lifetime,
        Duration resultTime,
        boolean dropsTriggered,
        Duration outboxWait,
        boolean awaitsAbsentNodes,
        boolean awaitsLateValues,
        boolean listsTopicCalls) {

    /** The upper limit of {@code lifetime}. */
    public static final Duration MAX_LIFETIME = Duration.ofDays(14);

    private static final Duration RESULT_TIME = Duration.ofDays(1);

    /** Long enough that the failure of a long weekend is still seen. */
    private static final Duration FAILURE_TIME = Duration.ofDays(7);

    public DurableSettings {
        atLeast("maxCalls", maxCalls, 1);
        atLeast("maxResults", maxResults, 1);
        atLeast("parallel", parallel, 1);
        positive("lifetime", lifetime, MAX_LIFETIME);
        positive("resultTime", resultTime);
    }

    public static DurableSettings defaults() {
        return new DurableSettings(
                100_000,
                10_000,
                64,
                Duration.ofDays(1),
                RESULT_TIME,
                false,
                Duration.ofHours(1),
                true,
                true,
                false);
    }

    /**
     * Returns how long an ended workflow is kept.
     *
     * @param keptFailure whether it keeps its result, and has not succeeded
     */
    public Duration resultTime(boolean keptFailure) {
        return keptFailure && resultTime.equals(RESULT_TIME) ? FAILURE_TIME : resultTime;
    }

    /** Returns how long the call of a confirmed publication waits, in milliseconds. */
    public long triggeredLifetimeMs() {
        return dropsTriggered ? lifetime.toMillis() : Long.MAX_VALUE;
    }
}
