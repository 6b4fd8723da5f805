package io.mpreg.api.codec.mapping;

import io.mpreg.wire.json.JsonException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Type;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A conversion that replaces the default mapping of a type, in one direction.
 *
 * @param target the type that is mapped in place of the value; null if the step converts directly
 *     to or from a JSON tree
 * @param step the conversion, which never receives null
 */
public record Converter(@Nullable Type target, Step<Object> step) {

    /** A function that may run an application's code. */
    public interface Step<T> {
        @Nullable Object apply(T value) throws Exception;

        /** Applies the function, and reports any failure as a {@link JsonException}. */
        default @Nullable Object run(T value) {
            try {
                return apply(value);
            } catch (JsonException e) {
                throw e;
            } catch (Exception e) {
                Throwable cause = e;
                while (cause.getCause() != null
                        && (cause instanceof InvocationTargetException
                                || cause.getCause().getMessage() != null)) {
                    cause = cause.getCause();
                }
                JsonException failure =
                        new JsonException(
                                Objects.requireNonNullElse(cause.getMessage(), cause.toString()));
                failure.initCause(cause);
                throw failure;
            }
        }
    }

    /** The converters of one member, which take precedence over those of the dialect. */
    public interface Lookup {
        Lookup NONE = type -> null;

        @Nullable Converter of(Type type);
    }
}
