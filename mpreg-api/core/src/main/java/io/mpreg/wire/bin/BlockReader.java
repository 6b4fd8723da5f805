package io.mpreg.wire.bin;

import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import java.time.Instant;
import java.util.Optional;

/**
 * Reads the messages of a {@linkplain BlockCodec block}. Its fields have the present one.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class BlockReader {

    long offset;
    Ulid id = new Ulid(0, 0);
    Instant sent = Instant.EPOCH;
    int priority;
    Optional<String> key = Optional.empty();
    Optional<String> topic = Optional.empty();
    Headers headers = Headers.NONE;
    Payload payload = Payload.NULL;

    private final BinaryReader in;

    /** Begins before the messages of a block, whose offsets count from a given one. */
    BlockReader(BinaryReader in, long firstOffset) {
        this.in = in;
        this.offset = firstOffset - 1;
    }

    /** Reads a message; returns false behind the last one. */
    boolean next() {
        int flags = in.octet();
        if (flags == BlockCodec.END) {
            return false;
        }
        offset += 1 + ((flags & BlockCodec.SKIPS) != 0 ? in.number() : 0);
        id = in.ulid();
        sent = in.instant();
        priority = (flags & BlockCodec.HAS_PRIORITY) != 0 ? (int) in.number() : 0;
        key = (flags & BlockCodec.HAS_KEY) != 0 ? Optional.of(in.text()) : Optional.empty();
        String type = payload.contentType();
        if ((flags & BlockCodec.AS_BEFORE) == 0) {
            topic = (flags & BlockCodec.HAS_TOPIC) != 0 ? Optional.of(in.name()) : Optional.empty();
            headers = (flags & BlockCodec.HAS_HEADERS) != 0 ? in.headers() : Headers.NONE;
            type = (flags & BlockCodec.HAS_TYPE) != 0 ? in.name() : Payload.JSON;
        }
        payload = new Payload(type, in.sized());
        return true;
    }
}
