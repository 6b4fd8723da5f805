package io.mpreg.api.cdi.transaction;

import jakarta.enterprise.inject.Stereotype;
import jakarta.enterprise.inject.spi.AnnotatedMethod;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.Bean;
import java.lang.annotation.Annotation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * The reading of a consumer method's transaction annotations. They are matched by name, because JTA
 * and EJB may be absent.
 */
public final class Demarcation {

    private static final Set<String> APART = Set.of("REQUIRES_NEW", "NOT_SUPPORTED", "NEVER");

    private static final String FAULT_TOLERANCE_ASYNCHRONOUS =
            "org.eclipse.microprofile.faulttolerance.Asynchronous";

    private Demarcation() {}

    /**
     * Returns whether the return of a method hides the end of its work: the container runs it on
     * another thread, or in a new transaction.
     */
    public static boolean hidesItsEnd(AnnotatedType<?> type, AnnotatedMethod<?> method) {
        List<Annotation> annotations = annotations(stereotypes(type), type, method);
        return leavesThread(annotations)
                || declared(annotations).filter("REQUIRES_NEW"::equals).isPresent();
    }

    /** Returns whether a method runs on another thread, and need not return a future for that. */
    public static boolean leavesThread(AnnotatedType<?> type, AnnotatedMethod<?> method) {
        return leavesThread(annotations(stereotypes(type), type, method));
    }

    /** Returns whether Fault Tolerance may still refuse a call after its return. */
    public static boolean isAdmittedLater(AnnotatedType<?> type, AnnotatedMethod<?> method) {
        return find(annotations(stereotypes(type), type, method), FAULT_TOLERANCE_ASYNCHRONOUS)
                .isPresent();
    }

    private static boolean leavesThread(List<Annotation> annotations) {
        return find(annotations, "jakarta.ejb.Asynchronous").isPresent()
                || find(annotations, "jakarta.enterprise.concurrent.Asynchronous").isPresent();
    }

    private static Optional<String> declared(List<Annotation> annotations) {
        return value(annotations, "jakarta.transaction.Transactional")
                .or(() -> value(annotations, "jakarta.ejb.TransactionAttribute"));
    }

    private static List<Class<? extends Annotation>> stereotypes(AnnotatedType<?> type) {
        return type.getAnnotations().stream()
                .<Class<? extends Annotation>>map(Annotation::annotationType)
                .filter(one -> one.isAnnotationPresent(Stereotype.class))
                .toList();
    }

    private static List<Annotation> annotations(
            Collection<Class<? extends Annotation>> stereotypes,
            AnnotatedType<?> type,
            AnnotatedMethod<?> method) {
        List<Annotation> annotations = new ArrayList<>(method.getAnnotations());
        annotations.addAll(type.getAnnotations());
        annotations.addAll(method.getDeclaringType().getAnnotations());
        stereotypes.forEach(stereotype -> annotations.addAll(List.of(stereotype.getAnnotations())));
        return annotations;
    }

    /**
     * Returns the reason why a method cannot run in a transaction that MPREG begins, if there is
     * one.
     */
    static Optional<String> whyApart(
            Bean<?> bean, AnnotatedType<?> type, AnnotatedMethod<?> method) {
        if (CompletionStage.class.isAssignableFrom(method.getJavaMember().getReturnType())) {
            return Optional.of("returns a stage");
        }
        List<Annotation> annotations = annotations(bean.getStereotypes(), type, method);
        if (leavesThread(annotations)
                || find(annotations, FAULT_TOLERANCE_ASYNCHRONOUS).isPresent()) {
            return Optional.of("@Asynchronous");
        }
        Optional<String> declared = declared(annotations);
        if (declared.isPresent()) {
            return declared.filter(APART::contains);
        }
        boolean beanManaged =
                value(annotations, "jakarta.ejb.TransactionManagement")
                                .filter("BEAN"::equals)
                                .isPresent()
                        || type.getFields().stream()
                                .anyMatch(
                                        field ->
                                                field.getBaseType()
                                                        .getTypeName()
                                                        .equals(
                                                                "jakarta.transaction.UserTransaction"));
        return beanManaged ? Optional.of("its own UserTransaction") : Optional.empty();
    }

    private static Optional<Annotation> find(List<Annotation> annotations, String name) {
        return annotations.stream()
                .filter(one -> one.annotationType().getName().equals(name))
                .findFirst();
    }

    private static Optional<String> value(List<Annotation> annotations, String name) {
        return find(annotations, name).map(Demarcation::value);
    }

    private static String value(Annotation annotation) {
        try {
            return String.valueOf(
                    annotation.annotationType().getMethod("value").invoke(annotation));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read " + annotation, e);
        }
    }
}
