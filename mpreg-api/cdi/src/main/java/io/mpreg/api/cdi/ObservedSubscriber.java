package io.mpreg.api.cdi;

import jakarta.enterprise.util.AnnotationLiteral;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.jetbrains.annotations.ApiStatus;

/**
 * The binding that {@link MpregExtension} adds to a subscriber with Fault Tolerance's
 * {@code @Asynchronous}.
 */
@ApiStatus.Internal
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.TYPE})
public @interface ObservedSubscriber {

    /** An instance of the annotation. */
    @SuppressWarnings("all") // an annotation literal
    final class Literal extends AnnotationLiteral<ObservedSubscriber>
            implements ObservedSubscriber {
        private static final long serialVersionUID = 1L;

        Literal() {}
    }
}
