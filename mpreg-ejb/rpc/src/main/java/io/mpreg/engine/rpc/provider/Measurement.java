package io.mpreg.engine.rpc.provider;

import io.mpreg.api.rpc.CommandOutcome;
import java.util.Optional;

/**
 * The phases and the cost of an attempt, measured on its provider's node.
 *
 * @param queuedNanos the wait for a slot and a thread
 * @param ranNanos the time from the function's start to its result
 * @param usage the cost, if the function ran in a server
 */
public record Measurement(long queuedNanos, long ranNanos, Optional<CommandOutcome.Usage> usage) {}
