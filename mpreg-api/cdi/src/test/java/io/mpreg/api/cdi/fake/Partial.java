package io.mpreg.api.cdi.fake;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.stream.Stream;

/** Partial implementations of interfaces. */
public final class Partial {

    private Partial() {}

    /**
     * Returns a proxy that forwards to the matching methods of an object and supports no others. It
     * also has the interfaces of that object.
     */
    public static <T> T of(Class<T> type, Object part) {
        InvocationHandler handler =
                (proxy, method, arguments) -> {
                    try {
                        Method own =
                                part.getClass()
                                        .getDeclaredMethod(
                                                method.getName(), method.getParameterTypes());
                        own.setAccessible(true);
                        return own.invoke(part, arguments);
                    } catch (NoSuchMethodException e) {
                        if (method.isDefault()) {
                            return InvocationHandler.invokeDefault(proxy, method, arguments);
                        }
                        throw new UnsupportedOperationException(method.toString(), e);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                };
        Class<?>[] types =
                Stream.concat(Stream.of(type), Stream.of(part.getClass().getInterfaces()))
                        .distinct()
                        .toArray(Class<?>[]::new);
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), types, handler));
    }
}
