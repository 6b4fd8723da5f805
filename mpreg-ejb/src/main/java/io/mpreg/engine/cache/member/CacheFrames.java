package io.mpreg.engine.cache.member;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.cache.spi.KeyRef;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;

/** The frames between the caches of two members, and the encoding of requests. */
final class CacheFrames {

    static final byte[] EMPTY = {};

    private CacheFrames() {}

    /** The fields of a body. */
    interface Encoder {
        void write(DataOutputStream out) throws IOException;
    }

    /** The reader of a body. */
    interface Decoder<T> {
        T read(DataInputStream in) throws IOException;
    }

    static byte[] write(Encoder fields) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            fields.write(new DataOutputStream(bytes));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /** Writes a body that begins with a key. */
    static byte[] write(KeyRef id, Encoder fields) {
        return write(
                out -> {
                    out.writeUTF(id.region());
                    out.writeUTF(id.key());
                    fields.write(out);
                });
    }

    static KeyRef key(DataInputStream in) throws IOException {
        return new KeyRef(in.readUTF(), in.readUTF());
    }

    static <T> T read(byte[] body, Decoder<T> fields) {
        try {
            return fields.read(new DataInputStream(new ByteArrayInputStream(body)));
        } catch (IOException e) {
            throw MpregException.of(
                    ErrorCode.PROTOCOL,
                    "a frame of another node's cache cannot be read",
                    Map.of(),
                    e);
        }
    }
}
