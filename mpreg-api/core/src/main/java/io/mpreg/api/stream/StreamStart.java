package io.mpreg.api.stream;

/**
 * The place from which a consumer group reads a stream.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param offset the lowest offset that the group has yet to settle; the stream's next offset if it
 *     has none
 * @param adjusted whether the requested {@link StreamPosition} lay outside the retained messages,
 *     so that the nearest one was taken
 * @since 0.3
 */
public record StreamStart(long offset, boolean adjusted) {}
