package io.mpreg.wire.cache;

import io.mpreg.api.Payload;
import io.mpreg.api.Value;
import io.mpreg.api.codec.mapping.GenericTypes;
import io.mpreg.wire.Sha256;
import io.mpreg.wire.json.RawJson;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A digest of the declarations from which a codec may derive a type's encoding: the fields,
 * accessors, enum constants, subtypes and JSON annotations of every application class that the type
 * reaches. It does not depend on the codec, the JVM or the order of members.
 */
final class TypeFingerprint {

    /** The number of characters of a digest. */
    static final int LENGTH = 16;

    private static final Set<Class<?>> ENCODED = Set.of(Payload.class, Value.class, RawJson.class);
    private static final Pattern ACCESSOR = Pattern.compile("(get|set|is)\\p{Lu}.*");

    /** Members that agents and JPA providers add, which differ between servers. */
    private static final Pattern WOVEN = Pattern.compile("(\\$|_persistence_).*");

    private static final ClassValue<String> OF_CLASS =
            new ClassValue<>() {
                @Override
                protected String computeValue(Class<?> type) {
                    TypeFingerprint walk = new TypeFingerprint();
                    walk.reach(type);
                    return digest(String.join("\n", walk.declarations));
                }
            };

    private final Set<Type> seen = new HashSet<>();
    private final SortedSet<String> declarations = new TreeSet<>();

    private TypeFingerprint() {}

    /** Returns the fingerprint of a type; empty if it names no class of an application. */
    static String of(Type type) {
        StringBuilder parts = new StringBuilder();
        forEachClass(type, new HashSet<>(), named -> parts.append(OF_CLASS.get(named)));
        return parts.isEmpty() ? "" : digest(parts.toString());
    }

    static String digest(String text) {
        return Sha256.hex(text.getBytes(StandardCharsets.UTF_8)).substring(0, LENGTH);
    }

    private static void forEachClass(Type type, Set<Type> seen, Consumer<Class<?>> action) {
        if (!seen.add(type)) {
            return;
        }
        Consumer<Type> next = part -> forEachClass(part, seen, action);
        if (type instanceof ParameterizedType generic) {
            next.accept(generic.getRawType());
            Stream.of(generic.getActualTypeArguments()).forEach(next);
        } else if (type instanceof GenericArrayType array) {
            next.accept(array.getGenericComponentType());
        } else if (type instanceof WildcardType wildcard) {
            Stream.of(wildcard.getUpperBounds()).forEach(next);
            Stream.of(wildcard.getLowerBounds()).forEach(next);
        } else if (type instanceof TypeVariable<?> variable) {
            Stream.of(variable.getBounds()).forEach(next);
        } else if (type instanceof Class<?> plain) {
            if (plain.isArray()) {
                next.accept(plain.getComponentType());
            } else if (isOfApplication(plain)) {
                action.accept(plain);
            }
        }
    }

    private static boolean isOfApplication(Class<?> type) {
        return !GenericTypes.isJdk(type)
                && !type.getName().startsWith("jakarta.")
                && !ENCODED.contains(type);
    }

    /** Adds the declarations of the classes that a type names, and returns the type's name. */
    private String reach(Type type) {
        forEachClass(type, seen, this::describe);
        return type.getTypeName();
    }

    private void describe(Class<?> type) {
        String name = type.getName();
        try {
            declarations.add(name + annotations(type) + annotations(type.getPackage()));
            for (Field field : type.getDeclaredFields()) {
                if (type.isEnum() ? field.isEnumConstant() : isState(field)) {
                    declarations.add(
                            name
                                    + " "
                                    + field.getName()
                                    + " "
                                    + reach(field.getGenericType())
                                    + annotations(field));
                }
            }
            if (!type.isEnum()) {
                describeRelatives(type);
                Stream.of(type.getDeclaredConstructors()).forEach(this::describeMember);
                Stream.of(type.getDeclaredMethods()).forEach(this::describeMember);
            }
        } catch (LinkageError | RuntimeException e) {
            // A library's class may name an optional dependency, which a codec need not touch.
            declarations.add(name + " incomplete");
        }
    }

    private static boolean isState(Field field) {
        return (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0
                && !field.isSynthetic()
                && !WOVEN.matcher(field.getName()).matches();
    }

    private void describeRelatives(Class<?> type) {
        if (type.getGenericSuperclass() != null) {
            declarations.add(type.getName() + " extends " + reach(type.getGenericSuperclass()));
        }
        if (type.isSealed()) {
            Stream.of(type.getPermittedSubclasses()).forEach(this::reach);
        }
    }

    private void describeMember(Executable member) {
        String name = member.getDeclaringClass().getName() + " " + member.getName();
        StringBuilder annotated = new StringBuilder(annotations(member));
        for (Parameter parameter : member.getParameters()) {
            annotated.append(annotations(parameter));
        }
        if (!annotated.isEmpty()) {
            declarations.add(name + annotated);
        }
        if (member instanceof Method method && isAccessor(method)) {
            Type[] taken = method.getGenericParameterTypes();
            declarations.add(
                    name
                            + "() "
                            + reach(taken.length == 0 ? method.getGenericReturnType() : taken[0]));
        }
    }

    private static boolean isAccessor(Method method) {
        return (method.getModifiers() & (Modifier.PUBLIC | Modifier.STATIC)) == Modifier.PUBLIC
                && !method.isSynthetic()
                && ACCESSOR.matcher(method.getName()).matches()
                && method.getParameterCount() == (method.getName().startsWith("set") ? 1 : 0);
    }

    private String annotations(AnnotatedElement element) {
        SortedSet<String> texts = new TreeSet<>();
        for (Annotation annotation : element.getDeclaredAnnotations()) {
            if (annotation.annotationType().getSimpleName().startsWith("Json")) {
                texts.add(text(annotation));
            }
        }
        return String.join("", texts);
    }

    /* An annotation's own toString differs between versions of Java. */
    private String text(Object value) {
        if (value instanceof Class<?> named) {
            return reach(named);
        }
        if (value instanceof Object[] values) {
            return Stream.of(values).map(this::text).toList().toString();
        }
        if (!(value instanceof Annotation annotation)) {
            return Arrays.deepToString(new Object[] {value});
        }
        SortedSet<String> members = new TreeSet<>();
        for (Method member : annotation.annotationType().getDeclaredMethods()) {
            try {
                member.trySetAccessible();
                members.add(member.getName() + text(member.invoke(annotation)));
            } catch (ReflectiveOperationException e) {
                members.add(member.getName());
            }
        }
        return "@" + annotation.annotationType().getName() + members;
    }
}
