package io.mpreg.engine.rpc.provider;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Payload;
import io.mpreg.api.queue.ExceptionText;
import io.mpreg.engine.rpc.graph.CommandEnd;
import io.mpreg.engine.rpc.graph.FailureType;
import io.mpreg.wire.rpc.StepTry;
import java.util.List;
import java.util.Optional;

/** The result of one attempt at a provider. */
public sealed interface AttemptEnd {

    /** Returns the outcome of the command if this attempt is its last. */
    CommandEnd outcome();

    /** Returns whether it is safe to try another provider. */
    default boolean allowsFailOver(boolean idempotent) {
        return false;
    }

    /** Returns the exception of a queued try, for its dead letter. */
    default Optional<ExceptionText> exception() {
        return Optional.empty();
    }

    /** Returns the answer to an inquiry in place of a provider that would take it for a call. */
    static AttemptEnd unknown(String reason) {
        return new Raised(
                "the outcome of the step is unknown, because " + reason,
                new FailureType(List.of(StepTry.UNKNOWN), false));
    }

    /** The function returned a value. */
    record Returned(Payload value) implements AttemptEnd {
        @Override
        public CommandEnd outcome() {
            return new CommandEnd.Succeeded(value);
        }
    }

    /** The function failed. */
    record Raised(String message, FailureType type, Optional<ExceptionText> exception)
            implements AttemptEnd {
        public Raised(String message, FailureType type) {
            this(message, type, Optional.empty());
        }

        @Override
        public CommandEnd outcome() {
            return new CommandEnd.Failed(ErrorCode.EXECUTION_FAILED, message, type);
        }

        @Override
        public boolean allowsFailOver(boolean idempotent) {
            return type.isUnreadable();
        }
    }

    /** The provider does not serve this caller; the function did not run. */
    record Denied(String message) implements AttemptEnd {
        @Override
        public CommandEnd outcome() {
            return new CommandEnd.Failed(ErrorCode.FORBIDDEN, message);
        }
    }

    /** The provider is full; the function did not run. */
    record Refused(String message) implements AttemptEnd {
        @Override
        public CommandEnd outcome() {
            return new CommandEnd.Failed(ErrorCode.LIMIT_REACHED, message);
        }

        @Override
        public boolean allowsFailOver(boolean idempotent) {
            return true;
        }
    }

    /**
     * The provider was lost.
     *
     * @param started whether the function may have run
     * @param crashed whether its node or connection has vanished meanwhile, without an orderly stop
     */
    record Lost(String message, boolean started, boolean crashed) implements AttemptEnd {

        public Lost(String message, boolean started) {
            this(message, started, false);
        }

        @Override
        public CommandEnd outcome() {
            return new CommandEnd.Failed(ErrorCode.PROVIDER_UNREACHABLE, message);
        }

        @Override
        public boolean allowsFailOver(boolean idempotent) {
            return !started || idempotent;
        }
    }
}
