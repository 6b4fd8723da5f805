package io.mpreg.api.rpc;

import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.spi.ServiceCommands;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A factory of proxies whose methods call functions: the equivalent of
 * {@code @Inject @MpregService} without CDI.
 *
 * <pre>{@code
 * PriceApi prices = MpregServices.proxy(mpreg, PriceApi.class);
 * double total = prices.total(lines);
 * }</pre>
 *
 * <p>A method calls {@code prefix.method}, or the function named by its {@link MpregFunction}. It
 * waits for the result, even if it is {@code void}, and converts it to the return type. A method
 * that returns a {@link java.util.concurrent.CompletionStage} or {@code CompletableFuture} does not
 * wait. JSON null becomes an empty {@code Optional}. Arguments are passed by position unless {@link
 * MpregService#byName} is set. Default methods run locally unless they have {@link MpregFunction}.
 *
 * <p><b>Threads.</b> The proxies are thread-safe.
 *
 * <p><b>Transactions.</b> The caller's transaction is not propagated.
 *
 * <p><b>Failure.</b> A method fails like {@link RpcClient#call}, with an {@link
 * io.mpreg.api.MpregException} that has the code of the call.
 *
 * @since 0.1
 */
public final class MpregServices {

    private MpregServices() {}

    /**
     * Creates a proxy with the settings of the interface's {@link MpregService}.
     *
     * @throws MpregRequestException if the type is not an interface or its settings are invalid
     */
    public static <T> T proxy(MpregClient client, Class<T> api) {
        return proxy(client, api, null, AnnotatedElement::getAnnotation);
    }

    /**
     * Creates a proxy with the given settings. The interface's annotation supplies the defaults.
     */
    public static <T> T proxy(MpregClient client, Class<T> api, MpregService settings) {
        return proxy(client, api, settings, AnnotatedElement::getAnnotation);
    }

    /**
     * The reader of an interface's annotations, through which a container fills in placeholders.
     *
     * @since 0.4
     */
    public interface Source {

        /** Returns an annotation of the interface or of a method; null if it has none. */
        <A extends Annotation> @Nullable A read(AnnotatedElement element, Class<A> type);
    }

    /**
     * Returns the function that each method of an interface calls.
     *
     * @since 0.4
     */
    public static Map<Method, String> functions(Class<?> api, Source annotations) {
        Map<Method, String> names = new HashMap<>();
        methods(api, ServiceSettings.of(api, null, annotations), annotations)
                .forEach((method, call) -> names.put(method, call.function()));
        return names;
    }

    /**
     * Creates a proxy whose interface is read through a source.
     *
     * @param wanted null for the settings of the interface
     * @since 0.4
     */
    public static <T> T proxy(
            MpregClient client, Class<T> api, @Nullable MpregService wanted, Source annotations) {
        if (!api.isInterface()) {
            throw MpregRequestException.field("api", api.getName() + " should be an interface");
        }
        ServiceSettings settings = ServiceSettings.of(api, wanted, annotations);
        Map<Method, ServiceMethod> methods = methods(api, settings, annotations);
        return api.cast(
                Proxy.newProxyInstance(
                        api.getClassLoader(),
                        new Class<?>[] {api},
                        new Handler(client, api, settings.prefix(), Map.copyOf(methods))));
    }

    private static Map<Method, ServiceMethod> methods(
            Class<?> api, ServiceSettings settings, Source annotations) {
        Map<Method, ServiceMethod> methods = new HashMap<>();
        for (Method method : api.getMethods()) {
            boolean own = method.isDefault() && !method.isAnnotationPresent(MpregFunction.class);
            if (own && !Modifier.isPublic(api.getModifiers())) {
                throw MpregRequestException.field(
                        "api",
                        api.getName()
                                + " has a default method, '"
                                + method.getName()
                                + "', and should therefore be public");
            }
            if (!own && !Modifier.isStatic(method.getModifiers())) {
                methods.put(method, ServiceMethod.of(method, settings, annotations));
            }
        }
        return methods;
    }

    private record Handler(
            MpregClient client, Class<?> api, String prefix, Map<Method, ServiceMethod> methods)
            implements InvocationHandler, ServiceCommands {

        private static final Object[] NONE = {};

        @Override
        public Optional<Command> command(
                Predicate<Method> chosen, String name, @Nullable Object... arguments) {
            return methods.entrySet().stream()
                    .filter(method -> chosen.test(method.getKey()))
                    .findAny()
                    .map(method -> method.getValue().command(name, arguments));
        }

        @Override
        @SuppressWarnings("ReferenceEquality") // the same instance
        public @Nullable Object invoke(Object proxy, Method method, @Nullable Object[] arguments)
                throws Throwable {
            ServiceMethod call = methods.get(method);
            if (call != null) {
                return call.call(client.rpc(), arguments == null ? NONE : arguments);
            }
            if (method.isDefault()) {
                return InvocationHandler.invokeDefault(proxy, method, arguments);
            }
            return switch (method.getName()) {
                case "equals" -> proxy == arguments[0];
                case "hashCode" -> System.identityHashCode(proxy);
                default -> api.getName() + " over " + prefix + ".*";
            };
        }
    }
}
