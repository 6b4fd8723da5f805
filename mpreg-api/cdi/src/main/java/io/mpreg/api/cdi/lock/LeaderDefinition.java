package io.mpreg.api.cdi.lock;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.cdi.bean.BeanMethod;
import io.mpreg.api.cdi.definition.DefinitionErrors;
import io.mpreg.api.cdi.definition.MethodSignature;
import io.mpreg.api.cdi.transaction.Demarcation;
import io.mpreg.api.lock.FencedLock;
import io.mpreg.api.lock.LockSpec;
import io.mpreg.api.lock.MpregDeposed;
import io.mpreg.api.lock.MpregElected;
import io.mpreg.wire.DurationText;
import io.mpreg.wire.name.NameGrammar;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Singleton;
import java.lang.annotation.Annotation;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The two methods of one leadership, checked for everything that would keep the end from reaching
 * the leader in time. The annotations of EJB are matched by name, because that API may be absent.
 */
record LeaderDefinition(LockSpec spec, BeanMethod begin, BeanMethod end) {

    private static final Set<Class<?>> SINGLE_INSTANCE =
            Set.of(ApplicationScoped.class, Singleton.class, Dependent.class);

    private static final Set<String> EJBS =
            Set.of("jakarta.ejb.Singleton", "jakarta.ejb.Stateless", "jakarta.ejb.Stateful");

    /** Validates a pair of methods, and returns their leadership unless its lock is invalid. */
    static Optional<LeaderDefinition> of(
            MpregElected annotation, BeanMethod begin, BeanMethod end, DefinitionErrors problems) {
        checkMethod(MpregElected.class, List.of(FencedLock.class), begin, problems);
        checkMethod(MpregDeposed.class, List.of(), end, problems);
        if (begin.type().getAnnotations().stream()
                .anyMatch(one -> EJBS.contains(one.annotationType().getName()))) {
            problems.add(
                    MpregElected.class,
                    begin.method(),
                    "a server may stop an EJB before it can be told the end; move both methods to an @ApplicationScoped bean");
        } else if (!SINGLE_INSTANCE.contains(begin.bean().getScope())) {
            problems.add(
                    MpregElected.class,
                    begin.method(),
                    "beginning and end could reach different instances; make the bean @ApplicationScoped");
        }
        if (Modifier.isSynchronized(begin.method().getModifiers() & end.method().getModifiers())) {
            problems.add(
                    MpregDeposed.class,
                    end.method(),
                    "it would wait for a running "
                            + begin.method().getName()
                            + ", while another node begins; remove 'synchronized'");
        }
        try {
            return Optional.of(new LeaderDefinition(spec(annotation), begin, end));
        } catch (MpregRequestException e) {
            problems.add(MpregElected.class, begin.method(), String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    private static LockSpec spec(MpregElected annotation) {
        NameGrammar.checkName("value", annotation.value());
        LockSpec plain = LockSpec.of(annotation.value());
        if (annotation.ttl().isBlank()) {
            return plain;
        }
        try {
            return plain.ttl(DurationText.parse(annotation.ttl()).orElse(Duration.ZERO));
        } catch (MpregRequestException e) {
            throw MpregRequestException.field(
                    "ttl",
                    "it is '" + annotation.ttl() + "', should be a duration from 100ms to 24h");
        }
    }

    private static void checkMethod(
            Class<? extends Annotation> annotation,
            List<Class<?>> parameters,
            BeanMethod found,
            DefinitionErrors problems) {
        var unused = MethodSignature.ofCallback(annotation, parameters, found.method(), problems);
        if (found.method().getReturnType() != void.class) {
            problems.add(annotation, found.method(), "nothing waits for its result; make it void");
        }
        if (Demarcation.leavesThread(found.type(), found.annotated())) {
            problems.add(
                    annotation,
                    found.method(),
                    "beginning and end could overtake each other; remove @Asynchronous");
        }
    }
}
