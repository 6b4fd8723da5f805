package io.mpreg.engine.queue;

import io.mpreg.api.queue.QueueInfo;
import io.mpreg.api.queue.WaitingMessage;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.spi.BrowsePosition;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.state.Copy;
import io.mpreg.engine.queue.state.QueueReadings;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Reads the statistics and the waiting messages of a queue. */
final class QueueInspector {

    /** The maximum number of messages selected in one step under the lock. */
    private static final int TOGETHER = 1_000;

    private final LiveQueue queue;

    QueueInspector(LiveQueue queue) {
        this.queue = queue;
    }

    QueueInfo info(Optional<String> node) {
        List<String> replicas = queue.shared().store.replicas();
        return queue.call(
                state ->
                        new QueueInfo(
                                queue.name(),
                                queue.settings(),
                                QueueReadings.stats(state),
                                state.groups().isPaused(),
                                node,
                                replicas.stream().sorted().toList()));
    }

    /**
     * Lists a page of waiting messages.
     *
     * @param after the end of the previous page
     * @param sink returns false if the message does not fit on the page
     * @return the end of this page; empty after the last page
     */
    Optional<BrowsePosition> browse(
            int limit, BrowsePosition after, Predicate<? super WaitingMessage> sink) {
        BrowsePosition last = after;
        for (int left = limit; left > 0; left -= TOGETHER) {
            int count = Math.min(left, TOGETHER);
            BrowsePosition from = last;
            QueueReadings.Selection next =
                    queue.call(state -> QueueReadings.browse(state, count, from));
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
