package io.mpreg.engine.rpc.history;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.workflow.Decision;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.rpc.EncodedDecision;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The known end of a call, to which a verdict that comes later is compared.
 *
 * @param notDone whether it is certain to have had no effect
 * @param value present if it has had its effect, and the value is known
 */
public record StepEnd(boolean notDone, Optional<Payload> value) {

    /** Creates the end of a call with an error or a value. */
    public static StepEnd of(Optional<CommandOutcome.Error> error, Optional<Payload> value) {
        return new StepEnd(
                error.filter(
                                one ->
                                        one.refusal()
                                                || one.type().equals(CommandOutcome.Error.NOT_DONE))
                        .isPresent(),
                value);
    }

    /** Returns whether a verdict says the same. Nobody needs the value of a compensation. */
    public boolean agreesWith(EncodedDecision verdict) {
        return verdict.kind() == Decision.Kind.NOT_DONE
                ? notDone
                : value.filter(known -> verdict.compensation() || isSame(known, verdict.payload()))
                        .isPresent();
    }

    private static boolean isSame(Payload one, Payload other) {
        return (one.isJson() && other.isJson())
                ? Objects.equals(Json.parse(one.bytes()), Json.parse(other.bytes()))
                : one.equals(other);
    }

    /** Refuses a verdict that says something else. */
    public void confirm(String workflow, EncodedDecision verdict) {
        if (!agreesWith(verdict)) {
            throw conflict(workflow, verdict, "it has ended otherwise, and that cannot be changed");
        }
    }

    /** Returns the error for a decision that does not suit the state of its call. */
    public static MpregException conflict(
            String workflow, EncodedDecision decision, String reason) {
        String act =
                switch (decision.kind()) {
                    case SKIP -> " cannot be skipped: ";
                    case EDIT -> " cannot be edited: ";
                    default -> " cannot take this verdict: ";
                };
        return MpregException.of(
                ErrorCode.CONFLICT,
                decision.subject() + act + reason,
                Map.of("requestId", workflow, "command", decision.step()));
    }
}
