package io.mpreg.api.workflow;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The names that release 0.4.0 has assumed for fields. They must never change: the digests of
 * stored workflows have them, and programs rely on them where a codec cannot tell a name.
 */
final class NamesOf040 {
    private static final String PROPERTY = "jakarta.json.bind.annotation.JsonbProperty";
    private static final Pattern GETTER = Pattern.compile("(?:get|is)(\\p{Lu})(.*)");

    private NamesOf040() {}

    /** Returns the name for a method; empty if that release has refused the method. */
    static Optional<String> of(Class<?> owner, String method) {
        Matcher getter = GETTER.matcher(method);
        boolean component =
                owner.isRecord()
                        && Stream.of(owner.getRecordComponents())
                                .anyMatch(one -> one.getName().equals(method));
        if (!component && !getter.matches()) {
            return Optional.empty();
        }
        String plain =
                component ? method : getter.group(1).toLowerCase(Locale.ROOT) + getter.group(2);
        try {
            Method accessor = owner.getMethod(method);
            List<Annotation> annotations = new ArrayList<>(List.of(accessor.getAnnotations()));
            Stream.of(owner.getDeclaredFields())
                    .filter(field -> field.getName().equals(plain))
                    .forEach(field -> annotations.addAll(List.of(field.getAnnotations())));
            for (Annotation one : annotations) {
                if (one.annotationType().getName().equals(PROPERTY)) {
                    String given = (String) one.annotationType().getMethod("value").invoke(one);
                    return Optional.of(given.isEmpty() ? plain : given);
                }
            }
            return Optional.of(plain);
        } catch (ReflectiveOperationException e) {
            return Optional.empty();
        }
    }
}
