package io.mpreg.api.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.tools.ToolProvider;

/** The source of random payload types, as nested types of one class, and its compilation. */
public final class GeneratedTypes {

    private static final List<String> SCALARS =
            List.of(
                    "String",
                    "Integer",
                    "Long",
                    "Double",
                    "Boolean",
                    "BigDecimal",
                    "LocalDate",
                    "Instant",
                    "Duration",
                    "UUID",
                    "Currency",
                    "Colour",
                    "byte[]",
                    "Object");
    private static final List<String> PRIMITIVES =
            List.of("int", "long", "double", "boolean", "char");
    private static final List<String> KEYS =
            List.of("String", "String", "Integer", "Colour", "UUID");
    private static final List<String> NAMES =
            List.of("id", "orderId", "total", "lineItems", "note", "value", "key", "dueDate");

    private record Member(String type, String name) {
        String capital() {
            return Character.toUpperCase(name.charAt(0)) + name.substring(1);
        }

        String declaration() {
            return type + " " + name;
        }
    }

    private final Random random;
    private final boolean totals;
    private final StringBuilder source = new StringBuilder();
    private final List<String> names = new ArrayList<>();

    /**
     * Generates a number of types, each of which may have members of the earlier ones.
     *
     * @param totals whether a collection may have a total, which fails a deployment in edition 0.5
     */
    public GeneratedTypes(long seed, int count, boolean totals) {
        this.totals = totals;
        random = new Random(seed);
        source.append(
                """
                public enum Colour { RED, GREEN { public String toString() { return "green"; } }, BLUE }
                public record Point(int x, int y) {}
                public record Box<T>(T content, List<T> spare) {}
                """);
        for (int i = 0; i < count; i++) {
            String name = "T" + i;
            source.append(declaration(name, i)).append('\n');
            names.add(name);
        }
    }

    /** Returns the simple names of the types. */
    public List<String> names() {
        return names;
    }

    /** Returns the source of a random type that a member or a result can have. */
    public String type(int depth) {
        int kind = random.nextInt(depth <= 0 ? 3 : 14);
        return switch (kind) {
            case 0, 1 -> pick(SCALARS);
            case 2, 3 -> names.isEmpty() ? "Point" : pick(names);
            case 4, 5 ->
                    pick(List.of("List", "Collection", "ArrayList")) + "<" + type(depth - 1) + ">";
            case 6 ->
                    pick(List.of("Set", "HashSet"))
                            + "<"
                            + pick(List.of("String", "Colour", "Point"))
                            + ">";
            case 7, 8 ->
                    pick(List.of("Map", "Map", "HashMap"))
                            + "<"
                            + pick(KEYS)
                            + ", "
                            + type(depth - 1)
                            + ">";
            case 9 ->
                    pick(
                            List.of(
                                    "SortedSet<String>",
                                    "TreeMap<String, Integer>",
                                    "Map<Point, String>"));
            case 10 -> "Optional<" + pick(List.of("String", "Point", "List<Integer>")) + ">";
            case 11 -> pick(List.of("int[]", "String[]", "Point[]", "OptionalInt"));
            case 12 -> "Box<" + type(depth - 1) + ">";
            default -> "Map<String, Object>";
        };
    }

    private List<Member> members() {
        int first = random.nextInt(NAMES.size());
        return IntStream.range(first, first + 1 + random.nextInt(3))
                .mapToObj(
                        i ->
                                new Member(
                                        random.nextInt(5) == 0 ? pick(PRIMITIVES) : type(2),
                                        NAMES.get(i % NAMES.size())))
                .toList();
    }

