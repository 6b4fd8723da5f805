package io.mpreg.engine.lock;

import io.mpreg.api.lock.LockInfo;
import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.form.Nothing;
import java.time.Duration;
import java.util.List;

/** The questions about locks to the registry's leader. Each can be repeated. */
final class LockQuestions {

    /** The time for which a question waits for a lock at the leader. A longer wait asks again. */
    static final Duration POLL = Duration.ofSeconds(1);

    /**
     * The request for a lock.
     *
     * @param waitedNanos the time since its first question, which keeps its place at a new leader
     * @param waitMs the rest of its wait
     */
    record Ask(Claim claim, long waitedNanos, long waitMs) {}

    /** The outcomes of a request. */
    enum Outcome {
        GRANTED,
        REFUSED,
        WAITING
    }

    /**
     * The answer to a request.
     *
     * @param fence that of a grant
     * @param holder the one in the way of a refused request
     */
    record Verdict(Outcome outcome, long fence, String holder) {

        static final Verdict WAITING = new Verdict(Outcome.WAITING, 0, "");

        static Verdict granted(long fence) {
            return new Verdict(Outcome.GRANTED, fence, "");
        }

        static Verdict refused(String holder) {
            return new Verdict(Outcome.REFUSED, 0, holder);
        }
    }

    private static final BodyCodec<LeaseId> LEASE = BodyCodec.binary(LeaseId::write, LeaseId::read);

    static final BodyCodec<String> NAME =
            BodyCodec.binary((name, out) -> out.text(name), BinaryReader::text);

    static final BodyCodec<Boolean> FLAG =
            BodyCodec.binary((flag, out) -> out.flag(flag), BinaryReader::flag);

    static final MemberQuestion<Ask, Verdict> ACQUIRE =
            MemberQuestion.of(
                            FrameType.LOCK_ACQUIRE,
                            BodyCodec.<Ask>binary(
                                    (ask, out) ->
                                            ask.claim.write(
                                                    out.number(ask.waitedNanos).number(ask.waitMs)),
                                    LockQuestions::ask),
                            BodyCodec.<Verdict>binary(
                                    (verdict, out) ->
                                            out.text(verdict.outcome.name())
                                                    .number(verdict.fence)
                                                    .text(verdict.holder),
                                    in ->
                                            new Verdict(
                                                    Outcome.valueOf(in.text()),
                                                    in.number(),
                                                    in.text())))
                    .amongCalls();

    /** No other traffic may delay it. */
    static final MemberQuestion<LeaseId, Boolean> RENEW =
            MemberQuestion.of(FrameType.LOCK_RENEW, LEASE, FLAG).in(Lane.CONTROL);

    /** It also ends a wait. */
    static final MemberQuestion<LeaseId, Boolean> RELEASE =
            MemberQuestion.of(FrameType.LOCK_RELEASE, LEASE, FLAG).amongCalls();

    static final MemberQuestion<String, Boolean> REVOKE =
            MemberQuestion.of(FrameType.LOCK_REVOKE, NAME, FLAG);

    static final MemberQuestion<Nothing, List<LockInfo>> LIST =
            MemberQuestion.of(
                    FrameType.LOCK_LIST, BodyCodec.NOTHING, BodyCodec.listOf(LockInfo.class));

    private LockQuestions() {}

    private static Ask ask(BinaryReader in) {
        long waited = in.number();
        long wait = in.number();
        return new Ask(Claim.read(in), waited, wait);
    }
}
