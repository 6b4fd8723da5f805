package io.mpreg.api.cdi.cache;

import io.mpreg.api.cache.MpregCached;
import io.mpreg.api.cache.MpregInvalidate;
import io.mpreg.api.cdi.carrier.CarrierChecks;
import io.mpreg.api.cdi.carrier.Carriers;
import io.mpreg.api.cdi.definition.Annotations;
import io.mpreg.api.cdi.definition.DefinitionErrors;
import io.mpreg.api.cdi.expression.KeyExpression;
import io.mpreg.wire.name.NameGrammar;
import jakarta.enterprise.inject.spi.AnnotatedMethod;
import jakarta.enterprise.inject.spi.AnnotatedType;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * The methods of an application that have cache annotations.
 *
 * <p><b>Threads.</b> Filled by one thread while the container starts; safe to read afterwards.
 */
public final class CacheMethods {

    private static final System.Logger LOG = System.getLogger(CacheMethods.class.getName());

    /** Each cached method by the bean classes that declare or inherit it. */
    private final Map<Method, Map<Class<?>, CachedMethod>> cached = new ConcurrentHashMap<>();

    private final Map<Method, InvalidatingMethod> invalidations = new ConcurrentHashMap<>();
    private final DefinitionErrors problems = new DefinitionErrors();

    private final CarrierChecks checks;

    public CacheMethods(CarrierChecks checks) {
        this.checks = checks;
    }

    /** Collects and validates the annotated methods of a bean. */
    public void inspect(AnnotatedType<?> type) {
        for (AnnotatedMethod<?> annotated : type.getMethods()) {
            Method method = annotated.getJavaMember();
            if (method.isBridge()) {
                continue;
            }
            MpregCached keeping = Annotations.read(annotated, MpregCached.class);
            if (keeping != null) {
                region(MpregCached.class, method, keeping.region());
                read(MpregCached.class, method, m -> add(type, m, keeping));
                warnOfMistakes(MpregCached.class, method, keeping.key());
            }
            MpregInvalidate dropping = Annotations.read(annotated, MpregInvalidate.class);
            if (dropping != null) {
                region(MpregInvalidate.class, method, dropping.region());
                warnOfMistakes(MpregInvalidate.class, method, dropping.key());
                read(MpregInvalidate.class, method, m -> add(type, m, dropping));
            }
        }
    }

    private static void warnOfMistakes(
            Class<? extends Annotation> annotation, Method method, String... keys) {
        for (String key : keys) {
            MistakenKey.of(key, method)
                    .ifPresent(
                            mistake ->
                                    LOG.log(
                                            System.Logger.Level.WARNING,
                                            "@{0} on {1}: {2}",
                                            annotation.getSimpleName(),
                                            DefinitionErrors.name(method),
                                            mistake.warning(key)));
        }
    }

    private void add(AnnotatedType<?> bean, Method method, MpregCached annotation) {
        CachedMethod parsed = CachedMethod.of(bean, method, annotation);
        cached.computeIfAbsent(method, first -> new ConcurrentHashMap<>())
                .put(bean.getJavaClass(), parsed);
        note(MpregCached.class, bean, method, List.of(parsed.key()), parsed.carried());
    }

    private void add(AnnotatedType<?> bean, Method method, MpregInvalidate annotation) {
        InvalidatingMethod parsed = InvalidatingMethod.of(method, annotation);
        invalidations.put(method, parsed);
        note(MpregInvalidate.class, bean, method, parsed.keys(), parsed.carried());
    }

    /** Notes the carried values in the expressions. Only keys must have the required ones. */
    private void note(
            Class<? extends Annotation> annotation,
            AnnotatedType<?> bean,
            Method method,
            List<KeyExpression> keys,
            List<String> carried) {
        checks.key(annotation, method, carried, false);
        if (!Carriers.isShared(method, bean.getJavaClass())) {
            keys.forEach(
                    key ->
                            checks.key(
                                    annotation, method, KeyExpression.carried(List.of(key)), true));
        }
    }

    private void region(Class<? extends Annotation> annotation, Method method, String name) {
        problems.check(annotation, method, () -> NameGrammar.checkRegion(name));
    }

    private void read(
            Class<? extends Annotation> annotation, Method method, Consumer<Method> reading) {
        int modifiers = method.getModifiers();
        if (Modifier.isStatic(modifiers) || Modifier.isPrivate(modifiers)) {
            problems.add(
                    annotation,
                    method,
                    "it is static or private, so the container cannot intercept it; make"
                            + " it a public method of the bean");
            return;
        }
        try {
            reading.accept(method);
        } catch (IllegalArgumentException e) {
            problems.add(annotation, method, String.valueOf(e.getMessage()));
        }
    }

    /**
     * Returns a method of a bean instance, whose class may be a subclass that the container has
     * made.
     */
    Optional<CachedMethod> cached(Object target, Method method) {
        Map<Class<?>, CachedMethod> byBean = cached.getOrDefault(method, Map.of());
        for (Class<?> type = target.getClass(); type != null; type = type.getSuperclass()) {
            CachedMethod found = byBean.get(type);
            if (found != null) {
                return Optional.of(found);
            }
        }
        return Optional.empty();
    }

    Optional<InvalidatingMethod> invalidation(Method method) {
        return Optional.ofNullable(invalidations.get(method));
    }

    public boolean isEmpty() {
        return cached.isEmpty() && invalidations.isEmpty();
    }

    /** Returns the definition errors. */
    public List<String> problems() {
        return problems.texts();
    }
}
