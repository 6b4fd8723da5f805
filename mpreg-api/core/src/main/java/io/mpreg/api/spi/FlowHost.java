package io.mpreg.api.spi;

import io.mpreg.api.codec.ValueCodec;

/**
 * A client of RPC, as the builder of a workflow needs it. Applications do not use it.
 *
 * @since 0.5
 */
public interface FlowHost {
    /** Returns the application's codec. */
    ValueCodec codec();

    /** Works like {@link UnstartedFlows#watch}. */
    Runnable watchFlow(UnstartedFlows.Defined flow);
}
