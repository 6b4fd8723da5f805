package io.mpreg.api.spi;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.Value;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.workflow.WorkflowOverview;
import io.mpreg.api.workflow.WorkflowQuery;
import io.mpreg.api.workflow.WorkflowStages;
import io.mpreg.wire.rpc.StepTry;
import io.mpreg.wire.rpc.WorkflowPositions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * A client of RPC, as the builder of a workflow, the provider of its steps and the injected client
 * need it. Applications do not use it.
 *
 * @since 0.5
 */
public interface FlowHost {

    /**
     * Returns a client of MPREG as a host, and refuses any other.
     *
     * @since 0.6
     */
    static FlowHost of(RpcClient rpc) {
        if (rpc instanceof FlowHost host) {
            return host;
        }
        throw MpregException.of(
                ErrorCode.CONFLICT,
                "stages and children need a client of MPREG, not " + rpc.getClass().getName());
    }

    /** Returns the application's codec. */
    ValueCodec codec();

    /** Works like {@link UnstartedFlows#watch}. */
    Runnable watchFlow(UnstartedFlows.Defined flow);

    /**
     * Refuses a plan that its workflow could not run.
     *
     * @since 0.6
     */
    void checkPlan(Payload plan, StepTry.Planning terms);

    /**
     * Returns the stages of a workflow; empty if it is unknown.
     *
     * @since 0.6
     */
    Optional<WorkflowStages> stages(String requestId);

    /** Works like {@link RpcClient#callAsync} for a call with headers. */
    CompletionStage<Value> callWith(Headers headers, String function, @Nullable Object[] args);

    /** Lists the workflows that have all of some carried values. */
    WorkflowOverview find(WorkflowQuery query, Map<String, String> carried);

    /**
     * Returns how far up to {@link WorkflowPositions#MAX_IDS} workflows have come. An id that fails
     * does not fail the others.
     *
     * @since 0.6
     */
    WorkflowPositions positions(List<String> requestIds);
}