    private String declaration(String name, int number) {
        List<Member> members = members();
        String components = join(members, Member::declaration, ", ");
        return switch (number % 12) {
            case 0, 1 -> "public record %s(%s) {}".formatted(name, components);
            case 2 -> "record %s(%s) {}".formatted(name, components);
            case 3 -> "public record %s(@JsonbProperty(\"@id\") %s) {}".formatted(name, components);
            case 4, 5 -> bean(name, members);
            case 6 ->
                    "public static class %s { %s }"
                            .formatted(
                                    name,
                                    join(members, one -> "public " + one.declaration() + ";", " "));
            case 7 -> immutable(name, members);
            case 8, 9 -> sealed(name, components, number % 12 == 9);
            case 10 ->
                    """
                    public record %s(List<Point> items%s) implements Iterable<Point> {
                        public Iterator<Point> iterator() { return items.iterator(); }
                    }"""
                            .formatted(name, random.nextBoolean() ? "" : ", " + components);
            default ->
                    "public static class %s extends %s { %s }"
                            .formatted(
                                    name,
                                    pick(
                                            List.of(
                                                    "ArrayList<Point>",
                                                    "LinkedHashMap<String, Point>")),
                                    totals && random.nextBoolean() ? "public long total;" : "");
        };
    }

    private String bean(String name, List<Member> members) {
        return "public static class %s { %s %s }"
                .formatted(
                        name,
                        random.nextBoolean()
                                ? ""
                                : "private String state = \"new\"; "
                                        + accessors(new Member("String", "state")),
                        join(
                                members,
                                one -> "private " + one.declaration() + "; " + accessors(one),
                                " "));
    }

    private static String accessors(Member one) {
        return getter(one)
                + " public void set%s(%s) { this.%s = %3$s; }"
                        .formatted(one.capital(), one.declaration(), one.name());
    }

    private static String getter(Member one) {
        return "public %s get%s() { return %s; }".formatted(one.type(), one.capital(), one.name());
    }

    private static String immutable(String name, List<Member> members) {
        return "public static final class %s { %s public %1$s(%s) { %s } }"
                .formatted(
                        name,
                        join(
                                members,
                                one -> "private final " + one.declaration() + "; " + getter(one),
                                " "),
                        join(members, Member::declaration, ", "),
                        join(members, one -> "this.%s = %1$s;".formatted(one.name()), " "));
    }

    /* Two cases have the same members, so that only the discriminator tells them apart. */
    private String sealed(String name, String components, boolean annotated) {
        String info =
                """
                @JsonbTypeInfo(key = "kind", value = {
                    @JsonbSubtype(alias = "a", type = %1$sA.class),
                    @JsonbSubtype(alias = "b", type = %1$sB.class),
                    @JsonbSubtype(alias = "c", type = %1$sC.class)})
                """
                        .formatted(name);
        return """
                %spublic sealed interface %s {}
                public record %2$sA(%s) implements %2$s {}
                public record %2$sB(%3$s) implements %2$s {}
                public record %2$sC(%s) implements %2$s {}"""
                .formatted(
                        annotated ? info : "",
                        name,
                        components,
                        join(members(), Member::declaration, ", "));
    }

    private static String join(
            List<Member> members, Function<Member, String> text, String between) {
        return members.stream().map(text).collect(Collectors.joining(between));
    }

    private <T> T pick(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    /**
     * Compiles the types, and returns the loader of the class {@code generated.Types}.
     *
     * @param more further members of that class
     */
    public URLClassLoader compile(Path folder, String more) throws IOException {
        Path file = folder.resolve("Types.java");
        Files.writeString(
                file,
                """
                package generated;
                import jakarta.json.bind.annotation.*;
                import java.math.*;
                import java.time.*;
                import java.util.*;
                import java.util.concurrent.*;
                public class Types {
                """
                        + source
                        + more
                        + "}");
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int status =
                ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                errors,
                                "-parameters",
                                "-proc:none",
                                "-d",
                                folder.toString(),
                                file.toString());
        assertThat(status).as(errors.toString(StandardCharsets.UTF_8)).isZero();
        return new URLClassLoader(new URL[] {folder.toUri().toURL()}, getClass().getClassLoader());
    }
}
