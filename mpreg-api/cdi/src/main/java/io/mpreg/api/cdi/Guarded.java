package io.mpreg.api.cdi;

import jakarta.enterprise.util.AnnotationLiteral;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.jetbrains.annotations.ApiStatus;

/**
 * The binding of {@link GuardedInterceptor}. {@link MpregExtension} adds it; applications do not
 * use it.
 *
 * @since 0.5
 */
@ApiStatus.Internal
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.TYPE})
public @interface Guarded {

    /** An instance of the annotation. */
    @SuppressWarnings("all") // an annotation literal
    final class Literal extends AnnotationLiteral<Guarded> implements Guarded {
        private static final long serialVersionUID = 1L;

        Literal() {}
    }
}
