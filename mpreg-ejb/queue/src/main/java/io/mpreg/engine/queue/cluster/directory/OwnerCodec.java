package io.mpreg.engine.queue.cluster.directory;

import io.mpreg.api.MpregException;
import io.mpreg.engine.cluster.spi.ErrorCodec;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.store.RecordFormats;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The common fields of the frames about queues. */
public final class OwnerCodec {

    private OwnerCodec() {}

    /** Writes a message in the form in which it is stored. */
    public static void putMessage(BinaryWriter out, StoredMessage message) {
        out.sized(RecordFormats.header(message, 0));
        out.sized(message.content().payload().bytes());
    }

    /** Reads a message from a node whose clock is {@code ahead} milliseconds ahead. */
    public static StoredMessage message(BinaryReader in, long ahead) {
        return message(in.sized(), in.sized(), ahead);
    }

    /** Decodes the two fields of such a message. */
    public static StoredMessage message(byte[] header, byte[] payload, long ahead) {
        return new StoredMessage(
                RecordFormats.head(header, ahead).head(), RecordFormats.content(header, payload));
    }

    /** Returns the failure of a future; null if it has succeeded or is not done. */
    public static @Nullable MpregException failureOf(CompletableFuture<?> future) {
        return future.isCompletedExceptionally()
                ? future.handle((value, failure) -> ErrorCodec.typed(failure)).join()
                : null;
    }
}
