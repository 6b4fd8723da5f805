package io.mpreg.engine.rpc.spi;

import io.mpreg.api.queue.ExceptionText;
import io.mpreg.wire.rpc.FunctionFailure;
import java.util.Optional;

/** The failure of a function that runs in a client, as the client has reported it. */
public final class ReportedFailure extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final transient FunctionFailure failure;
    private final transient Optional<ExceptionText> exception;

    public ReportedFailure(FunctionFailure failure, Optional<ExceptionText> exception) {
        super(failure.message(), null, false, false);
        this.failure = failure;
        this.exception = exception;
    }

    public Optional<ExceptionText> exception() {
        return exception;
    }

    public FunctionFailure failure() {
        return failure;
    }
}
