package io.mpreg.engine.queue;

import io.mpreg.api.queue.QueueInfo;
import io.mpreg.api.queue.WaitingMessage;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.spi.BrowsePosition;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.state.BrowseSelection;
import io.mpreg.engine.queue.state.Copy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Looks at what a queue holds, and empties it. */
public final class QueueInspector {

    /** How many messages are looked for under the lock at a time. */
    private static final int TOGETHER = 1_000;

    private final LiveQueue queue;

    QueueInspector(LiveQueue queue) {
        this.queue = queue;
    }

    QueueInfo info() {
        return queue.call(
                state ->
                        new QueueInfo(
                                queue.name(),
                                queue.settings(),
                                state.stats(),
                                state.groups().isPaused()));
    }

    /** The first messages that wait, those that are delayed last. */
    List<WaitingMessage> browse(int limit) {
        List<WaitingMessage> shown = new ArrayList<>();
        browse(limit, BrowsePosition.START, shown::add);
        return shown;
    }

    /**
     * Shows messages that wait.
     *
     * @param after where the page before ended
     * @param sink takes the next one; false if it has no room for it
     * @return where this page ended; empty if there is no more
     */
    Optional<BrowsePosition> browse(
            int limit, BrowsePosition after, Predicate<? super WaitingMessage> sink) {
        BrowsePosition last = after;
        for (int left = limit; left > 0; left -= TOGETHER) {
            int count = Math.min(left, TOGETHER);
            BrowsePosition from = last;
            BrowseSelection next = queue.call(state -> state.browse(count, from));
            for (Map.Entry<BrowsePosition, Copy> found : next.entries().entrySet()) {
                Copy copy = found.getValue();
                MessageContent content = copy.cached();
                if (content == null && copy.isWaiting()) {
                    content = queue.read(copy.ref());
                }
                if (content != null && !sink.test(message(copy, content))) {
                    return Optional.of(last);
                }
                last = found.getKey();
            }
            if (next.isComplete()) {
                return Optional.empty();
            }
        }
        return Optional.of(last);
    }

    private static WaitingMessage message(Copy copy, MessageContent content) {
        return new WaitingMessage(
                copy.id(),
                content.topic(),
                content.payload(),
                content.headers(),
                copy.terms().priority(),
                copy.failures(),
                Instant.ofEpochMilli(copy.sentAt()));
    }
}
