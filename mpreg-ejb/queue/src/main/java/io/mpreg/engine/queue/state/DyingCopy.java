package io.mpreg.engine.queue.state;

import io.mpreg.engine.queue.spi.DeadLetterCause;

/**
 * A stream's message that is becoming a dead letter for a group. Its offset stays open until the
 * dead letter is stored.
 */
public record DyingCopy(ConsumerGroup group, Copy.Streamed copy, DeadLetterCause cause) {}
