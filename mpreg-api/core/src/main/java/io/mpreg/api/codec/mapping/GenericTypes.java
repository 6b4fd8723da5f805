package io.mpreg.api.codec.mapping;

import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Operations on generic types. <b>Threads.</b> Stateless. */
public final class GenericTypes {

    private GenericTypes() {}

    /** Returns the class of a type, or of its bound. */
    public static Class<?> raw(Type type) {
        if (type instanceof Class<?> plain) {
            return plain;
        }
        if (type instanceof ParameterizedType generic) {
            return (Class<?>) generic.getRawType();
        }
        if (type instanceof GenericArrayType array) {
            return raw(array.getGenericComponentType()).arrayType();
        }
        if (type instanceof WildcardType wildcard) {
            return raw(wildcard.getUpperBounds()[0]);
        }
        return type instanceof TypeVariable<?> variable
                ? raw(variable.getBounds()[0])
                : Object.class;
    }

    /** Returns a type without wildcards that can be the key of a map. */
    public static Type canonical(Type type) {
        return substitute(type, Map.of());
    }

    /** Replaces the variables in a member's type with the type arguments of its owner. */
    public static Type resolve(Type member, Type owner) {
        if (member instanceof Class || !(owner instanceof ParameterizedType generic)) {
            return member;
        }
        Map<Type, Type> bound = new HashMap<>();
        Type[] variables = raw(owner).getTypeParameters();
        Type[] arguments = generic.getActualTypeArguments();
        for (int i = 0; i < variables.length; i++) {
            bound.put(variables[i], arguments[i]);
        }
        return substitute(member, bound);
    }

    private static Type substitute(Type type, Map<Type, Type> bound) {
        if (type instanceof Class) {
            return type;
        }
        if (type instanceof ParameterizedType generic) {
            return applied(raw(type), generic.getActualTypeArguments(), bound);
        }
        if (type instanceof GenericArrayType array) {
            Type item = substitute(array.getGenericComponentType(), bound);
            return item instanceof Class<?> plain ? plain.arrayType() : new ArrayOf(item);
        }
        return type instanceof WildcardType wildcard
                ? substitute(wildcard.getUpperBounds()[0], bound)
                : bound.getOrDefault(type, type);
    }

    private static Type applied(Class<?> raw, Type[] arguments, Map<Type, Type> bound) {
        List<Type> resolved = new ArrayList<>(arguments.length);
        for (int i = 0; i < arguments.length; i++) {
            Type argument = substitute(arguments[i], bound);
            boolean unbounded = argument == Object.class && arguments[i] instanceof WildcardType;
            resolved.add(unbounded ? raw(raw.getTypeParameters()[i]) : argument);
        }
        return new Applied(raw, resolved);
    }

    /** Returns a supertype with the arguments that a type gives it. */
    public static Type supertype(Type type, Class<?> wanted) {
        if (type instanceof TypeVariable<?> variable) {
            return supertype(variable.getBounds()[0], wanted);
        }
        Class<?> raw = raw(type);
        if (raw == wanted) {
            return type;
        }
        for (Type above : raw.getGenericInterfaces()) {
            if (wanted.isAssignableFrom(raw(above))) {
                return supertype(resolve(canonical(above), type), wanted);
            }
        }
        Type above = raw.getGenericSuperclass();
        return above == null ? wanted : supertype(resolve(canonical(above), type), wanted);
    }

    /** Returns an argument that a type gives to a supertype, or {@code Object}. */
    public static Type argument(Type type, Class<?> supertype, int index) {
        return supertype(type, supertype) instanceof ParameterizedType generic
                ? generic.getActualTypeArguments()[index]
                : Object.class;
    }

    /** Returns the type of the items of an array, a collection or an optional value. */
    public static Type item(Type type) {
        Class<?> raw = raw(type);
        if (raw.isArray()) {
            return type instanceof GenericArrayType array
                    ? array.getGenericComponentType()
                    : raw.getComponentType();
        }
        if (raw == List.class || raw == Set.class || raw == Optional.class) {
            return argument(type, raw, 0);
        }
        if (raw == OptionalInt.class) {
            return Integer.class;
        }
        if (raw == OptionalLong.class) {
            return Long.class;
        }
        return raw == OptionalDouble.class ? Double.class : argument(type, Iterable.class, 0);
    }

