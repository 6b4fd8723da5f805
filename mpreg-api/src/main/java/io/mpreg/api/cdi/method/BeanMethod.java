package io.mpreg.api.cdi.method;

import io.mpreg.api.cdi.definition.Annotations;
import io.mpreg.api.cdi.definition.DefinitionErrors;
import io.mpreg.api.cdi.security.MethodGuard;
import jakarta.enterprise.inject.spi.AnnotatedMethod;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.Bean;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;

/** A method of a bean, as the container has discovered it. */
record BeanMethod(Bean<?> bean, AnnotatedType<?> type, AnnotatedMethod<?> annotated) {

    Method method() {
        return annotated.getJavaMember();
    }

    MethodGuard guard() {
        return MethodGuard.of(annotated, type);
    }

    /** Returns the method's annotation of a type; null if it has none. */
    <A extends Annotation> @Nullable A read(Class<A> annotation) {
        return Annotations.read(annotated, annotation);
    }

    /** Records an error if the bean's clients cannot call the method. */
    void checkVisible(Class<? extends Annotation> annotation, DefinitionErrors problems) {
        if (BeanInvoker.view(bean, method()).isEmpty()) {
            problems.add(
                    annotation,
                    method(),
                    "no local interface of the EJB has the method; add it to one, or use @LocalBean");
        }
    }

    boolean has(Class<? extends Annotation> annotation) {
        return annotated.isAnnotationPresent(annotation);
    }
}
