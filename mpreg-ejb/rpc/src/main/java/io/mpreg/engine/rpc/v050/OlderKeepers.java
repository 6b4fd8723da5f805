package io.mpreg.engine.rpc.v050;

import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.engine.cluster.ReleaseGate;
import io.mpreg.engine.cluster.spi.ReleaseLevel;
import io.mpreg.engine.rpc.graph.EventPlan;
import io.mpreg.engine.rpc.graph.Graph;
import io.mpreg.engine.rpc.graph.StageRules;
import io.mpreg.wire.name.NameCharacters;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The nodes of 0.5.0, as the keepers of workflows that they cannot run or read. */
public final class OlderKeepers {
    private OlderKeepers() {}

    /**
     * Refuses for the time being to store a cancellation while such a node is known. That node
     * would keep it until its upgrade, while its workflow runs.
     */
    public static void requireNone(ReleaseGate gate) {
        if (!gate.hasReached(ReleaseLevel.V0_6) && !gate.nodesBelow(ReleaseLevel.V0_6).isEmpty()) {
            gate.require(ReleaseLevel.V0_6, "a cancellation that precedes its workflow");
        }
    }

    /** Refuses for the time being a workflow whose graph such a node could not build. */
    public static void requireReadable(ReleaseGate gate, Graph graph) {
        if (StageRules.isUsedBy(graph)) {
            requireStages(gate);
        }
        if (graph.events().stream()
                .filter(EventPlan::isSignal)
                .map(wait -> wait.spec().pattern())
                .anyMatch(name -> !NameCharacters.withoutMarks(name).equals(name))) {
            gate.require(ReleaseLevel.V0_6, "a signal with marks in its name");
        }
    }

    /** Refuses for the time being the steps that such a node lacks. */
    public static void requireStages(ReleaseGate gate) {
        gate.require(ReleaseLevel.V0_6, "a workflow with stages, children or either");
    }

    /** Refuses for the time being a search by values, for which such a node would list all. */
    public static void requireValues(ReleaseGate gate) {
        gate.require(ReleaseLevel.V0_6, "a search by carried values");
    }

    /** Returns whether the cluster may have such a node, which knows no question of 0.6.0. */
    public static boolean mayExist(ReleaseGate gate) {
        return !gate.hasReached(ReleaseLevel.V0_6);
    }

    /** Yields no state while the cluster may have such a node, which cannot read it as a fact. */
    public static CompletableFuture<Optional<WorkflowState>> hideEnd(
            ReleaseGate gate, Supplier<CompletableFuture<Optional<WorkflowState>>> watch) {
        return gate.hasReached(ReleaseLevel.V0_6)
                ? watch.get()
                : CompletableFuture.completedFuture(Optional.empty());
    }
}
