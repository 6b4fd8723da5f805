package io.mpreg.api.cdi.method;

import io.mpreg.api.cdi.bean.BeanMethod;
import io.mpreg.api.cdi.bean.ServerInternals;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.queue.MpregAbortOn;
import io.mpreg.api.spi.RootCause;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;

/** The failures of a consumer that another attempt would repeat. */
record FinalFailures(Method method, List<Class<? extends Throwable>> named) {

    static FinalFailures of(BeanMethod found) {
        MpregAbortOn annotation = found.read(MpregAbortOn.class);
        return new FinalFailures(
                found.method(), annotation == null ? List.of() : List.of(annotation.value()));
    }

    boolean includes(Throwable failure, Edition edition) {
        return RootCause.chain(failure).stream()
                .anyMatch(
                        cause ->
                                named.stream().anyMatch(type -> type.isInstance(cause))
                                        || (edition.has(EditionOption.VALIDATION_ABORTS)
                                                && isInvalidArgument(cause)));
    }

    /* Bean Validation may be absent. A violation further down, as of an entity, may depend on more than the message. */
    private boolean isInvalidArgument(Throwable failure) {
        Class<?> type =
                ServerInternals.typeOf(failure, "jakarta.validation.ConstraintViolationException");
        if (type == null) {
            return false;
        }
        try {
            Class<?> violation =
                    Class.forName(
                            "jakarta.validation.ConstraintViolation", false, type.getClassLoader());
            if (type.getMethod("getConstraintViolations").invoke(failure) instanceof Set<?> all
                    && !all.isEmpty()) {
                Object first = all.iterator().next();
                return violation.getMethod("getExecutableParameters").invoke(first) != null
                        && method.getDeclaringClass()
                                .isAssignableFrom(
                                        (Class<?>)
                                                violation
                                                        .getMethod("getRootBeanClass")
                                                        .invoke(first))
                        && String.valueOf(violation.getMethod("getPropertyPath").invoke(first))
                                .startsWith(method.getName() + ".");
            }
            return false;
        } catch (ReflectiveOperationException otherVersion) {
            return false;
        }
    }
}
