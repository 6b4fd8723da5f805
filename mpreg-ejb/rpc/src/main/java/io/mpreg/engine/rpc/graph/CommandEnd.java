package io.mpreg.engine.rpc.graph;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Payload;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.CommandStatus;
import java.util.Optional;

/** The outcome of a command inside the engine. */
public sealed interface CommandEnd {

    CommandStatus status();

    /** Returns the value if the command succeeded. */
    default Optional<Payload> value() {
        return Optional.empty();
    }

    /** Returns the error, unless the command succeeded or was skipped. */
    default Optional<CommandOutcome.Error> error() {
        return Optional.empty();
    }

    /** Returns the name of the failed command if this command was skipped. */
    default Optional<String> skippedBecause() {
        return Optional.empty();
    }

    default boolean succeeded() {
        return status() == CommandStatus.SUCCEEDED;
    }

    /** The function returned a value. */
    record Succeeded(Payload payload) implements CommandEnd {
        @Override
        public CommandStatus status() {
            return CommandStatus.SUCCEEDED;
        }

        @Override
        public Optional<Payload> value() {
            return Optional.of(payload);
        }
    }

    /** The command could not be run, or its function failed. */
    record Failed(ErrorCode code, String message, FailureType type) implements CommandEnd {
        public Failed(ErrorCode code, String message) {
            this(code, message, FailureType.NONE);
        }

        @Override
        public CommandStatus status() {
            return CommandStatus.FAILED;
        }

        @Override
        public Optional<CommandOutcome.Error> error() {
            return Optional.of(
                    new CommandOutcome.Error(code.id(), message, type.name(), type.refusal()));
        }
    }

    /** A dependency did not succeed. */
    record Skipped(String because) implements CommandEnd {
        @Override
        public CommandStatus status() {
            return CommandStatus.SKIPPED;
        }

        @Override
        public Optional<String> skippedBecause() {
            return Optional.of(because);
        }
    }

    /** The command, its request or an awaited event timed out. */
    record TimedOut(String message) implements CommandEnd {
        @Override
        public CommandStatus status() {
            return CommandStatus.TIMED_OUT;
        }

        @Override
        public Optional<CommandOutcome.Error> error() {
            return Optional.of(new CommandOutcome.Error(ErrorCode.CALL_TIMED_OUT.id(), message));
        }
    }

    /** The request was cancelled. */
    record Cancelled(String message) implements CommandEnd {
        @Override
        public CommandStatus status() {
            return CommandStatus.CANCELLED;
        }

        @Override
        public Optional<CommandOutcome.Error> error() {
            return Optional.of(new CommandOutcome.Error(ErrorCode.CANCELLED.id(), message));
        }
    }
}
