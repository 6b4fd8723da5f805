package io.mpreg.engine.queue;

import io.mpreg.api.queue.QueueInfo;
import io.mpreg.api.queue.WaitingMessage;
import io.mpreg.api.stream.StreamInfo;
import io.mpreg.api.stream.StreamMessage;
import io.mpreg.api.stream.StreamPage;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.spi.BrowsePosition;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.state.Copy;
import io.mpreg.engine.queue.state.QueueReadings;
import io.mpreg.engine.queue.stream.LiveStream;
import io.mpreg.engine.selector.MessageSelector;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Reads the statistics and the waiting messages of a queue. */
final class QueueInspector {

    /** The maximum number of messages selected in one step under the lock. */
    private static final int TOGETHER = 1_000;

    /** The maximum size of the messages read from a stream at once. */
    private static final int STREAM_BYTES = 1 << 20;

    /** The most messages that a page with a selector reads, and their most bytes. */
    private static final int SEARCHED = 10_000;

    private static final long SEARCHED_BYTES = 64 << 20;

    private final LiveQueue queue;

    QueueInspector(LiveQueue queue) {
        this.queue = queue;
    }

    QueueInfo info(Optional<String> node) {
        List<String> replicas = queue.shared().store.replicas();
        long more = queue.recordDepth();
        return queue.call(
                state ->
                        new QueueInfo(
                                queue.name(),
                                queue.settings(),
                                QueueReadings.stats(state, more),
                                state.groups().isPaused(),
                                node,
                                replicas.stream().sorted().toList(),
                                QueueReadings.stream(state)));
    }

    /**
     * Lists a page of waiting messages. A stream's own follow the others, from its slowest group
     * on.
     *
     * @param after the end of the previous page
     * @param delayed false to leave out the messages that are not due yet
     * @param sink returns false if the message does not fit on the page
     * @return the end of this page; empty after the last page
     */
    Optional<BrowsePosition> browse(
            int limit,
            BrowsePosition after,
            MessageSelector selector,
            boolean delayed,
            Predicate<? super WaitingMessage> sink) {
        return selector.isAll()
                ? list(limit, after, delayed, sink)
                : list(SEARCHED, after, delayed, new Search(selector, limit, sink));
    }

    private Optional<BrowsePosition> list(
            int limit,
            BrowsePosition after,
            boolean delayed,
            Predicate<? super WaitingMessage> sink) {
        BrowsePosition last = after;
        int listed = 0;
        for (int left = limit; left > 0; left -= TOGETHER) {
            int count = Math.min(left, TOGETHER);
            BrowsePosition from = last;
            QueueReadings.Selection next =
                    queue.call(state -> QueueReadings.browse(state, count, from));
            for (Map.Entry<BrowsePosition, Copy> found : next.entries().entrySet()) {
                if (!delayed && found.getKey().delayed()) {
                    return browseStream(limit - listed, last, sink);
                }
                Copy copy = found.getValue();
                MessageContent content = copy.cached();
                if (content == null && copy.isWaiting()) {
                    content = queue.read(copy.ref());
                }
                if (content != null && !sink.test(message(copy, content))) {
                    return Optional.of(last);
                }
                last = found.getKey();
                listed++;
            }
            if (next.isComplete()) {
                return browseStream(limit - listed, last, sink);
            }
        }
        return Optional.of(last);
    }

    private Optional<BrowsePosition> browseStream(
            int limit, BrowsePosition after, Predicate<? super WaitingMessage> sink) {
        LiveStream stream = queue.stream().orElse(null);
        if (stream == null) {
            return Optional.empty();
        }
        StreamInfo info = stream.info();
        long next =
                info.groups().stream()
                        .mapToLong(StreamInfo.Group::offset)
                        .min()
                        .orElse(info.firstOffset());
        next = after.isInStream() ? Math.max(next, after.order() + 1) : next;
        BrowsePosition last = after;
        int left = limit;
        while (left > 0 && next < info.nextOffset()) {
            StreamPage page =
                    stream.read(StreamPosition.offset(next), left, Optional.empty(), STREAM_BYTES);
            for (StreamMessage one : page.messages()) {
                if (!sink.test(message(one))) {
                    return Optional.of(last);
                }
                last = BrowsePosition.inStream(one.offset());
                left--;
            }
            next = page.next();
        }
        return next < info.nextOffset() ? Optional.of(last) : Optional.empty();
    }

    private static WaitingMessage message(StreamMessage one) {
        return new WaitingMessage(
                one.messageId(),
                one.topic(),
                one.payload(),
                one.headers(),
                one.priority(),
                0,
                one.timestamp());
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

    /** A sink that passes the matches on, and ends the page at the first that exceeds its limit. */
    private static final class Search implements Predicate<WaitingMessage> {
        private final MessageSelector selector;
        private final Predicate<? super WaitingMessage> sink;
        private int left;
        private long bytes;

        Search(MessageSelector selector, int limit, Predicate<? super WaitingMessage> sink) {
            this.selector = selector;
            this.left = limit;
            this.sink = sink;
        }

        @Override
        public boolean test(WaitingMessage message) {
            if (bytes > SEARCHED_BYTES) {
                return false;
            }
            bytes += message.payload().size();
            boolean matches =
                    selector.matches(
                            message.messageId(),
                            message.timestamp().toEpochMilli(),
                            message.priority(),
                            message.headers());
            return !matches || (left-- > 0 && sink.test(message));
        }
    }
}
