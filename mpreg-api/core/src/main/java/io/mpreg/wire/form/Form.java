package io.mpreg.wire.form;

import io.mpreg.api.Payload;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The mapping of a value to the named fields of a JSON object, for reading and for writing. The
 * form of a record is derived from its components, so that only exceptions are declared:
 *
 * <pre>{@code
 * Form<QueueBinding> BINDING =
 *         Form.builder(QueueBinding.class).preset("weight", 1).atLeast("weight", 1).build();
 * }</pre>
 *
 * <p>A form is strict for {@link Fields#request}, and lenient for the object of a node, which may
 * be older or newer. {@link FieldTypes} says what an absent field means. Unknown fields are
 * ignored.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param <T> the value
 */
public interface Form<T> extends FieldType<T> {

    T read(Fields in);

    /** Adds the fields of a value to an object. */
    void write(T value, Map<String, @Nullable Object> out);

    /** Returns the names of the object's fields, in the order in which they are written. */
    List<String> names();

    /**
     * Returns the form of a record without exceptions.
     *
     * @throws IllegalArgumentException if the type of a component has no mapping
     */
    static <T extends Record> Form<T> of(Class<T> type) {
        return builder(type).build();
    }

    /** Begins the form of a record with exceptions. */
    static <T extends Record> FormBuilder<T> builder(Class<T> type) {
        return new FormBuilder<>(type);
    }

    /**
     * Begins a form that loses nothing, for records between members: times keep their nanoseconds,
     * payloads their bytes, and numbers may be infinite.
     */
    static <T extends Record> FormBuilder<T> exact(Class<T> type) {
        return builder(type)
                .with(Instant.class, FieldTypes.EXACT_TIME)
                .with(Duration.class, FieldTypes.EXACT_DURATION)
                .with(Double.class, FieldTypes.EXACT_NUMBER)
                .with(Payload.class, FieldTypes.EXACT_PAYLOAD);
    }

    /** Creates the form of an irregular object from its two directions. */
    static <T> Form<T> byHand(
            List<String> names,
            Function<Fields, T> reader,
            BiConsumer<T, Map<String, @Nullable Object>> writer) {
        return new Form<>() {
            @Override
            public T read(Fields in) {
                return reader.apply(in);
            }

            @Override
            public void write(T value, Map<String, @Nullable Object> out) {
                writer.accept(value, out);
            }

            @Override
            public List<String> names() {
                return names;
            }
        };
    }

    @Override
    default T read(Fields in, String name) {
        return read(in.object(name));
    }

    @Override
    default List<T> readAll(Fields in, String name) {
        return in.objects(name).stream().map(this::read).toList();
    }

    @Override
    default Map<String, @Nullable Object> json(T value) {
        Map<String, @Nullable Object> out = new LinkedHashMap<>();
        write(value, out);
        return out;
    }

    @Override
    default <W> Form<W> convert(Function<T, W> read, Function<W, T> written) {
        return byHand(
                names(),
                in -> read.apply(read(in)),
                (value, out) -> write(written.apply(value), out));
    }

    /** Returns the form of a value that an object has only if it has the value's first field. */
    default Form<Optional<T>> orAbsent() {
        String first = names().get(0);
        return byHand(
                names(),
                in -> in.has(first) ? Optional.of(read(in)) : Optional.empty(),
                (value, out) -> value.ifPresent(present -> write(present, out)));
    }

    /** Returns the UTF-8 of the object. */
    default byte[] toBytes(T value) {
        return Json.write(json(value));
    }

    /** Reads the UTF-8 of an object from a node. */
    default T fromBytes(byte[] utf8) {
        return read(Fields.of(Json.message(utf8)));
    }
}
