package io.mpreg.wire.form;

import io.mpreg.wire.Fields;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The mapping of a Java value to the JSON value of one field. {@link FieldTypes} has the common
 * ones, and each {@link Form} is one.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param <V> the Java value
 */
public interface FieldType<V> {

    /** Reads a field, which may be absent. */
    V read(Fields in, String name);

    /** Returns the JSON value, or null to omit the field. */
    @Nullable Object json(V value);

    /** Creates a type from its two directions. */
    static <V> FieldType<V> of(
            BiFunction<Fields, String, V> reader, Function<V, @Nullable Object> writer) {
        return new FieldType<>() {
            @Override
            public V read(Fields in, String name) {
                return reader.apply(in, name);
            }

            @Override
            public @Nullable Object json(V value) {
                return writer.apply(value);
            }
        };
    }

    /** Reads a field that holds a list of such values. An error names the item by its index. */
    default List<V> readAll(Fields in, String name) {
        List<V> all = new ArrayList<>();
        for (Object item : in.items(name)) {
            all.add(readValue(in, name + "[" + all.size() + "]", item));
        }
        return all;
    }

    /** Reads a JSON value as if it were a field of an object. */
    default V readValue(Fields in, String name, @Nullable Object value) {
        return read(
                new Fields(Collections.singletonMap(name, value), in.source(), in.place()), name);
    }

    /** Returns a type that reads an absent field as a preset. */
    default FieldType<V> orElse(V preset) {
        return of((in, name) -> in.has(name) ? read(in, name) : preset, this::json);
    }

    /** Returns a type that refuses an absent field, also in a reply. */
    default FieldType<V> required() {
        return of((in, name) -> read(in.requiring(name), name), this::json);
    }

    /** Returns a type whose empty value is an absent field. */
    default FieldType<Optional<V>> optional() {
        return of(
                (in, name) -> in.has(name) ? Optional.of(read(in, name)) : Optional.empty(),
                value -> value.isPresent() ? json(value.get()) : null);
    }

    default FieldType<List<V>> list() {
        return of(this::readAll, values -> values.stream().map(this::json).toList());
    }

    /** Returns the type of a set, which is written in ascending order if its values have one. */
    default FieldType<Set<V>> set() {
        return of(
                (in, name) -> new LinkedHashSet<>(readAll(in, name)),
                values ->
                        (values.stream().allMatch(Comparable.class::isInstance)
                                        ? values.stream().sorted()
                                        : values.stream())
                                .map(this::json)
                                .toList());
    }

    /** Returns the type of an object with such values, whose keys are written as text. */
    default <K> FieldType<Map<K, V>> byKey(FieldType<K> keys) {
        return of(
                (in, name) -> {
                    Map<K, V> all = new LinkedHashMap<>();
                    for (Map.Entry<?, ?> entry : in.object(name).fields().entrySet()) {
                        String place = name + "." + entry.getKey();
                        all.put(
                                keys.readValue(in, place, entry.getKey()),
                                readValue(in, place, entry.getValue()));
                    }
                    return all;
                },
                values -> {
                    Map<String, @Nullable Object> all = new LinkedHashMap<>();
                    values.forEach(
                            (key, value) -> all.put(String.valueOf(keys.json(key)), json(value)));
                    return all;
                });
    }

    /** Returns the type of another Java value with the same JSON. */
    default <W> FieldType<W> convert(Function<V, W> read, Function<W, V> written) {
        return of((in, name) -> read.apply(read(in, name)), value -> json(written.apply(value)));
    }

    /** Returns a type that reads as this one, and writes another JSON value. */
    default FieldType<V> written(Function<V, @Nullable Object> writer) {
        return of(this::read, writer);
    }

    /** Returns the form of an object whose only field has this type. */
    default Form<V> in(String name) {
        return Form.byHand(
                List.of(name),
                in -> read(in, name),
                (value, out) -> {
                    Object json = json(value);
                    if (json != null) {
                        out.put(name, json);
                    }
                });
    }
}