    public static Type listOf(Type item) {
        return new Applied(List.class, List.of(item));
    }

    /** Returns the key type of a map or a map entry. */
    public static Type key(Type type) {
        return argument(type, mapOrEntry(type), 0);
    }

    /** Returns the value type of a map or a map entry. */
    public static Type value(Type type) {
        return argument(type, mapOrEntry(type), 1);
    }

    private static Class<?> mapOrEntry(Type type) {
        return Map.class.isAssignableFrom(raw(type)) ? Map.class : Map.Entry.class;
    }

    /** Returns a subclass with the arguments that follow from those of its declared supertype. */
    static Type subtype(Type declared, Class<?> subclass) {
        if (subclass.getTypeParameters().length == 0) {
            return subclass;
        }
        Map<Type, Type> bound = new HashMap<>();
        unify(supertype(subclass, raw(declared)), declared, bound);
        return applied(subclass, subclass.getTypeParameters(), bound);
    }

    private static void unify(Type pattern, Type actual, Map<Type, Type> bound) {
        if (pattern instanceof TypeVariable) {
            bound.put(pattern, actual);
        } else if (pattern instanceof ParameterizedType generic) {
            Type[] arguments = generic.getActualTypeArguments();
            for (int i = 0; i < arguments.length; i++) {
                unify(arguments[i], argument(actual, raw(pattern), i), bound);
            }
        }
    }

    /** Returns a class and all its supertypes, each before its own supertypes. */
    public static Set<Class<?>> hierarchy(Class<?> type) {
        Set<Class<?>> all = new LinkedHashSet<>();
        all.add(type);
        if (type.getSuperclass() != null) {
            all.addAll(hierarchy(type.getSuperclass()));
        }
        for (Class<?> above : type.getInterfaces()) {
            Set<Class<?>> more = hierarchy(above);
            all.removeAll(more);
            all.addAll(more);
        }
        return all;
    }

    /** Returns how deeply the arguments of a type are nested. */
    public static int nesting(Type type) {
        if (type instanceof ParameterizedType generic) {
            return 1
                    + Arrays.stream(generic.getActualTypeArguments())
                            .mapToInt(GenericTypes::nesting)
                            .max()
                            .orElse(0);
        }
        return raw(type).isArray() ? 1 + nesting(item(type)) : 0;
    }

    /** Returns whether a class is part of the JDK. */
    public static boolean isJdk(Class<?> type) {
        ClassLoader loader = type.getClassLoader();
        return loader == null || loader.equals(ClassLoader.getPlatformClassLoader());
    }

    private record Applied(Class<?> raw, List<Type> arguments) implements ParameterizedType {
        @Override
        public Type[] getActualTypeArguments() {
            return arguments.toArray(new Type[0]);
        }

        @Override
        public Type getRawType() {
            return raw;
        }

        @Override
        public @Nullable Type getOwnerType() {
            return raw.getDeclaringClass();
        }

        // Equal to the JDK's instance of the same type, as the interface demands.
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof ParameterizedType generic
                    && raw.equals(generic.getRawType())
                    && arguments.equals(Arrays.asList(generic.getActualTypeArguments()));
        }

        @Override
        public int hashCode() {
            return arguments.hashCode() ^ Objects.hashCode(getOwnerType()) ^ raw.hashCode();
        }

        @Override
        public String toString() {
            return arguments.stream()
                    .map(Type::getTypeName)
                    .collect(Collectors.joining(", ", raw.getName() + "<", ">"));
        }
    }

    private record ArrayOf(Type item) implements GenericArrayType {
        @Override
        public Type getGenericComponentType() {
            return item;
        }

        @Override
        public String toString() {
            return item.getTypeName() + "[]";
        }
    }
}
