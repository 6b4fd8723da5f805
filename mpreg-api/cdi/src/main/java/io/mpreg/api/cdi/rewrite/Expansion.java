package io.mpreg.api.cdi.rewrite;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.cdi.config.Placeholders;
import io.mpreg.api.cdi.definition.AnnotationInstance;
import io.mpreg.api.cdi.definition.Annotations;
import io.mpreg.api.cdi.expression.KeyExpression;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.rpc.MpregServices;
import io.mpreg.wire.text.LogText;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Fills in the placeholders of MPREG's annotations. */
public record Expansion(Placeholders placeholders) implements MpregServices.Source {

    private static final System.Logger LOG = System.getLogger(Expansion.class.getName());

    /** The members in which released programs may mean a placeholder literally. */
    private static final Pattern FREE_TEXT =
            Pattern.compile(
                    "MpregSelector.*|MpregFunction.tags|.*\\.(description|cacheTags|resources|filter|keyHeader|group|durable)");

    /** The members in which braces name a parameter, also after a dollar sign. */
    private static final Pattern KEYS =
            Pattern.compile("Mpreg(Cached|Invalidate)\\.(key|tags?|dependsOn|pattern)");

    /** Returns whether an annotation is one of this copy of the API. */
    @SuppressWarnings("ReferenceEquality") // the same instance
    static boolean applies(Annotation annotation) {
        Class<?> type = annotation.annotationType();
        return type.getName().startsWith("io.mpreg.api.")
                && type.getClassLoader() == MpregServices.class.getClassLoader()
                && type.getDeclaredMethods().length > 0;
    }

    @Override
    public <A extends Annotation> @Nullable A read(AnnotatedElement element, Class<A> type) {
        A found = element.getAnnotation(type);
        return found == null ? null : expand(found, null);
    }

    /**
     * Returns an annotation with the values of its placeholders.
     *
     * @param method the annotated method, if it is on one
     * @throws MpregRequestException naming the member, if a key has neither value nor default
     */
    @SuppressWarnings("unchecked") // the copy has the same annotation type
    public <A extends Annotation> A expand(A annotation, @Nullable Method method) {
        Map<String, Object> members = Annotations.members(annotation);
        members.replaceAll(
                (name, value) -> {
                    UnaryOperator<String> expand = text -> text(annotation, name, text, method);
                    if (value instanceof Annotation[] repeated) {
                        Annotation[] copies = repeated.clone();
                        Arrays.setAll(copies, i -> expand(repeated[i], method));
                        return copies;
                    }
                    if (value instanceof String[] texts) {
                        return Stream.of(texts)
                                .flatMap(text -> items(text, expand.apply(text)))
                                .toArray(String[]::new);
                    }
                    return value instanceof String text ? expand.apply(text) : value;
                });
        return (A) AnnotationInstance.of(annotation.annotationType(), members);
    }

    /* As in MicroProfile Config, a value is a list with commas. */
    private static Stream<String> items(String text, String expanded) {
        return Placeholders.isOne(text)
                ? Stream.of(expanded.split("(?<!\\\\),", -1))
                        .map(item -> item.replace("\\,", ",").strip())
                        .filter(item -> !item.isEmpty())
                : Stream.of(expanded);
    }

    private String text(Annotation annotation, String name, String text, @Nullable Method method) {
        if (!text.contains("${")) {
            return text;
        }
        String member = annotation.annotationType().getSimpleName() + "." + name;
        boolean free = FREE_TEXT.matcher(member).matches();
        if (free && !has(EditionOption.TEXT_PLACEHOLDERS)) {
            return text;
        }
        try {
            return placeholders.expand(
                    name,
                    text,
                    key ->
                            method != null
                                    && KEYS.matcher(member).matches()
                                    && KeyExpression.namesParameter(key, method));
        } catch (MpregRequestException e) {
            if (free && !has(EditionOption.STRICT_CHECKS)) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "@{0} is taken literally as {1}: {2}",
                        member,
                        LogText.of(text),
                        e.getMessage());
                return text;
            }
            // A schedule may be turned off, and otherwise reports its own times.
            if (member.matches("MpregSchedule\\.(cron|every|zone)")) {
                return text;
            }
            throw e;
        }
    }

    private boolean has(EditionOption option) {
        return Edition.read(placeholders.configuration()).has(option);
    }
}
