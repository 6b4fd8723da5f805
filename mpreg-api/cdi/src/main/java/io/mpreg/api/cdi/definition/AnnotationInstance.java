package io.mpreg.api.cdi.definition;

import java.io.Serializable;
import java.lang.annotation.Annotation;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An annotation that is made at run time. Members that are not given have the defaults of the
 * annotation's declaration. Equality and hash code follow {@link Annotation}.
 */
public record AnnotationInstance(Class<? extends Annotation> type, Map<String, Object> members)
        implements InvocationHandler, Serializable {

    /** Creates an annotation with the given members. */
    public static <A extends Annotation> A of(Class<A> type, Map<String, Object> given) {
        Map<String, Object> members = new TreeMap<>();
        for (Method member : type.getDeclaredMethods()) {
            String name = member.getName();
            members.put(name, copy(given.getOrDefault(name, member.getDefaultValue())));
        }
        InvocationHandler handler = new AnnotationInstance(type, members);
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    @Override
    public Object invoke(Object proxy, Method method, @Nullable Object[] arguments)
            throws ReflectiveOperationException {
        return switch (method.getName()) {
            case "annotationType" -> type;
            case "equals" -> isEqualTo(arguments[0]);
            case "hashCode" -> members.entrySet().stream().mapToInt(AnnotationInstance::hash).sum();
            case "toString" ->
                    members.entrySet().stream()
                            .map(AnnotationInstance::text)
                            .collect(Collectors.joining(", ", "@" + type.getName() + "(", ")"));
            default -> copy(Objects.requireNonNull(members.get(method.getName())));
        };
    }

    private boolean isEqualTo(@Nullable Object other) throws ReflectiveOperationException {
        if (!type.isInstance(other)) {
            return false;
        }
        for (Method member : type.getDeclaredMethods()) {
            if (!Objects.deepEquals(members.get(member.getName()), member.invoke(other))) {
                return false;
            }
        }
        return true;
    }

    // No member of MPREG's annotations is an array of primitives.
    private static Object copy(Object value) {
        return value instanceof Object[] array ? array.clone() : value;
    }

    private static int hash(Map.Entry<String, Object> member) {
        return (127 * member.getKey().hashCode()) ^ asValue(member.getValue()).hashCode();
    }

    private static String text(Map.Entry<String, Object> member) {
        return member.getKey() + "=" + asValue(member.getValue());
    }

    private static Object asValue(Object value) {
        return value instanceof Object[] array ? Arrays.asList(array) : value;
    }
}
