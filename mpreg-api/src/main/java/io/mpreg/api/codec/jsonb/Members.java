package io.mpreg.api.codec.jsonb;

import jakarta.json.bind.annotation.JsonbCreator;
import jakarta.json.bind.annotation.JsonbNillable;
import jakarta.json.bind.annotation.JsonbProperty;
import jakarta.json.bind.annotation.JsonbPropertyOrder;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The properties that JSON-B sets on an object, with their types. Properties annotated with a
 * custom conversion are left out.
 */
final class Members {

    private static final String ANNOTATIONS = JsonbProperty.class.getPackageName();

    /** The annotations that do not affect conversion. */
    private static final Set<Class<?>> HARMLESS =
            Set.of(
                    JsonbProperty.class,
                    JsonbNillable.class,
                    JsonbPropertyOrder.class,
                    JsonbCreator.class);

    private final Map<String, Type> types = new HashMap<>();

    private Members() {}

    /** Returns whether a type is an application class that JSON-B maps by property. */
    static boolean has(Class<?> type) {
        return !type.isInterface()
                && !type.isEnum()
                && !type.getName().startsWith("java")
                && !type.getName().startsWith("jakarta.")
                && !isConverted(type)
                && !isConverted(type.getPackage());
    }

    /**
     * Returns the property types by JSON name.
     *
     * @param bound receives the type arguments of the superclasses
     */
    static Map<String, Type> of(Class<?> type, Map<TypeVariable<?>, Type> bound) {
        Members members = new Members();
        for (Class<?> at = type; at != null && at != Object.class; at = at.getSuperclass()) {
            members.fields(at, type);
            if (at.getGenericSuperclass() instanceof ParameterizedType above) {
                Type[] arguments = above.getActualTypeArguments();
                for (int i = 0; i < arguments.length; i++) {
                    bound.put(at.getSuperclass().getTypeParameters()[i], arguments[i]);
                }
            }
        }
        List<Executable> makers = new ArrayList<>(List.of(type.getDeclaredConstructors()));
        makers.addAll(List.of(type.getDeclaredMethods()));
        makers.stream()
                .filter(maker -> maker.isAnnotationPresent(JsonbCreator.class))
                .forEach(members::parameters);
        return members.types;
    }

    private void fields(Class<?> declaring, Class<?> type) {
        for (Field field : declaring.getDeclaredFields()) {
            if (Modifier.isStatic(field.getModifiers())
                    || Modifier.isTransient(field.getModifiers())) {
                continue;
            }
            Method setter = method(type, "set", field, field.getType());
            Method getter = method(type, type.isRecord() ? "" : "get", field);
            boolean written =
                    type.isRecord() || setter != null || Modifier.isPublic(field.getModifiers());
            if (written && !isConverted(field) && !isConverted(setter) && !isConverted(getter)) {
                String name = name(setter, name(field, field.getName()));
                types.putIfAbsent(name, field.getGenericType());
            }
        }
    }

    private void parameters(Executable maker) {
        for (Parameter parameter : maker.getParameters()) {
            String name = name(parameter, parameter.getName());
            if (isConverted(parameter)) {
                types.remove(name);
            } else {
                types.put(name, parameter.getParameterizedType());
            }
        }
    }

    private static @Nullable Method method(
            Class<?> type, String prefix, Field field, Class<?>... parameters) {
        String name = field.getName();
        String suffix =
                prefix.isEmpty() ? name : Character.toUpperCase(name.charAt(0)) + name.substring(1);
        try {
            return type.getMethod(prefix + suffix, parameters);
        } catch (NoSuchMethodException e) {
            return null;
        }
    }

    private static String name(@Nullable AnnotatedElement element, String otherwise) {
        JsonbProperty property =
                element == null ? null : element.getAnnotation(JsonbProperty.class);
        return property == null || property.value().isEmpty() ? otherwise : property.value();
    }

    private static boolean isConverted(@Nullable AnnotatedElement element) {
        if (element != null) {
            for (Annotation annotation : element.getAnnotations()) {
                Class<?> kind = annotation.annotationType();
                if (kind.getPackageName().equals(ANNOTATIONS) && !HARMLESS.contains(kind)) {
                    return true;
                }
            }
        }
        return false;
    }
}
