package io.mpreg.engine.cluster.spi;

import io.mpreg.wire.Fields;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import io.mpreg.wire.form.FieldType;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.form.Nothing;
import io.mpreg.wire.json.Json;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** The encoding of a request, an answer or a value of the catalog between members. */
public record BodyCodec<T>(Function<T, byte[]> writer, Function<byte[], T> reader) {

    /** A body that its user encodes. */
    public static final BodyCodec<byte[]> BYTES = new BodyCodec<>(body -> body, body -> body);

    /** An empty body. */
    public static final BodyCodec<Nothing> NOTHING =
            new BodyCodec<>(nothing -> new byte[0], body -> Nothing.VALUE);

    /** A JSON object. */
    public static final BodyCodec<Fields> FIELDS =
            binary(
                    (object, out) -> out.sized(Json.write(object.fields())),
                    in -> Fields.of(Json.parse(in.sized())));

    /** Returns the codec of a record, which travels by the names of its components. */
    public static <T extends Record> BodyCodec<T> of(Class<T> record) {
        return of(Form.exact(record).build());
    }

    /** Returns the codec of a value that travels as JSON. */
    public static <T> BodyCodec<T> of(FieldType<T> type) {
        Form<T> body = type instanceof Form<T> form ? form : type.in("body");
        return FIELDS.convert(body::read, value -> new Fields(body.json(value)));
    }

    /** Returns the codec of a list of records. */
    public static <T extends Record> BodyCodec<List<T>> listOf(Class<T> record) {
        return of(Form.exact(record).build().list());
    }

    /** Returns the codec of a value that writes its own binary fields. */
    public static <T> BodyCodec<T> binary(
            BiConsumer<T, BinaryWriter> writer, Function<BinaryReader, T> reader) {
        return new BodyCodec<>(
                value -> BinaryWriter.record(out -> writer.accept(value, out)),
                body -> reader.apply(BinaryReader.record(body)));
    }

    /** Returns the codec of another value with the same bytes. */
    public <U> BodyCodec<U> convert(Function<T, U> read, Function<U, T> written) {
        return new BodyCodec<>(written.andThen(writer), reader.andThen(read));
    }

    public byte[] write(T value) {
        return writer.apply(value);
    }

    public T read(byte[] body) {
        return reader.apply(body);
    }
}
