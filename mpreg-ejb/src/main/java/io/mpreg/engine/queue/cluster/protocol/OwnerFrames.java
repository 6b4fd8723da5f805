package io.mpreg.engine.queue.cluster.protocol;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.store.RecordForms;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import io.mpreg.wire.json.Json;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The types of the frames about queues, and their common fields. */
public final class OwnerFrames {

    private OwnerFrames() {}

    /** Writes a message in the form in which it is stored. */
    public static void putMessage(BinaryWriter out, StoredMessage message) {
        out.sized(RecordForms.header(message, 0));
        out.sized(message.content().payload().bytes());
    }

    /** Reads a message from a node whose clock is {@code ahead} milliseconds ahead. */
    public static StoredMessage message(BinaryReader in, long ahead) {
        byte[] header = in.sized();
        return new StoredMessage(
                RecordForms.head(header, ahead).head(), RecordForms.content(header, in.sized()));
    }

    /** Writes a failure with its details. */
    public static void putFailure(BinaryWriter out, Throwable failure) {
        MpregException typed = typed(failure);
        out.text(typed.code().id())
                .text(String.valueOf(typed.getMessage()))
                .sized(Json.write(typed.details()));
    }

    public static MpregException failure(BinaryReader in) {
        ErrorCode code = ErrorCode.of(in.text()).orElse(ErrorCode.INTERNAL);
        String text = in.text();
        Map<String, Object> details = new HashMap<>();
        if (Json.parse(in.sized()) instanceof Map<?, ?> fields) {
            fields.forEach((name, value) -> details.put(name.toString(), value));
        }
        return code == ErrorCode.LIMIT_REACHED
                ? MpregLimitException.refusal(text, details)
                : MpregException.of(code, text, details);
    }

    /** Returns the failure of a future as an error with a code. */
    public static MpregException typed(Throwable failure) {
        Throwable cause = Futures.unwrap(failure);
        return cause instanceof MpregException known
                ? known
                : MpregException.of(
                        ErrorCode.INTERNAL,
                        "the queue operation failed: " + cause,
                        Map.of(),
                        cause);
    }

    /** Returns the failure of a future; null if it has succeeded or is not done. */
    public static @Nullable MpregException failureOf(CompletableFuture<?> future) {
        return future.isCompletedExceptionally()
                ? future.handle((value, failure) -> typed(failure)).join()
                : null;
    }
}
