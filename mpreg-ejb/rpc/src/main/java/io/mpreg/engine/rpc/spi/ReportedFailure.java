package io.mpreg.engine.rpc.spi;

import io.mpreg.wire.rpc.FunctionFailure;

/** The failure of a function that runs in a client, as the client has reported it. */
public final class ReportedFailure extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final transient FunctionFailure failure;

    public ReportedFailure(FunctionFailure failure) {
        super(failure.message(), null, false, false);
        this.failure = failure;
    }

    public FunctionFailure failure() {
        return failure;
    }
}
