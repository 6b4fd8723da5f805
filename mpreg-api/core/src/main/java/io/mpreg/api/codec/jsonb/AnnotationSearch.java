package io.mpreg.api.codec.jsonb;

import io.mpreg.api.codec.mapping.Converter;
import io.mpreg.api.codec.mapping.GenericTypes;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds annotations in the places where JSON-B looks for them. <b>Threads.</b> Stateless. */
final class AnnotationSearch {

    private static final List<String> MAPPING =
            List.of("jakarta.json.bind.", "org.eclipse.yasson.", "java.beans.");

    private AnnotationSearch() {}

    /** Returns the first annotation of a kind, which may also be on another annotation. */
    static <A extends Annotation> Optional<A> find(
            Class<A> kind, List<? extends AnnotatedElement> places) {
        return places.stream()
                .flatMap(place -> search(place, new HashSet<>()))
                .filter(kind::isInstance)
                .map(kind::cast)
                .findFirst();
    }

    /** Returns the annotation of a class, of one of its interfaces, or of its package. */
    static <A extends Annotation> Optional<A> find(Class<A> kind, Class<?> type) {
        List<AnnotatedElement> places = new ArrayList<>(List.of(type));
        for (Class<?> above : type.getInterfaces()) {
            places.addAll(GenericTypes.hierarchy(above));
        }
        if (type.getPackage() != null) {
            places.add(type.getPackage());
        }
        return find(kind, places);
    }

    /**
     * Returns whether a class, a supertype, or their members or packages have an annotation that
     * may change its JSON.
     */
    static boolean customizes(Class<?> type) {
        List<AnnotatedElement> places = new ArrayList<>();
        for (Class<?> at : GenericTypes.hierarchy(type)) {
            Collections.addAll(places, at, at.getPackage());
            Collections.addAll(places, at.getDeclaredFields());
            Collections.addAll(places, at.getDeclaredMethods());
            for (Constructor<?> constructor : at.getDeclaredConstructors()) {
                places.add(constructor);
                Collections.addAll(places, constructor.getParameters());
            }
        }
        return places.stream()
                .flatMap(place -> search(place, new HashSet<>()))
                .anyMatch(
                        one ->
                                MAPPING.stream()
                                        .anyMatch(one.annotationType().getName()::startsWith));
    }

    private static Stream<Annotation> search(AnnotatedElement place, Set<Class<?>> seen) {
        List<Annotation> found =
                Arrays.stream(place.getDeclaredAnnotations())
                        .filter(one -> seen.add(one.annotationType()))
                        .toList();
        return Stream.concat(
                found.stream(), found.stream().flatMap(one -> search(one.annotationType(), seen)));
    }

    /** Returns the value of an annotation whose class may be absent. */
    static Optional<Object> value(String kind, List<? extends AnnotatedElement> places) {
        Converter.Step<Annotation> value =
                one -> one.annotationType().getMethod("value").invoke(one);
        return places.stream()
                .flatMap(place -> Arrays.stream(place.getDeclaredAnnotations()))
                .filter(one -> one.annotationType().getName().equals(kind))
                .findFirst()
                .map(value::run);
    }
}
