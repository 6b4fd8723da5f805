package io.mpreg.api.cdi.security;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import java.lang.reflect.Method;
import java.security.PrivilegedAction;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reflective access to a server's public API, on which this jar cannot depend.
 *
 * @param loader a class loader that sees the API
 * @param prefix the common start of its class names
 */
public record VendorApi(@Nullable ClassLoader loader, String prefix) {

    /** Loads a module of WildFly, so that applications need not depend on it. */
    public static VendorApi ofModule(String name, String prefix)
            throws ReflectiveOperationException {
        VendorApi modules = new VendorApi(ClassLoader.getSystemClassLoader(), "org.jboss.modules.");
        Object boot = modules.method("Module", "getBootModuleLoader").invoke(null);
        Object module =
                modules.method("ModuleLoader", "loadModule", String.class).invoke(boot, name);
        return new VendorApi(
                (ClassLoader) modules.method("Module", "getClassLoader").invoke(module), prefix);
    }

    public Class<?> type(String name) throws ClassNotFoundException {
        return Class.forName(prefix + name, false, loader);
    }

    public Method method(String type, String name, Class<?>... parameters)
            throws ReflectiveOperationException {
        return type(type).getMethod(name, parameters);
    }

    /** Calls a method that returns a value. */
    static Object get(Method method, @Nullable Object target, @Nullable Object... arguments) {
        return Objects.requireNonNull(call(method, target, arguments), method.getName());
    }

    static @Nullable Object call(
            Method method, @Nullable Object target, @Nullable Object... arguments) {
        try {
            return method.invoke(target, arguments);
        } catch (ReflectiveOperationException e) {
            throw failure(method.getName(), Objects.requireNonNullElse(e.getCause(), e));
        }
    }

    /** Calls a method that runs an action, and rethrows the action's own failure. */
    static @Nullable Object run(Callable<?> action, Consumer<PrivilegedAction<?>> runner)
            throws Exception {
        FutureTask<?> task = new FutureTask<>(action);
        runner.accept(
                () -> {
                    task.run();
                    return task;
                });
        try {
            return task.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof Exception own ? own : e;
        }
    }

    static MpregException failure(String step, Throwable cause) {
        return MpregException.of(
                ErrorCode.INTERNAL,
                "the server's security service fails in " + step + ": " + cause,
                Map.of(),
                cause);
    }
}
