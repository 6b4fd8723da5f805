package io.mpreg.api.codec.mapping;

import java.lang.ref.WeakReference;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Type;
import java.time.temporal.TemporalAccessor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rules of the plain codec: Java names, declaration order, and nulls written out.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public class PlainRules extends MappingRules {

    private static final Converter TEXT = new Converter(null, Object::toString);

    @SuppressWarnings("this-escape") // the converter only keeps the reference
    private final Converter items = new Converter(List.class, this::itemsOf);

    /* Weak: a class of the JDK must not retain this jar, nor this jar an application. */
    private final ClassValue<WeakReference<ClassModel>> models =
            new ClassValue<>() {
                @Override
                protected WeakReference<ClassModel> computeValue(Class<?> type) {
                    return new WeakReference<>(new ClassModel(type, PlainRules.this));
                }
            };

    private final ClassValue<Boolean> annotated =
            new ClassValue<>() {
                @Override
                protected Boolean computeValue(Class<?> type) {
                    return GenericTypes.hierarchy(type).stream()
                            .flatMap(
                                    at ->
                                            Stream.<AnnotatedElement[]>of(
                                                    new AnnotatedElement[] {at},
                                                    at.getDeclaredFields(),
                                                    at.getDeclaredMethods(),
                                                    at.getDeclaredConstructors()))
                            .flatMap(Arrays::stream)
                            .flatMap(element -> Arrays.stream(element.getAnnotations()))
                            .anyMatch(
                                    annotation ->
                                            annotation
                                                    .annotationType()
                                                    .getName()
                                                    .startsWith("jakarta.json.bind."));
                }
            };

    @Override
    public ClassModel model(Class<?> type) {
        ClassModel model;
        while ((model = models.get(type).get()) == null) {
            models.remove(type);
        }
        return model;
    }

    @Override
    public @Nullable Converter converter(Type type, boolean writing) {
        if (!writing || !(type instanceof Class<?> plain) || plain.isInterface()) {
            return null;
        }
        TypeKind kind = model(plain).kind();
        if (kind != TypeKind.OBJECT && kind != TypeKind.FOREIGN) {
            return null;
        }
        if (CharSequence.class.isAssignableFrom(plain)
                || TemporalAccessor.class.isAssignableFrom(plain)) {
            return TEXT;
        }
        return Iterable.class.isAssignableFrom(plain)
                        && (!keepsMembers(plain) || ContainerMembers.of(plain).isEmpty())
                ? items
                : null;
    }

    /**
     * Returns whether an {@code Iterable} with further members is an object, and not its items.
     *
     * @since 0.5
     */
    protected boolean keepsMembers(Class<?> iterable) {
        return false;
    }

    private Object itemsOf(Object iterable) {
        ContainerMembers.lossAsItems(iterable.getClass()).ifPresent(loss -> warn(SENT, loss));
        List<@Nullable Object> list = new ArrayList<>();
        ((Iterable<?>) iterable).forEach(list::add);
        return list;
    }

    @Override
    protected Property.Style style(
            Class<?> owner, String name, List<AnnotatedElement> annotated, boolean writing) {
        return new Property.Style(name, true, Converter.Lookup.NONE);
    }

    @Override
    protected void arrange(Class<?> type, List<Property> written) {
        if (type.isRecord()) {
            written.subList(type.getRecordComponents().length, written.size()).clear();
        }
    }

    @Override
    protected @Nullable String refusal(ClassModel model, boolean writing) {
        if (model.type().getSuperclass() == Record.class) {
            return null;
        }
        if (model.kind() != TypeKind.OBJECT) {
            return PayloadProblem.unsupported(model);
        }
        if (annotated.get(model.type())) {
            return model.type().getName()
                    + " has JSON-B annotations, which the plain codec would ignore; add JSON-B";
        }
        if (writing && model.isOpaque()) {
            return PayloadProblem.opaque(model);
        }
        return writing && model.creator() == null ? PayloadProblem.uncreatable(model) : null;
    }
}
