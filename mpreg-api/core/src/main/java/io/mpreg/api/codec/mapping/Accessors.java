package io.mpreg.api.codec.mapping;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The field, getters and setters that share a property name, found by the rules of JSON-B. */
final class Accessors {

    final String name;

    /** Each list has the declarations of subclasses first. */
    final List<Field> fields = new ArrayList<>();

    final List<Method> getters = new ArrayList<>();
    final List<Method> setters = new ArrayList<>();

    /** The lowest class that declares a part of the property. */
    final Class<?> owner;

    /**
     * The field behind a getter of another spelling, such as {@code isPaid} behind {@code
     * isPaid()}. JSON-B does not see it.
     */
    private @Nullable Field respelled;

    private Accessors(String name, Class<?> owner) {
        this.name = name;
        this.owner = owner;
    }

    static Map<String, Accessors> of(Class<?> type) {
        Map<String, Accessors> all = new LinkedHashMap<>();
        for (Class<?> at : GenericTypes.hierarchy(type)) {
            if (at == Object.class) {
                continue;
            }
            Function<String, Accessors> create =
                    name -> new Accessors(name, at.isInterface() ? type : at);
            if (at.isRecord()) {
                for (RecordComponent component : at.getRecordComponents()) {
                    all.computeIfAbsent(component.getName(), create)
                            .getters
                            .add(component.getAccessor());
                }
            }
            for (Field field : at.getDeclaredFields()) {
                if (!field.isSynthetic() && !at.isInterface()) {
                    all.computeIfAbsent(field.getName(), create).fields.add(field);
                }
            }
            Method[] methods = at.getDeclaredMethods();
            Arrays.sort(methods, Comparator.comparing(Method::toString));
            for (Method method : methods) {
                String name = propertyName(method);
                if (name != null
                        && (!at.isInterface() || method.isDefault() || all.containsKey(name))) {
                    Accessors found = all.computeIfAbsent(name, create);
                    (method.getParameterCount() == 0 ? found.getters : found.setters).add(method);
                }
            }
        }
        all.values()
                .removeIf(
                        found ->
                                !found.fields.isEmpty()
                                        && (found.fields.get(0).getModifiers()
                                                        & (Modifier.STATIC | Modifier.TRANSIENT))
                                                != 0);
        all.values().forEach(one -> one.findField(all.values()));
        return all;
    }

    private void findField(Collection<Accessors> all) {
        Method getter = getter();
        if (getter != null && fields.isEmpty()) {
            Pattern spellings =
                    Pattern.compile("(?:is|m?_|m(?=\\p{Lu}))?(?i:" + Pattern.quote(name) + ")_?");
            List<Field> found =
                    all.stream()
                            .filter(
                                    other ->
                                            other.getters.isEmpty()
                                                    && other.setters.isEmpty()
                                                    && spellings.matcher(other.name).matches())
                            .map(other -> other.fields.get(0))
                            .filter(field -> !Modifier.isPublic(field.getModifiers()))
                            .toList();
            respelled = found.size() == 1 ? found.get(0) : null;
        }
    }

    /** Returns the field that holds the property, in any spelling. */
    @Nullable Field storage() {
        return respelled != null ? respelled : field();
    }

    /** Returns the name of the property that a field or a constructor's parameter stands for. */
    static String propertyOf(String field, Map<String, Accessors> all) {
        return all.values().stream()
                .filter(one -> one.respelled != null && one.respelled.getName().equals(field))
                .map(one -> one.name)
                .findFirst()
                .orElse(field);
    }

    private static @Nullable String propertyName(Method method) {
        String name = method.getName();
        boolean getter =
                method.getParameterCount() == 0
                        && method.getReturnType() != void.class
                        && (name.startsWith("get") || name.startsWith("is"));
        boolean setter = method.getParameterCount() == 1 && name.startsWith("set");
        if (!(getter || setter)
                || method.isSynthetic()
                || Modifier.isStatic(method.getModifiers())) {
            return null;
        }
        if (method.getDeclaringClass().isRecord()) {
            return name;
        }
        String rest = name.substring(name.startsWith("is") ? 2 : 3);
        return rest.isEmpty() || (rest.length() > 1 && Character.isUpperCase(rest.charAt(1)))
                ? rest
                : Character.toLowerCase(rest.charAt(0)) + rest.substring(1);
    }

    @Nullable Field field() {
        return fields.isEmpty() ? null : fields.get(0);
    }

    @Nullable Method getter() {
        return getters.isEmpty() ? null : getters.get(0);
    }

    /** Returns the setter; of overloaded ones, the one that takes the getter's type. */
    @Nullable Method setter() {
        Method getter = getter();
        return setters.stream()
                .filter(
                        setter ->
                                getter != null
                                        && setter.getParameterTypes()[0] == getter.getReturnType())
                .findFirst()
                .orElse(setters.isEmpty() ? null : setters.get(0));
    }

    /** Returns the public method that has the name and type of the field. */
    @Nullable Method fluentGetter() {
        Field field = field();
        return Arrays.stream(owner.getMethods())
                .filter(
                        method ->
                                field != null
                                        && method.getName().equals(name)
                                        && method.getParameterCount() == 0
                                        && method.getReturnType() == field.getType())
                .findFirst()
                .orElse(null);
    }

    /** Returns the elements whose annotations apply, the strongest first. */
    List<AnnotatedElement> annotated(boolean writing) {
        List<AnnotatedElement> all = new ArrayList<>(writing ? getters : setters);
        all.addAll(fields);
        return all;
    }
}
