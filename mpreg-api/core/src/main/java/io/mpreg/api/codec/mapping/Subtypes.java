package io.mpreg.api.codec.mapping;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The place of a class in a closed hierarchy. A discriminator only selects among the classes that
 * the declared type lists, so a message can never name a class to load.
 *
 * @param key the discriminator field that selects among the cases
 * @param cases the subtypes by name; empty if the class lists none
 * @param tags the discriminator fields that an instance of the class carries
 * @param annotated whether annotations define the hierarchy, rather than {@code sealed}
 * @param shared the constants of an enum that another enum of the hierarchy has too
 */
public record Subtypes(
        String key,
        Map<String, Class<?>> cases,
        Map<String, String> tags,
        boolean annotated,
        Set<String> shared) {

    /** The discriminator of sealed types, which is also the default of JSON-B. */
    public static final String KEY = "@type";

    /** A class outside any closed hierarchy. */
    public static final Subtypes NONE = new Subtypes(KEY, Map.of(), Map.of(), false, Set.of());

    /** Derives the hierarchy from the {@code permits} clauses around a class. */
    static Subtypes ofSealed(Class<?> type) {
        Set<Class<?>> family = family(type);
        if (family.isEmpty()) {
            return NONE;
        }
        Map<String, Class<?>> cases = new TreeMap<>();
        cases(type).forEach(one -> cases.put(dotted(one), one));
        Class<?> listed = type;
        while (listed != null && !family.contains(listed)) {
            listed = listed.getSuperclass();
        }
        Set<String> shared =
                family.stream()
                        .filter(other -> type.isEnum() && other != type)
                        .flatMap(Subtypes::constants)
                        .collect(Collectors.toSet());
        return new Subtypes(
                KEY,
                cases,
                listed == null ? Map.of() : Map.of(KEY, shortName(listed, family)),
                false,
                shared);
    }

    /** Returns the cases of a class and of all its sealed supertypes. */
    static Set<Class<?>> family(Class<?> type) {
        return GenericTypes.hierarchy(type).stream()
                .flatMap(Subtypes::cases)
                .collect(Collectors.toSet());
    }

    private static Stream<Class<?>> cases(Class<?> type) {
        if (type.isEnum() || GenericTypes.isJdk(type) || !type.isSealed()) {
            return Stream.empty();
        }
        return Arrays.stream(type.getPermittedSubclasses())
                .flatMap(one -> Stream.concat(Stream.of(one), cases(one)))
                .filter(
                        one ->
                                one.isEnum()
                                        || !one.isSealed()
                                        || !Modifier.isAbstract(one.getModifiers()));
    }

    static Stream<String> constants(Class<?> type) {
        return Arrays.stream(type.getDeclaredFields())
                .filter(Field::isEnumConstant)
                .map(Field::getName);
    }

    /** Returns the shortest end of the qualified name that no other case has. */
    private static String shortName(Class<?> type, Set<Class<?>> family) {
        String name = dotted(type);
        for (int dot = name.lastIndexOf('.'); dot > 0; dot = name.lastIndexOf('.', dot - 1)) {
            String end = name.substring(dot);
            if (family.stream().noneMatch(other -> other != type && dotted(other).endsWith(end))) {
                return end.substring(1);
            }
        }
        return name;
    }

    private static String dotted(Class<?> type) {
        return type.getName().replace('$', '.');
    }

    /** Returns the cases that a discriminator may mean. */
    List<Class<?>> named(String tag) {
        Class<?> exact = cases.get(tag);
        if (exact != null) {
            return List.of(exact);
        }
        List<Class<?>> found = new ArrayList<>(1);
        String end = "." + tag;
        cases.forEach(
                (name, one) -> {
                    if (!annotated && name.endsWith(end)) {
                        found.add(one);
                    }
                });
        return found;
    }

    /** Returns whether a value needs its tags where its declared type does not tell its class. */
    public boolean needsTags(Object value) {
        return !tags.isEmpty()
                && (!(value instanceof Enum<?> constant) || shared.contains(constant.name()));
    }
}
