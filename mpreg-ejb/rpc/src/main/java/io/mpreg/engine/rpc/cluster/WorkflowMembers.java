package io.mpreg.engine.rpc.cluster;

import io.mpreg.concurrent.Futures;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.rpc.provider.LateValues;
import io.mpreg.engine.rpc.provider.RunningSteps;
import io.mpreg.engine.rpc.provider.StepQuery;
import io.mpreg.engine.rpc.workflow.Expectations;
import io.mpreg.engine.time.Clock;
import io.mpreg.wire.form.FieldTypes;
import io.mpreg.wire.form.Form;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Stream;

/**
 * The other members, which tell of their running steps and hear of changed workflows.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class WorkflowMembers {

    private static final MemberQuestion<String, Boolean> RUNNING =
            MemberQuestion.of(
                            FrameType.STEP_RUNNING,
                            BodyCodec.of(FieldTypes.TEXT),
                            BodyCodec.of(FieldTypes.FLAG))
                    .in(Lane.CALLS);

    private static final MemberQuestion<String, Optional<LateValues.Found>> VALUE =
            MemberQuestion.of(
                            FrameType.STEP_VALUE,
                            BodyCodec.of(FieldTypes.TEXT),
                            BodyCodec.of(Form.exact(LateValues.Found.class).build().orAbsent()))
                    .in(Lane.CALLS);

    private final Cluster cluster;
    private final Clock clock;

    /** The time of the latest loss of each node, in nanoseconds. */
    private final Map<String, Long> lostAt = new ConcurrentHashMap<>();

    WorkflowMembers(Cluster cluster, RunningSteps steps, Expectations expectations, Clock clock) {
        this.clock = clock;
        cluster.onLost(
                member -> {
                    lostAt.keySet().retainAll(cluster.standing().nodes());
                    lostAt.put(member.node(), clock.nanos());
                });
        this.cluster = cluster;
        cluster.questions().answer(RUNNING, steps::has);
        cluster.questions().answer(VALUE, steps.late()::find);
        cluster.onFrame(
                FrameType.WORKFLOW_CHANGED,
                (from, bytes, offset, length) ->
                        expectations.announce(
                                new String(bytes, offset, length, StandardCharsets.UTF_8)));
    }

    private Stream<Member> others() {
        return cluster.members().stream().filter(member -> !member.equals(cluster.self()));
    }

    /**
     * Yields a node that has a try of a step, or was lost so lately that it may. It fails if a
     * member does not answer.
     */
    public CompletableFuture<Optional<String>> stillRuns(StepQuery step) {
        Set<String> nodes = new ConcurrentSkipListSet<>();
        return cluster.standing()
                .whenCurrent()
                .thenCompose(
                        current ->
                                Futures.forAll(
                                        others().toList(),
                                        member ->
                                                cluster.questions()
                                                        .ask(member, RUNNING, step.key())
                                                        .thenApply(
                                                                runs ->
                                                                        runs
                                                                                && nodes.add(
                                                                                        member
                                                                                                .node()))))
                .thenApply(
                        all ->
                                nodes.stream()
                                        .findFirst()
                                        .or(() -> lostWithin(RunningSteps.grace(step.timeout()))));
    }

    /**
     * Yields the late value of a step that another member keeps. It fails if a member does not
     * answer.
     */
    CompletableFuture<Optional<LateValues.Found>> lateValue(String key) {
        List<CompletableFuture<Optional<LateValues.Found>>> answers =
                others().map(member -> cluster.questions().ask(member, VALUE, key)).toList();
        return Futures.allOf(answers)
                .thenApply(
                        all ->
                                answers.stream()
                                        .flatMap(answer -> answer.join().stream())
                                        .findFirst());
    }

    private Optional<String> lostWithin(Duration time) {
        return cluster.standing().missing().stream()
                .sorted()
                .filter(
                        node -> {
                            Long lost = lostAt.get(node);
                            return lost != null && clock.nanos() - lost < time.toNanos();
                        })
                .findFirst();
    }

    /** Tells the members that a workflow has begun or ended. */
    void announce(String requestId) {
        others().forEach(
                        member ->
                                cluster.sendBestEffort(
                                        member,
                                        Lane.CALLS,
                                        FrameType.WORKFLOW_CHANGED,
                                        requestId.getBytes(StandardCharsets.UTF_8)));
    }
}
