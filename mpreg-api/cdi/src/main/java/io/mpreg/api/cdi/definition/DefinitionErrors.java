package io.mpreg.api.cdi.definition;

import io.mpreg.api.MpregRequestException;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** The errors found in the annotations of an application. <b>Not</b> thread-safe. */
public final class DefinitionErrors {

    private final List<String> texts = new ArrayList<>();

    /**
     * Records an error.
     *
     * @param problem the problem and its remedy
     */
    public void add(Class<? extends Annotation> annotation, Method method, String problem) {
        add(annotation, name(method), problem);
    }

    /**
     * Records an error.
     *
     * @param name the readable name of the annotated element
     */
    public void add(Class<? extends Annotation> annotation, String name, String problem) {
        texts.add("@" + annotation.getSimpleName() + " on " + name + ": " + problem);
    }

    /** Records an error if the check throws. */
    public void check(Class<? extends Annotation> annotation, Method method, Runnable check) {
        check(annotation, name(method), check);
    }

    /**
     * Records an error if the check throws.
     *
     * @param name the readable name of the annotated element
     */
    public void check(Class<? extends Annotation> annotation, String name, Runnable check) {
        try {
            check.run();
        } catch (MpregRequestException e) {
            add(annotation, name, String.valueOf(e.getMessage()));
        }
    }

    public List<String> texts() {
        return List.copyOf(texts);
    }

    /** Returns the readable name of a method. */
    public static String name(Method method) {
        return method.getDeclaringClass().getName()
                + "."
                + method.getName()
                + Arrays.stream(method.getParameterTypes())
                        .map(Class::getSimpleName)
                        .collect(Collectors.joining(", ", "(", ")"));
    }
}
