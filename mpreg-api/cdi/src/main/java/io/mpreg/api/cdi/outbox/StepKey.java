package io.mpreg.api.cdi.outbox;

import io.mpreg.api.rpc.RpcContext;
import io.mpreg.wire.Sha256;
import io.mpreg.wire.bin.BinaryWriter;
import io.mpreg.wire.rpc.StepTry;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;

/**
 * The key of a step's row. It has no part of the arguments, which an operator may edit.
 *
 * @param id a digest of 64 digits, which no collation confuses with another
 * @param workflow the id of the step's workflow
 * @param foreign whether that workflow is in another cluster
 * @param round the round after which the row is not needed; 0 if that is the workflow's end
 */
public record StepKey(String id, String workflow, boolean foreign, int round) implements ProofRow {

    /** Returns the key of a try. It has the caller, because users choose the other parts. */
    public static StepKey of(RpcContext call, StepTry terms) {
        return of(call, terms, call.command(), call.function());
    }

    /** Returns the keys of the compensations that would forbid a try. */
    public static List<StepKey> ofUndos(RpcContext call, StepTry terms) {
        return terms.unless().stream()
                .map(undo -> of(call, terms, undo.command(), undo.function()))
                .toList();
    }

    private static StepKey of(RpcContext call, StepTry terms, String command, String function) {
        List<String> parts =
                List.of(
                        call.principal().orElse(""),
                        call.requestId(),
                        terms.run(),
                        command,
                        function);
        return new StepKey(
                Sha256.hex(BinaryWriter.record(out -> out.texts(parts))),
                call.requestId(),
                terms.foreign(),
                terms.round());
    }

    /** Returns a key of the same workflow that no other try has. */
    StepKey provisional() {
        return new StepKey(
                Sha256.hex(UUID.randomUUID().toString().getBytes(StandardCharsets.UTF_8)),
                workflow,
                foreign,
                round);
    }
}
