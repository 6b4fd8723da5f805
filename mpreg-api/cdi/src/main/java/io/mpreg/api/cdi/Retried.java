package io.mpreg.api.cdi;

import jakarta.enterprise.util.AnnotationLiteral;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.jetbrains.annotations.ApiStatus;

/** The binding that {@link MpregExtension} adds beside Fault Tolerance's {@code @Retry}. */
@ApiStatus.Internal
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.TYPE})
public @interface Retried {

    /** An instance of the annotation. */
    @SuppressWarnings("all") // an annotation literal
    final class Literal extends AnnotationLiteral<Retried> implements Retried {
        private static final long serialVersionUID = 1L;

        Literal() {}
    }
}
