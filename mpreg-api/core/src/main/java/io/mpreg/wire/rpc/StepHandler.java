package io.mpreg.wire.rpc;

import io.mpreg.api.rpc.FunctionHandler;
import io.mpreg.api.rpc.RpcContext;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A function that tells the steps of workflows from other calls. No other one gets an inquiry. */
public interface StepHandler extends FunctionHandler {

    /** The field of {@code rpc.register} for such a function. */
    String FIELD = "steps";

    /** Handles a try of a step, and returns or fails like {@link #invoke}. */
    @Nullable Object step(RpcContext context, StepTry terms) throws Exception;

    /** Joins the handler of ordinary calls with a source of those for steps. */
    static StepHandler of(FunctionHandler calls, Function<StepTry, FunctionHandler> steps) {
        return new StepHandler() {
            @Override
            public @Nullable Object invoke(RpcContext context) throws Exception {
                return calls.invoke(context);
            }

            @Override
            public @Nullable Object step(RpcContext context, StepTry terms) throws Exception {
                return steps.apply(terms).invoke(context);
            }
        };
    }
}
