package io.mpreg.wire.cache;

import io.mpreg.wire.form.Form;
import java.util.List;

/**
 * The reply of a cache region, with the correlation id under which the request ran.
 *
 * @param <R> the other fields
 */
public record Correlated<R>(R reply, String correlationId) {

    /** Returns a form that writes the correlation id after some fields of the reply. */
    @SuppressWarnings("unchecked") // a class literal has no type argument
    static <R> Form<Correlated<R>> form(Form<R> reply, List<String> before) {
        return (Form<Correlated<R>>)
                (Form<?>)
                        Form.builder(Correlated.class)
                                .inline("reply", reply)
                                .order(String.join(" ", before) + " correlationId")
                                .build();
    }
}
