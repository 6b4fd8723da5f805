package io.mpreg.engine.cluster.spi;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.concurrent.Futures;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import io.mpreg.wire.json.Json;
import java.util.HashMap;
import java.util.Map;

/**
 * The encoding of an error between members: its code, message and details. The code decides the
 * type of the exception, and is never empty.
 */
public final class ErrorCodec {
    private ErrorCodec() {}

    /** Writes the failure of a future. */
    public static void write(BinaryWriter out, Throwable failure) {
        MpregException error = typed(failure);
        out.text(error.code().id())
                .text(String.valueOf(error.getMessage()))
                .sized(Json.write(error.details()));
    }

    public static MpregException read(BinaryReader in) {
        return read(in.text(), in);
    }

    /** Reads the rest of an error, for a frame in which an empty code stands for success. */
    public static MpregException read(String id, BinaryReader in) {
        ErrorCode code = ErrorCode.of(id).orElse(ErrorCode.INTERNAL);
        String message = in.text();
        Map<String, Object> details = new HashMap<>();
        if (Json.parse(in.sized()) instanceof Map<?, ?> fields) {
            fields.forEach((name, value) -> details.put(name.toString(), value));
        }
        // Refusals come in masses under overload, and need no stack trace.
        return code == ErrorCode.LIMIT_REACHED
                ? MpregLimitException.refusal(message, details)
                : MpregException.of(code, message, details);
    }

    /** Returns the failure of a future as an error with a code. */
    public static MpregException typed(Throwable failure) {
        Throwable cause = Futures.unwrap(failure);
        return cause instanceof MpregException known
                ? known
                : MpregException.of(
                        ErrorCode.INTERNAL, "the operation failed: " + cause, Map.of(), cause);
    }
}
