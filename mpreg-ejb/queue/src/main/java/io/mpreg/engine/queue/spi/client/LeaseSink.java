package io.mpreg.engine.queue.spi.client;

import java.util.function.BiConsumer;

/**
 * The part of a listener that takes a stream's messages in blocks, for a remote client.
 *
 * @param maxFrame the size of the longest frame that the client may get
 * @param receiver takes each lease with the frame of its {@linkplain io.mpreg.wire.bin.BlockCodec
 *     block}, in order with the deliveries of the {@link DeliverySink}
 */
public record LeaseSink(int maxFrame, BiConsumer<NodeLease, byte[]> receiver) {}
