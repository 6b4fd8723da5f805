package io.mpreg.api.queue.pull;

import io.mpreg.api.queue.WaitingMessage;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A page of waiting messages. A page reads a bounded number of messages, so it may be short or
 * empty although more follow.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param messages the messages, in the order of their delivery
 * @param next the cursor for {@link BrowseSpec#after}; empty after the last page. It stays valid
 *     while messages come and go, but not when the queue changes or restarts its node
 * @since 0.3
 */
public record BrowsePage(List<WaitingMessage> messages, Optional<String> next) {

    public BrowsePage {
        messages = List.copyOf(messages);
        Objects.requireNonNull(next, "next");
    }
}
