package io.mpreg.engine.rpc.spi;

import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.wire.Fields;
import io.mpreg.wire.rpc.ResultForm;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A submitted request as {@code rpc.result} shows it: its result, or its state while it has none.
 *
 * @param stuck whether an open request needs an operator
 */
public record KnownRequest(WorkflowState state, boolean stuck, Optional<RpcResult> result) {

    /** Returns a request that has ended. */
    public static KnownRequest ended(RpcResult result) {
        return new KnownRequest(result.state(), false, Optional.of(result));
    }

    /** Reads the fields that {@link #json} has written. */
    public static KnownRequest read(Fields object, ValueCodec codec) {
        return object.flag("found")
                ? ended(new ResultForm(codec).result(object))
                : new KnownRequest(
                        object.choice("state", WorkflowState.class).orElseThrow(),
                        object.flag("stuck"),
                        Optional.empty());
    }

    /** Returns the fields of the reply. */
    public Map<String, @Nullable Object> json() {
        Map<String, @Nullable Object> object = new LinkedHashMap<>();
        object.put("found", result.isPresent());
        if (result.isPresent()) {
            object.putAll(ResultForm.withState(result.get()));
        } else {
            object.put("state", state.name());
            object.put("stuck", stuck);
        }
        return object;
    }
}
