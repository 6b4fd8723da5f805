package io.mpreg.api.cdi.definition;

import jakarta.enterprise.inject.spi.Annotated;
import java.lang.annotation.Annotation;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The reader of MPREG's annotations on beans. An extension may add an instance that was compiled
 * against an earlier API; the members that it lacks give their defaults.
 */
public final class Annotations {

    private Annotations() {}

    /** Returns the annotation of a type; null if the element has none. */
    @SuppressWarnings("GetClassOnAnnotation") // the JDK's own proxies have every member
    public static <A extends Annotation> @Nullable A read(Annotated element, Class<A> type) {
        A found = element.getAnnotation(type);
        return found == null || Proxy.isProxyClass(found.getClass())
                ? found
                : type.cast(
                        Proxy.newProxyInstance(
                                type.getClassLoader(),
                                new Class<?>[] {type},
                                (self, member, arguments) -> value(found, member, arguments)));
    }

    /** Returns the members of an annotation, in a map that the caller may change. */
    public static Map<String, Object> members(Annotation annotation) {
        Map<String, Object> members = new TreeMap<>();
        for (Method member : annotation.annotationType().getDeclaredMethods()) {
            try {
                members.put(member.getName(), value(annotation, member, null));
            } catch (Throwable e) {
                throw new IllegalStateException("cannot read " + member, e);
            }
        }
        return members;
    }

    private static Object value(Annotation literal, Method member, Object @Nullable [] arguments)
            throws Throwable {
        try {
            return member.invoke(literal, arguments);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof AbstractMethodError && member.getDefaultValue() != null) {
                return member.getDefaultValue();
            }
            throw e.getTargetException();
        }
    }
}
