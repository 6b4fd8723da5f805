package io.mpreg.history;

import java.util.List;
import java.util.Optional;

/**
 * The sequential specification of an object.
 *
 * @param <S> its state: immutable, with {@code equals} and {@code hashCode}
 */
public interface Model<S, I, O> {
    S initial();

    /**
     * Returns the states that can follow an operation; none if it cannot have that result.
     *
     * @param output empty if the result is unknown
     */
    List<S> step(S state, I input, Optional<O> output);
}
