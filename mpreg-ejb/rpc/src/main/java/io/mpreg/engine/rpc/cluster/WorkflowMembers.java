package io.mpreg.engine.rpc.cluster;

import io.mpreg.api.MpregRequestException;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.rpc.provider.RunningSteps;
import io.mpreg.engine.rpc.workflow.Expectations;
import io.mpreg.wire.form.FieldTypes;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Stream;

/**
 * The other members, as far as they know signals and tell of running steps. Those of 0.3.0 do
 * neither.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class WorkflowMembers {
    private static final String KIND = "workflow signals";
    private static final MemberQuestion<String, Boolean> RUNNING =
            MemberQuestion.of(
                            FrameType.STEP_RUNNING,
                            BodyCodec.of(FieldTypes.TEXT),
                            BodyCodec.of(FieldTypes.FLAG))
                    .in(Lane.CALLS);

    private final Cluster cluster;

    WorkflowMembers(Cluster cluster, RunningSteps steps, Expectations expectations) {
        this.cluster = cluster;
        cluster.questions().answer(RUNNING, steps::has);
        cluster.onFrame(
                FrameType.WORKFLOW_CHANGED,
                (from, bytes, offset, length) ->
                        expectations.announce(
                                new String(bytes, offset, length, StandardCharsets.UTF_8)));
        cluster.catalog().names(KIND).accept("", true);
    }

    private Stream<Member> others(boolean newer) {
        return cluster.members().stream()
                .filter(
                        member ->
                                !member.equals(cluster.self())
                                        && cluster.catalog().entries(member, KIND).isEmpty()
                                                != newer);
    }

    /** Returns a member of 0.3.0. Only a current node has the catalogs of all. */
    public Optional<Member> older() {
        return others(false).findAny().filter(any -> cluster.standing().isCurrent());
    }

    /** Refuses a field while a member would misread it. */
    public void checkAllKnow(String field) {
        older().ifPresent(
                        member -> {
                            throw MpregRequestException.field(
                                    field,
                                    "node '"
                                            + member.node()
                                            + "' is too old for signals, kinds and conditions; upgrade it");
                        });
    }

    /** Yields a member that has a try with an idempotency key. It fails if one does not answer. */
    public CompletableFuture<Optional<String>> stillRuns(String key) {
        Set<String> nodes = new ConcurrentSkipListSet<>();
        return cluster.standing()
                .whenCurrent()
                .thenCompose(
                        current ->
                                Futures.forAll(
                                        others(true).toList(),
                                        member ->
                                                cluster.questions()
                                                        .ask(member, RUNNING, key)
                                                        .thenApply(
                                                                runs ->
                                                                        runs
                                                                                && nodes.add(
                                                                                        member
                                                                                                .node()))))
                .thenApply(all -> nodes.stream().findFirst());
    }

    /** Tells the members that a workflow has begun or ended. */
    public void announce(String requestId) {
        others(true)
                .forEach(
                        member ->
                                cluster.sendBestEffort(
                                        member,
                                        Lane.CALLS,
                                        FrameType.WORKFLOW_CHANGED,
                                        requestId.getBytes(StandardCharsets.UTF_8)));
    }
}
