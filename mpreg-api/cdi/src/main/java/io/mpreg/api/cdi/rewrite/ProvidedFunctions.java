package io.mpreg.api.cdi.rewrite;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.cdi.definition.AnnotationInstance;
import io.mpreg.api.cdi.definition.Annotations;
import io.mpreg.api.codec.mapping.GenericTypes;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.rpc.MpregProvider;
import io.mpreg.api.rpc.MpregService;
import io.mpreg.api.rpc.MpregServices;
import io.mpreg.wire.name.Version;
import io.mpreg.wire.name.VersionConstraint;
import jakarta.enterprise.inject.spi.AnnotatedMethod;
import jakarta.enterprise.inject.spi.AnnotatedType;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The functions that {@link MpregProvider} stands for. */
final class ProvidedFunctions {

    private ProvidedFunctions() {}

    /**
     * Returns the annotation for each method of a provider that implements a service.
     *
     * @throws MpregRequestException if a proxy could not call one of them
     */
    static Map<Method, MpregFunction> of(
            AnnotatedType<?> bean, MpregProvider provider, Expansion expansion) {
        Map<Method, MpregFunction> functions = new HashMap<>();
        Map<String, Method> byName = new HashMap<>();
        for (Class<?> api : GenericTypes.hierarchy(bean.getJavaClass())) {
            MpregService service =
                    api.isInterface() ? expansion.read(api, MpregService.class) : null;
            if (service == null) {
                continue;
            }
            MpregServices.functions(api, expansion)
                    .forEach(
                            (declared, name) -> {
                                Method own = implementation(bean, declared);
                                MpregFunction function =
                                        Stream.of(own, declared)
                                                .flatMap(
                                                        method ->
                                                                Stream.ofNullable(
                                                                        expansion.read(
                                                                                method,
                                                                                MpregFunction
                                                                                        .class)))
                                                .findFirst()
                                                .orElseGet(
                                                        () ->
                                                                AnnotationInstance.of(
                                                                        MpregFunction.class,
                                                                        Map.of(
                                                                                "value",
                                                                                name,
                                                                                "version",
                                                                                provider
                                                                                        .version())));
                                String taken =
                                        functions
                                                .computeIfAbsent(
                                                        own, any -> fitted(function, service, own))
                                                .value();
                                if (!taken.equals(name)) {
                                    throw MpregRequestException.field(
                                            own.getName(),
                                            "it is the function "
                                                    + taken
                                                    + ", but "
                                                    + api.getSimpleName()
                                                    + " calls "
                                                    + name
                                                    + "; name it with @MpregFunction in the interface");
                                }
                                if (!byName.computeIfAbsent(name, any -> own).equals(own)) {
                                    throw MpregRequestException.field(
                                            own.getName(),
                                            "two methods are the function "
                                                    + name
                                                    + "; rename one, or give it @MpregFunction in the interface");
                                }
                            });
        }
        if (functions.isEmpty()) {
            throw MpregRequestException.field(
                    "interfaces",
                    "none of them has @MpregService and a method; annotate the one to offer");
        }
        return functions;
    }

    /** Returns a function with the resources that the service's calls require. */
    private static MpregFunction fitted(MpregFunction function, MpregService service, Method own) {
        if (!VersionConstraint.parse("version", service.version())
                .admits(Version.parse("version", function.version()))) {
            throw MpregRequestException.field(
                    "version",
                    own.getName()
                            + " has "
                            + function.version()
                            + ", but its interface calls "
                            + service.version()
                            + "; give a version that fits");
        }
        Map<String, Object> members = Annotations.members(function);
        members.put(
                "resources",
                Stream.concat(Stream.of(function.resources()), Stream.of(service.resources()))
                        .distinct()
                        .toArray(String[]::new));
        return AnnotationInstance.of(MpregFunction.class, members);
    }

    /* The type also lists the methods that others override, so the lowest class wins. */
    private static Method implementation(AnnotatedType<?> bean, Method declared) {
        return bean.getMethods().stream()
                .map(AnnotatedMethod::getJavaMember)
                .filter(
                        own ->
                                !own.isBridge()
                                        && own.getName().equals(declared.getName())
                                        && parameters(own, bean).equals(parameters(declared, bean)))
                .reduce(
                        (one, other) ->
                                one.getDeclaringClass().isAssignableFrom(other.getDeclaringClass())
                                        ? other
                                        : one)
                .orElseThrow(
                        () ->
                                MpregRequestException.field(
                                        declared.getName(),
                                        "the class lacks this method; implement it"));
    }

    private static List<Class<?>> parameters(Method method, AnnotatedType<?> bean) {
        return Stream.of(method.getGenericParameterTypes())
                .<Class<?>>map(
                        type ->
                                GenericTypes.raw(
                                        GenericTypes.resolve(
                                                type,
                                                GenericTypes.supertype(
                                                        bean.getJavaClass(),
                                                        method.getDeclaringClass()))))
                .toList();
    }
}
