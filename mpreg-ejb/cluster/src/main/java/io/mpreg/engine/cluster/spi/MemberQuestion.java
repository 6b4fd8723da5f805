package io.mpreg.engine.cluster.spi;

import java.time.Duration;

/**
 * The declaration of a request between members, which the asking and the answering side share.
 *
 * @param lane the lane of request and answer
 * @param timeout the time after which the asked member counts as silent
 * @param gathered true if the requests of one thread's input leave together, when it has handled
 *     all
 * @param <Q> the request
 * @param <A> the answer
 */
public record MemberQuestion<Q, A>(
        FrameType type,
        BodyCodec<Q> request,
        BodyCodec<A> answer,
        Lane lane,
        Duration timeout,
        boolean gathered) {

    /** The time for which a listing waits for a silent member. */
    public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(3);

    /** Declares a question whose requests leave at once. */
    public MemberQuestion(
            FrameType type,
            BodyCodec<Q> request,
            BodyCodec<A> answer,
            Lane lane,
            Duration timeout) {
        this(type, request, answer, lane, timeout, false);
    }

    /** Declares a question in the lane {@code BULK}, with the default timeout. */
    public static <Q, A> MemberQuestion<Q, A> of(
            FrameType type, BodyCodec<Q> request, BodyCodec<A> answer) {
        return new MemberQuestion<>(type, request, answer, Lane.BULK, DEFAULT_TIMEOUT);
    }

    /** Declares such a question between two records. */
    public static <Q extends Record, A extends Record> MemberQuestion<Q, A> of(
            FrameType type, Class<Q> request, Class<A> answer) {
        return of(type, BodyCodec.of(request), BodyCodec.of(answer));
    }

    /** Returns this question in another lane. */
    public MemberQuestion<Q, A> in(Lane other) {
        return new MemberQuestion<>(type, request, answer, other, timeout);
    }

    /** Returns this question with another timeout. */
    public MemberQuestion<Q, A> within(Duration other) {
        return new MemberQuestion<>(type, request, answer, lane, other, gathered);
    }

    /**
     * Returns this question gathered in the lane {@code CALLS}. No thread that gathers may wait for
     * it.
     */
    public MemberQuestion<Q, A> amongCalls() {
        return new MemberQuestion<>(type, request, answer, Lane.CALLS, timeout, true);
    }
}
