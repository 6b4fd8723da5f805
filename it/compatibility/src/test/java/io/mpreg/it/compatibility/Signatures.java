package io.mpreg.it.compatibility;

import java.io.IOException;
import java.io.InputStream;
import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The signatures of a published jar as text, one line for each fact that a program can rely on. */
final class Signatures {

    /** Marks a method that an implementation, or a use of an annotation, has to provide. */
    static final String REQUIRES = " requires ";

    private Signatures() {}

    /** Prints the signatures that no release has recorded yet, for a jar such as {@code JMS}. */
    public static void main(String[] args) throws Exception {
        added(PublishedJar.valueOf(args[0])).forEach(System.out::println);
    }

    /** Returns what a release would freeze. Internals stay only as far as they were released. */
    static SortedSet<String> added(PublishedJar jar) throws Exception {
        SortedSet<String> added = new TreeSet<>();
        Set<String> released = jar.released();
        for (String line : of(jar)) {
            if (!released.contains(line) && !isInternal(line.split(" ", 2)[0])) {
                added.add(line);
            }
        }
        return added;
    }

    /** Returns whether a type, one that encloses it, or its package has the marker. */
    static boolean isInternal(String type) throws IOException {
        return isMarked(type.replaceFirst("\\$.*", ""))
                || isMarked(type.substring(0, type.lastIndexOf('.')) + ".package-info");
    }

    /* Reflection does not see the annotation. */
    private static boolean isMarked(String type) throws IOException {
        try (InputStream file =
                Signatures.class.getResourceAsStream("/" + type.replace('.', '/') + ".class")) {
            return file != null
                    && new String(file.readAllBytes(), StandardCharsets.ISO_8859_1)
                            .contains("Lorg/jetbrains/annotations/ApiStatus$Internal;");
        }
    }

    static SortedSet<String> of(PublishedJar jar) throws Exception {
        SortedSet<String> lines = new TreeSet<>();
        for (String name : classNames(jar.location())) {
            if (jar.exports(name) && isExported(Class.forName(name))) {
                facts(Class.forName(name)).stream()
                        .filter(fact -> !jar.isProgram() || fact.startsWith(" method main("))
                        .forEach(fact -> lines.add(name + fact));
            }
        }
        return lines;
    }

    static List<String> classNames(Path location) throws IOException {
        if (!Files.isDirectory(location)) {
            try (FileSystem jar = FileSystems.newFileSystem(location)) {
                return classNames(jar.getPath("/"));
            }
        }
        String separator = location.getFileSystem().getSeparator();
        try (Stream<Path> files = Files.walk(location)) {
            return files.map(file -> location.relativize(file).toString())
                    .filter(file -> file.endsWith(".class"))
                    .map(file -> file.replaceFirst("\\.class$", "").replace(separator, "."))
                    .toList();
        }
    }

    private static boolean isExported(Class<?> type) {
        return type == null
                || (isVisible(type.getModifiers()) && isExported(type.getEnclosingClass()));
    }

    private static boolean isVisible(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }

    private static SortedSet<String> facts(Class<?> type) throws IllegalAccessException {
        SortedSet<String> facts = new TreeSet<>();
        facts.add(
                " is "
                        + (type.isEnum()
                                ? "enum"
                                : type.toGenericString()
                                        .replace(" " + type.getName(), "")
                                        .replaceAll("(non-)?sealed ", "")));
        if (!type.isSealed() && !Modifier.isFinal(type.getModifiers())) {
            facts.add(" is extensible");
        }
        Stream.concat(
                        Stream.ofNullable(type.getGenericSuperclass()),
                        Stream.of(type.getGenericInterfaces()))
                .forEach(parent -> facts.add(" extends " + parent.getTypeName()));
        if (type.isAnnotation()) {
            for (Annotation annotation : type.getAnnotations()) {
                facts.add(" has " + annotation.toString().replace('$', '.'));
            }
        }
        for (Field field : type.getDeclaredFields()) {
            if (isVisible(field.getModifiers())) {
                facts.add(" field " + describe(field));
            }
        }
        for (Constructor<?> constructor : type.getDeclaredConstructors()) {
            if (isVisible(constructor.getModifiers())) {
                facts.add(" constructor " + describe(constructor));
            }
        }
        for (Method method : type.getDeclaredMethods()) {
            if (isVisible(method.getModifiers()) && !method.isSynthetic()) {
                Object preset = method.getDefaultValue();
                facts.add(
                        " method "
                                + method.getName()
                                + describe(method)
                                + " "
                                + method.getGenericReturnType().getTypeName()
                                + (preset == null
                                        ? ""
                                        : " default "
                                                + Arrays.deepToString(new Object[] {preset})));
                if (Modifier.isAbstract(method.getModifiers())
                        && preset == null
                        && !type.isSealed()) {
                    facts.add(REQUIRES + method.getName() + names(method.getParameterTypes()));
                }
            }
        }
        return facts;
    }

    private static String describe(Field field) throws IllegalAccessException {
        boolean constant =
                Modifier.isStatic(field.getModifiers())
                        && (field.getType().isPrimitive() || field.getType() == String.class);
        return field.getName()
                + " "
                + Modifier.toString(field.getModifiers())
                + " "
                + field.getGenericType().getTypeName()
                + (constant ? " = " + field.get(null) : "");
    }

    private static String describe(Executable member) {
        Type[] thrown = member.getGenericExceptionTypes();
        return names(member.getGenericParameterTypes())
                + (member.isVarArgs() ? " varargs" : "")
                + (thrown.length == 0 ? "" : " throws " + names(thrown))
                + " "
                + Modifier.toString(
                        member.getModifiers()
                                & (Modifier.PUBLIC | Modifier.PROTECTED | Modifier.STATIC));
    }

    private static String names(Type[] types) {
        return Stream.of(types).map(Type::getTypeName).collect(Collectors.joining(", ", "(", ")"));
    }
}
