package io.mpreg.api.cdi.method;

import io.mpreg.api.cdi.bean.BeanMethod;
import io.mpreg.api.cdi.bean.ServerInternals;
import io.mpreg.api.cdi.carrier.ReceiverValues;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.queue.ExceptionText;
import io.mpreg.api.queue.MpregAbortOn;
import io.mpreg.api.spi.BeforeBody;
import io.mpreg.api.spi.Outage;
import io.mpreg.api.spi.RootCause;
import io.mpreg.wire.rpc.FunctionFailure;
import io.mpreg.wire.rpc.ReportedFailure;
import io.mpreg.wire.rpc.ThrownFailures;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The failures of a method that another attempt would repeat. */
record FinalFailures(Method method, List<Class<? extends Throwable>> named) {

    private static final List<String> FAILED_COMMITS =
            List.of(
                    "jakarta.transaction.RollbackException",
                    "jakarta.transaction.HeuristicRollbackException");

    static FinalFailures of(BeanMethod found) {
        MpregAbortOn annotation = found.read(MpregAbortOn.class);
        return new FinalFailures(
                found.method(), annotation == null ? List.of() : List.of(annotation.value()));
    }

    boolean includes(Throwable failure, Edition edition) {
        return ReceiverValues.isUnfit(failure)
                || find(failure, edition.has(EditionOption.VALIDATION_ABORTS)).isPresent();
    }

    /**
     * Returns the refusal that a function's failure stands for; empty if the failure stays as it
     * is.
     */
    Optional<ReportedFailure> refusal(Throwable failure, Edition edition) {
        return find(failure, edition.has(EditionOption.VALIDATION_REFUSES))
                .filter(
                        any ->
                                isAnswer(failure)
                                        && ThrownFailures.of(failure).kind()
                                                != FunctionFailure.Kind.REFUSAL)
                .map(ThrownFailures::of)
                .map(
                        cause ->
                                new ReportedFailure(
                                        new FunctionFailure(
                                                FunctionFailure.Kind.REFUSAL,
                                                cause.message(),
                                                cause.types()),
                                        Optional.of(ExceptionText.of(failure))));
    }

    /* A refusal undoes a workflow, so a broad class in the annotation must not make one of a passing fault. */
    private boolean isAnswer(Throwable failure) {
        Outage outage = Outage.of(failure);
        return (outage == Outage.NONE || outage == Outage.CALL_REFUSED)
                && BeforeBody.of(failure, method).isEmpty()
                && RootCause.chain(failure).stream().noneMatch(FinalFailures::isFailedCommit);
    }

    private static boolean isFailedCommit(Throwable cause) {
        return FAILED_COMMITS.stream()
                .anyMatch(type -> ServerInternals.typeOf(cause, type) != null);
    }

    private Optional<Throwable> find(Throwable failure, boolean validation) {
        return RootCause.chain(failure).stream()
                .filter(
                        cause ->
                                named.stream().anyMatch(type -> type.isInstance(cause))
                                        || (validation && isInvalidArgument(cause)))
                .findFirst();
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
