package io.mpreg.api.cdi;

import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.cdi.definition.MethodSignature;
import io.mpreg.api.cdi.rewrite.AnnotationRewriter;
import io.mpreg.api.rpc.MpregService;
import io.mpreg.api.rpc.MpregServices;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.inject.Provider;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The application's injection points with {@link MpregService}, and their proxies.
 *
 * <p><b>Threads.</b> Filled by one thread while the container starts; safe to read afterwards.
 */
final class ServiceInjectionPoints {

    private final Set<Class<?>> apis = new LinkedHashSet<>();
    private final Map<ProxyKey, Object> proxies = new ConcurrentHashMap<>();
    private final List<String> problems = new ArrayList<>();
    private final MpregClient client;
    private final AnnotationRewriter annotations;

    ServiceInjectionPoints(MpregClient client, AnnotationRewriter annotations) {
        this.annotations = annotations;
        this.client = client;
    }

    private record ProxyKey(Class<?> api, MpregService settings) {}

    /** Collects and validates an injection point if it has the qualifier. */
    void inspect(InjectionPoint point) {
        if (point.getQualifiers().stream().noneMatch(MpregService.class::isInstance)) {
            return;
        }
        Class<?> api = MethodSignature.erased(injected(point.getType()));
        try {
            service(api, point);
            apis.add(api);
        } catch (MpregException e) {
            problems.add("@MpregService on " + point.getMember() + ": " + e.getMessage());
        }
    }

    /** Returns the injected type, unwrapping {@code Instance} and {@code Provider}. */
    static Type injected(Type type) {
        return type instanceof ParameterizedType generic
                        && (generic.getRawType() == Instance.class
                                || generic.getRawType() == Provider.class)
                ? generic.getActualTypeArguments()[0]
                : type;
    }

    /** Adds one bean for each interface. The bean reads its settings from the injection point. */
    void beans(AfterBeanDiscovery discovery) {
        for (Class<?> api : apis) {
            discovery
                    .addBean()
                    .id(MpregExtension.beanId(MpregService.class.getName() + " " + api.getName()))
                    .types(api, Object.class)
                    .qualifiers(Literals.service(""))
                    .scope(Dependent.class)
                    .produceWith(beans -> service(api, beans.select(InjectionPoint.class).get()));
        }
    }

    private Object service(Class<?> api, InjectionPoint point) {
        MpregService settings =
                annotations
                        .qualifier(point, MpregService.class)
                        .orElseGet(() -> Literals.service(""));
        return proxies.computeIfAbsent(
                new ProxyKey(api, settings),
                w -> MpregServices.proxy(client, api, settings, annotations.expansion(point)));
    }

    boolean isEmpty() {
        return apis.isEmpty();
    }

    /** Returns the definition errors. */
    List<String> problems() {
        return List.copyOf(problems);
    }
}
