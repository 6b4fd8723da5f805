package io.mpreg.wire.form;

/**
 * An operation of the client protocol, as client and node share it.
 *
 * @param name the value of the field {@code op}
 * @param <Q> the request
 * @param <R> the reply
 */
public record Operation<Q, R>(String name, Form<Q> request, Form<R> reply) {

    public static <Q, R> Operation<Q, R> of(String name, Form<Q> request, Form<R> reply) {
        return new Operation<>(name, request, reply);
    }
}
