package io.mpreg.engine.queue.state;

import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.StoredHead;

/** A message as it was read from a stream's log. */
public record LoadedMessage(long offset, StoredHead head, MessageContent content) {}
