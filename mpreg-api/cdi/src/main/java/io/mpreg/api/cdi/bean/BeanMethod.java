package io.mpreg.api.cdi.bean;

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
public record BeanMethod(Bean<?> bean, AnnotatedType<?> type, AnnotatedMethod<?> annotated) {

    public Method method() {
        return annotated.getJavaMember();
    }

    public MethodGuard guard() {
        return MethodGuard.of(annotated, type);
    }

    /** Returns the method's annotation of a type; null if it has none. */
    public <A extends Annotation> @Nullable A read(Class<A> annotation) {
        return Annotations.read(annotated, annotation);
    }

    /** Records an error if the bean's clients cannot call the method. */
    public void checkVisible(Class<? extends Annotation> annotation, DefinitionErrors problems) {
        if (BeanInvoker.view(bean, method()).isEmpty()) {
            problems.add(
                    annotation,
                    method(),
                    "no local interface of the EJB has the method; add it to one, or use @LocalBean");
        }
    }

    public boolean has(Class<? extends Annotation> annotation) {
        return annotated.isAnnotationPresent(annotation);
    }
}
