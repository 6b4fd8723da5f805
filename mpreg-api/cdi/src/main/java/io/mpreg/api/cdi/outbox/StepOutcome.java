package io.mpreg.api.cdi.outbox;

import io.mpreg.api.Payload;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import io.mpreg.wire.rpc.FunctionFailure;
import io.mpreg.wire.rpc.ReportedFailure;
import io.mpreg.wire.rpc.StepTry;
import java.util.List;
import java.util.Optional;

/** The content of a step's row: its value, or else its refusal. */
public record StepOutcome(Payload value, Optional<FunctionFailure> refusal) {

    /** The outcome of a step that must not take effect any more. */
    public static final StepOutcome VOID =
            of(
                    new FunctionFailure(
                            FunctionFailure.Kind.REFUSAL,
                            "the step was settled as not done",
                            List.of(StepTry.NOT_DONE)));

    /** The outcome of a step whose workflow has lost the records of its own undoing. */
    public static final StepOutcome UNDONE =
            of(
                    new FunctionFailure(
                            FunctionFailure.Kind.REFUSAL,
                            "a node that was lost in a recovery had begun to undo the workflow",
                            List.of(StepTry.NOT_DONE)));

    private static final int MAX_MESSAGE = 4_000;

    public static StepOutcome of(Payload value) {
        return new StepOutcome(value, Optional.empty());
    }

    /** Returns the outcome of a refusal, with a message that fits into any row. */
    public static StepOutcome of(FunctionFailure refusal) {
        String message = refusal.message();
        return new StepOutcome(
                Payload.NULL,
                Optional.of(
                        new FunctionFailure(
                                refusal.kind(),
                                message.substring(0, Math.min(message.length(), MAX_MESSAGE)),
                                refusal.types())));
    }

    /** Returns the value or throws the refusal, as a function does. */
    public Payload report() {
        if (refusal.isPresent()) {
            throw new ReportedFailure(refusal.get());
        }
        return value;
    }

    /** Returns the column of a row. The round comes last, where release 0.5.0 does not look. */
    byte[] write(int round) {
        return BinaryWriter.record(
                out -> {
                    refusal.ifPresentOrElse(
                            failure ->
                                    out.flag(true).text(failure.message()).texts(failure.types()),
                            () -> out.flag(false).text(value.contentType()).sized(value.bytes()));
                    if (round > 0) {
                        out.number(round);
                    }
                });
    }

    static StepOutcome read(byte[] bytes) {
        return read(BinaryReader.record(bytes));
    }

    /** Returns the round in the column of a row; 0 if it has none. */
    static int readRound(byte[] bytes) {
        BinaryReader in = BinaryReader.record(bytes);
        read(in);
        return in.hasMoreFields() ? Math.toIntExact(in.number()) : 0;
    }

    private static StepOutcome read(BinaryReader in) {
        return in.flag()
                ? of(
                        new FunctionFailure(
                                FunctionFailure.Kind.REFUSAL,
                                in.text(),
                                in.list(BinaryReader::text)))
                : of(new Payload(in.text(), in.sized()));
    }
}
