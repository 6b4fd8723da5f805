package io.mpreg.wire.rpc;

import io.mpreg.api.queue.ExceptionText;
import java.util.Optional;

/** A function's failure that is judged already: by the client that ran it, or for a step's row. */
public final class ReportedFailure extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final transient FunctionFailure failure;
    private final transient Optional<ExceptionText> exception;

    public ReportedFailure(FunctionFailure failure) {
        this(failure, Optional.empty());
    }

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
