package io.mpreg.api.codec.mapping;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.spi.Advice;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A member of a class as a field of a JSON object, in one direction.
 *
 * @param javaName its name in the class
 * @param type its type, in terms of the type variables of the mapped class
 * @param member the field, getter or setter, or the creator whose parameter it is
 * @param style its name and format in JSON
 * @param inferred whether it is accessed in a way that JSON-B does not know
 */
public record Property(String javaName, Type type, Member member, Style style, boolean inferred) {

    /**
     * The appearance of a property in JSON.
     *
     * @param name the name of the field
     * @param nulls whether null is written
     * @param converters the property's own conversions
     */
    public record Style(String name, boolean nulls, Converter.Lookup converters) {}

    /** Returns the name in JSON. */
    public String name() {
        return style.name();
    }

    /** Returns the value of a written property. */
    public @Nullable Object get(Object owner) {
        Converter.Step<Object> get =
                from ->
                        member instanceof Field field
                                ? field.get(from)
                                : ((Method) member).invoke(from);
        return get.run(owner);
    }

    void set(Object owner, @Nullable Object value) {
        Converter.Step<Object> set =
                to -> {
                    if (member instanceof Field field) {
                        field.set(to, value);
                        return null;
                    }
                    Method method = (Method) member;
                    if (method.getParameterCount() == 0) {
                        fill(to, value);
                        return null;
                    }
                    return method.invoke(to, value);
                };
        set.run(owner);
    }

    @SuppressWarnings({
        "unchecked",
        "ReferenceEquality"
    }) // a getter that copies returns another instance
    private void fill(Object owner, @Nullable Object value) {
        Object target = get(owner);
        if (value == null || value.equals(target)) {
            return;
        }
        try {
            if (target instanceof Collection<?> items && target == get(owner)) {
                items.clear();
                ((Collection<Object>) items).addAll((Collection<?>) value);
            } else if (target instanceof Map<?, ?> map && target == get(owner)) {
                map.clear();
                ((Map<Object, Object>) map).putAll((Map<?, ?>) value);
            } else {
                warnOfDrop();
            }
        } catch (UnsupportedOperationException immutable) {
            warnOfDrop();
        }
    }

    private void warnOfDrop() {
        Advice.warn(ErrorCode.CONVERSION.id() + ": " + readOnly(member.getDeclaringClass()));
    }

    /** Returns the warning for a property that cannot be set. */
    String readOnly(Class<?> owner) {
        return owner.getName()
                + "."
                + javaName
                + " is read-only, so a receiver drops its value; add a public setter, or a private one with @JsonbTransient if that is intended";
    }
}
