package io.mpreg.engine.queue.spi.client;

import io.mpreg.engine.queue.spi.HoldId;

/**
 * The messages that one transaction holds in a queue, as an operator sees them.
 *
 * @param messages their number
 * @param since the time of the hold in milliseconds since 1970
 */
public record HoldSummary(HoldId id, int messages, long since) {}
