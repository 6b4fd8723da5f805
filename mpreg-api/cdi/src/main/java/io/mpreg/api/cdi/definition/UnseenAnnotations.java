package io.mpreg.api.cdi.definition;

import io.mpreg.api.carrier.MpregCarrier;
import io.mpreg.api.lock.MpregElected;
import io.mpreg.api.lock.MpregLocked;
import io.mpreg.api.queue.MpregAbortOn;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.rpc.MpregExport;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.rpc.MpregProvider;
import io.mpreg.api.rpc.MpregTouches;
import io.mpreg.api.schedule.MpregSchedule;
import io.mpreg.api.topic.MpregSubscribe;
import jakarta.enterprise.inject.Vetoed;
import jakarta.enterprise.inject.spi.AnnotatedType;
import java.io.IOException;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.net.URL;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The annotated methods that MPREG never calls, because the container does not show them: their
 * class is no bean, or only an interface has the annotation. The container passes over a class
 * without a scope in silence, so the application's class files are searched.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class UnseenAnnotations {

    private static final System.Logger LOG = System.getLogger(UnseenAnnotations.class.getName());

    private static final List<Class<? extends Annotation>> KINDS =
            List.of(
                    MpregConsumer.class,
                    MpregSubscribe.class,
                    MpregFunction.class,
                    MpregSchedule.class,
                    MpregElected.class,
                    MpregProvider.class,
                    MpregCarrier.class,
                    MpregLocked.class,
                    MpregTouches.class,
                    MpregExport.class,
                    MpregAbortOn.class);

    private static final List<String> SIGNS = KINDS.stream().map(Class::descriptorString).toList();

    /** The classes that the container has considered, even if they have become no bean. */
    private final Set<Class<?>> discovered = ConcurrentHashMap.newKeySet();

    /**
     * Notes a class that the container has discovered, with those from which it inherits methods.
     */
    public void discovered(Class<?> type) {
        for (Class<?> next = type; next != null && discovered.add(next); ) {
            next = next.getSuperclass();
        }
    }

    /** Returns a warning for each method of a bean that is annotated only in an interface. */
    public static List<String> inInterfaces(AnnotatedType<?> bean) {
        List<String> warnings = new ArrayList<>();
        for (Type type : bean.getTypeClosure()) {
            Class<?> contract = MethodSignature.erased(type);
            for (Method declared :
                    contract.isInterface() ? contract.getDeclaredMethods() : new Method[0]) {
                for (Class<? extends Annotation> kind : KINDS) {
                    if (declared.isAnnotationPresent(kind) && !repeats(bean, declared, kind)) {
                        warnings.add(
                                warning(
                                        kind,
                                        declared,
                                        "Java does not pass it on to "
                                                + bean.getJavaClass().getName()
                                                + "; put it on the method of that class"));
                    }
                }
            }
        }
        return warnings;
    }

    private static boolean repeats(
            AnnotatedType<?> bean, Method declared, Class<? extends Annotation> kind) {
        return bean.getMethods().stream()
                .anyMatch(
                        own ->
                                own.isAnnotationPresent(kind)
                                        && own.getJavaMember()
                                                .getName()
                                                .equals(declared.getName()));
    }

    /**
     * Returns a warning for each annotated method in a class of the application that is no bean.
     */
    public List<String> outsideBeans(ClassLoader application) {
        Set<String> warnings = new TreeSet<>();
        Map<String, ClassLoader> roots = new LinkedHashMap<>();
        for (Class<?> type : discovered) {
            CodeSource source = type.getProtectionDomain().getCodeSource();
            if (source != null && source.getLocation() != null && isOfApplication(type)) {
                roots.putIfAbsent(source.getLocation().toString(), type.getClassLoader());
            }
        }
        try {
            // The classes of a web module, which may have no bean at all.
            Collections.list(application.getResources("")).stream()
                    .map(URL::toString)
                    .filter(root -> root.contains("WEB-INF/classes"))
                    .forEach(root -> roots.putIfAbsent(root, application));
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "the application's folders cannot be listed", e);
        }
        roots.forEach(
                (root, loader) -> {
                    try {
                        ClassFiles.search(
                                root, SIGNS, name -> warnings.addAll(inspect(name, loader)));
                    } catch (IOException | RuntimeException e) {
                        LOG.log(
                                System.Logger.Level.DEBUG,
                                "the classes in " + root + " cannot be searched",
                                e);
                    }
                });
        return List.copyOf(warnings);
    }

    /** Returns false for a class of the server, which does not see MPREG's annotations. */
    @SuppressWarnings("ReferenceEquality") // the same instance
    public static boolean isOfApplication(Class<?> type) {
        ClassLoader own = MpregConsumer.class.getClassLoader();
        try {
            return !type.getName().startsWith("io.mpreg.api.")
                    && Class.forName(MpregConsumer.class.getName(), false, type.getClassLoader())
                                    .getClassLoader()
                            == own;
        } catch (ClassNotFoundException | LinkageError e) {
            return false;
        }
    }

    private List<String> inspect(String name, ClassLoader loader) {
        List<String> warnings = new ArrayList<>();
        try {
            Class<?> type = Class.forName(name, false, loader);
            if (discovered.contains(type)
                    || Modifier.isAbstract(type.getModifiers())
                    || type.isAnnotationPresent(Vetoed.class)) {
                return warnings;
            }
            for (var kind : List.of(MpregProvider.class, MpregCarrier.class)) {
                if (type.isAnnotationPresent(kind)) {
                    warnings.add(
                            "@"
                                    + kind.getSimpleName()
                                    + " on "
                                    + name
                                    + " has no effect, because it is no bean; give it a scope, such as @ApplicationScoped");
                }
            }
            for (Method method : type.getDeclaredMethods()) {
                KINDS.stream()
                        .filter(kind -> !method.isBridge() && method.isAnnotationPresent(kind))
                        .forEach(
                                kind ->
                                        warnings.add(
                                                warning(
                                                        kind,
                                                        method,
                                                        "its class is no bean; give it a scope, such as @ApplicationScoped")));
            }
        } catch (ClassNotFoundException | LinkageError e) {
            LOG.log(System.Logger.Level.DEBUG, "class " + name + " cannot be inspected", e);
        }
        return warnings;
    }

    private static String warning(Class<? extends Annotation> kind, Method method, String cause) {
        return "@"
                + kind.getSimpleName()
                + " on "
                + DefinitionErrors.name(method)
                + " has no effect, because "
                + cause;
    }
}
