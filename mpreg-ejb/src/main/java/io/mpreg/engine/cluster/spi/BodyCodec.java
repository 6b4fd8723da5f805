package io.mpreg.engine.cluster.spi;

import io.mpreg.wire.Fields;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import io.mpreg.wire.json.Json;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** The encoding of a request or an answer between members. */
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

    /** Returns the codec of a value that writes its own binary fields. */
    public static <T> BodyCodec<T> binary(
            BiConsumer<T, BinaryWriter> writer, Function<BinaryReader, T> reader) {
        return new BodyCodec<>(
                value -> BinaryWriter.record(out -> writer.accept(value, out)),
                body -> reader.apply(BinaryReader.record(body)));
    }

    public byte[] write(T value) {
        return writer.apply(value);
    }

    public T read(byte[] body) {
        return reader.apply(body);
    }
}
