package io.mpreg.engine.queue.spi.client;

import java.util.function.Predicate;

/**
 * The receiver of a page of a stream in {@linkplain io.mpreg.wire.bin.BlockCodec blocks}.
 *
 * @param requestId the id of the client's request
 * @param earlier takes the frame of each block but the last, or returns false if it has no room.
 *     That block then grows, and becomes the last. None is long enough to go in parts, which the
 *     last could overtake.
 */
public record PageSink(String requestId, Predicate<byte[]> earlier) {}
