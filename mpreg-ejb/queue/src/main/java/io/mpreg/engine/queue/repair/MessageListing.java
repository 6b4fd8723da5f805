package io.mpreg.engine.queue.repair;

import io.mpreg.api.Ulid;
import io.mpreg.api.stream.StreamInfo;
import io.mpreg.api.stream.StreamMessage;
import io.mpreg.api.stream.StreamPage;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.QueueArguments;
import io.mpreg.engine.queue.spi.BrowsePosition;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.client.CopyView;
import io.mpreg.engine.queue.spi.client.ListedMessage;
import io.mpreg.engine.queue.spi.client.MessageState;
import io.mpreg.engine.queue.spi.client.QueuePage;
import io.mpreg.engine.queue.state.Copy;
import io.mpreg.engine.queue.stream.LiveStream;
import io.mpreg.engine.selector.MessageSelector;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The pages of a queue's messages, apart from its dead letters. */
public final class MessageListing {
    /** The maximum size of the messages read from a stream at once. */
    private static final int STREAM_BYTES = 1 << 20;

    /** The most messages that a page with a selector reads, and their most bytes. */
    private static final int SEARCHED = 10_000;

    private static final long SEARCHED_BYTES = 64 << 20;

    private final LiveQueue queue;
    private final Set<Ulid> ids;
    private final Predicate<ListedMessage> sink;
    private final Set<Long> listed = new HashSet<>();
    private BrowsePosition last;
    private int left;

    private MessageListing(
            LiveQueue queue,
            Set<Ulid> ids,
            int limit,
            BrowsePosition after,
            Predicate<ListedMessage> sink) {
        this.queue = queue;
        this.ids = ids;
        this.left = limit;
        this.last = after;
        this.sink = sink;
    }

    /**
     * Lists a page. A stream's ready messages are those from its slowest group on, and follow the
     * others.
     *
     * @param states the ready messages, the delayed ones, both in this order, or the unacknowledged
     * @param ids the message ids to list; empty for all
     * @param sink returns false if the message does not fit on the page
     * @return the cursor of the next page; empty after the last page
     */
    public static Optional<String> page(
            LiveQueue queue,
            QueuePage page,
            List<MessageState> states,
            Set<Ulid> ids,
            Predicate<ListedMessage> sink) {
        int limit = QueueArguments.atLeastOne("limit", page.limit());
        BrowsePosition after = BrowsePosition.of(page.after());
        MessageSelector selector = MessageSelector.parse("selector", page.selector());
        MessageListing listing =
                selector.isAll()
                        ? new MessageListing(queue, ids, limit, after, sink)
                        : new MessageListing(
                                queue, ids, SEARCHED, after, new Search(selector, limit, sink));
        boolean readsLog = states.contains(MessageState.READY);
        boolean complete =
                states.stream().allMatch(state -> listing.copies(state, readsLog))
                        && (!readsLog || queue.stream().map(listing::retained).orElse(true));
        return complete ? Optional.empty() : Optional.of(listing.last.cursor());
    }

    /** Lists the copies in a state, and returns whether all have fitted. */
    private boolean copies(MessageState state, boolean readsLog) {
        CopyIterator cursor =
                new CopyIterator(
                        queue,
                        state,
                        last,
                        CopyIterator.among(ids).and(copy -> !(readsLog && copy.isStreamed())));
        for (var found = cursor.next(); found != null; found = cursor.next()) {
            Copy copy = found.getValue().copy();
            // A waiting message has a copy for each group but is listed once. Deliveries in flight
            // are listed one by one.
            if (state == MessageState.UNACKED || listed.add(copy.ref())) {
                if (left == 0) {
                    return false;
                }
                Optional<MessageContent> content = CopyIterator.content(queue, copy);
                if (content.isPresent()
                        && !sink.test(new ListedMessage(found.getValue().view(), content.get()))) {
                    return false;
                }
                left--;
            }
            last = found.getKey();
        }
        return true;
    }

    private boolean retained(LiveStream stream) {
        StreamInfo info = stream.info();
        long next =
                info.groups().stream()
                        .mapToLong(StreamInfo.Group::offset)
                        .min()
                        .orElse(info.firstOffset());
        next = last.isInStream() ? Math.max(next, last.order() + 1) : next;
        while (left > 0 && next < info.nextOffset()) {
            StreamPage page =
                    stream.read(StreamPosition.offset(next), left, Optional.empty(), STREAM_BYTES);
            for (StreamMessage one : page.messages()) {
                if ((ids.isEmpty() || ids.contains(one.messageId())) && !sink.test(message(one))) {
                    return false;
                }
                last = BrowsePosition.inStream(one.offset());
                left--;
            }
            next = page.next();
        }
        return next >= info.nextOffset();
    }

    private static ListedMessage message(StreamMessage one) {
        return new ListedMessage(
                CopyView.retained(one.messageId(), one.timestamp().toEpochMilli(), one.priority()),
                new MessageContent(one.topic(), one.headers(), one.payload()));
    }

    /** A sink that passes the matches on, and ends the page at the first that exceeds its limit. */
    private static final class Search implements Predicate<ListedMessage> {
        private final MessageSelector selector;
        private final Predicate<ListedMessage> sink;
        private int left;
        private long bytes;

        Search(MessageSelector selector, int limit, Predicate<ListedMessage> sink) {
            this.selector = selector;
            this.left = limit;
            this.sink = sink;
        }

        @Override
        public boolean test(ListedMessage message) {
            if (bytes > SEARCHED_BYTES) {
                return false;
            }
            bytes += message.content().payload().size();
            CopyView copy = message.copy();
            boolean matches =
                    selector.matches(
                            copy.id(), copy.sentAt(), copy.priority(), message.content().headers());
            return !matches || (left-- > 0 && sink.test(message));
        }
    }
}
