package io.mpreg.api.cdi.client;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A client that passes every call to the same client of the current node. It serves administration
 * and monitoring, which neither join a transaction nor register anything, and need not be fast.
 */
final class Forwarding implements InvocationHandler {

    private final Supplier<?> current;

    private Forwarding(Supplier<?> current) {
        this.current = current;
    }

    /** Returns a client that asks for its target at each call. */
    static <T> T to(Class<T> api, Supplier<T> current) {
        return api.cast(
                Proxy.newProxyInstance(
                        api.getClassLoader(), new Class<?>[] {api}, new Forwarding(current)));
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // the same instance
    public @Nullable Object invoke(Object proxy, Method method, @Nullable Object[] arguments)
            throws Throwable {
        if (method.getDeclaringClass() == Object.class) {
            // A debugger or a hash table must not wait for a node.
            return method.getName().equals("equals") ? proxy == arguments[0] : method.invoke(this);
        }
        try {
            return method.invoke(current.get(), arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }
}
