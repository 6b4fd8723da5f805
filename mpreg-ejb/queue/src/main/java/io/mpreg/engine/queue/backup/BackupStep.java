package io.mpreg.engine.queue.backup;

import io.mpreg.engine.backup.BackupBlock;
import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.gate.Caller;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.time.Duration;
import java.util.Optional;

/**
 * A request of a backup or restore to the owner of a queue. Its answer is a {@link BackupBlock}.
 *
 * @param session the number of the copy or attempt, which the asking node chooses
 * @param series the number of the backup and its queue, for a restore
 * @param block the queue's head or its next block, for a restore
 */
record BackupStep(
        Verb verb,
        Caller caller,
        String queue,
        long session,
        long series,
        boolean merge,
        BackupBlock block) {
    static final BackupBlock NONE = new BackupBlock(BackupBlock.Kind.QUEUE_END, 0, new byte[0]);

    private static final BodyCodec<Caller> CALLER =
            BodyCodec.of(Asker.class).convert(Asker::caller, Asker::new);

    /** The answer is empty if the member does not serve the queue, and has done nothing. */
    static final MemberQuestion<BackupStep, Optional<BackupBlock>> QUESTION =
            MemberQuestion.of(
                            FrameType.BACKUP_STEP,
                            BodyCodec.<BackupStep>binary(
                                    (step, out) ->
                                            write(
                                                    step.block,
                                                    out.text(step.verb.name())
                                                            .sized(CALLER.write(step.caller))
                                                            .text(step.queue)
                                                            .fixed(step.session)
                                                            .fixed(step.series)
                                                            .flag(step.merge)),
                                    in ->
                                            new BackupStep(
                                                    Verb.valueOf(in.text()),
                                                    CALLER.read(in.sized()),
                                                    in.text(),
                                                    in.fixed(),
                                                    in.fixed(),
                                                    in.flag(),
                                                    read(in))),
                            BodyCodec.<Optional<BackupBlock>>binary(
                                    (answer, out) -> answer.ifPresent(block -> write(block, out)),
                                    in ->
                                            in.hasMoreFields()
                                                    ? Optional.of(read(in))
                                                    : Optional.empty()))
                    .within(Duration.ofMinutes(2));

    private record Asker(Caller caller) {}

    /** The steps. Their names are part of the protocol between nodes. */
    enum Verb {
        OPEN,
        READ,
        CLOSE,
        CHECK,
        BEGIN,
        WRITE,
        END,
        /** Begins to send the messages of one source that were in transit. */
        FORWARD,
        RESUME
    }

    BackupStep then(Verb next, BackupBlock with) {
        return new BackupStep(next, caller, queue, session, series, merge, with);
    }

    private static void write(BackupBlock block, BinaryWriter out) {
        out.text(block.kind().name()).number(block.count()).sized(block.body());
    }

    private static BackupBlock read(BinaryReader in) {
        return new BackupBlock(BackupBlock.Kind.valueOf(in.text()), (int) in.number(), in.sized());
    }
}
