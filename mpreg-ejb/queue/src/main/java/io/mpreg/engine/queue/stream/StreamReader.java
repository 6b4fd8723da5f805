package io.mpreg.engine.queue.stream;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Ulid;
import io.mpreg.api.stream.StreamMessage;
import io.mpreg.api.stream.StreamPage;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.api.stream.StreamStart;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.StreamStore;
import io.mpreg.engine.queue.state.LoadedMessage;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds positions and reads messages in a stream, apart from any group.
 *
 * <p><b>Threads.</b> Thread-safe. The methods read the disk.
 */
final class StreamReader {

    /** The number of messages after which a page ends, whether they have matched or not. */
    static final int MAX_SCANNED = 10_000;

    private static final int MAX_SCANNED_BYTES = 16 << 20;
    private static final int MAX_SEARCHED = 1_000_000;
    private static final long CLOCK_SKEW_MS = 10_000;
    private static final int READ_MESSAGES = 256;
    private static final int READ_BYTES = 512 << 10;

    private final StreamStore log;

    StreamReader(StreamStore log) {
        this.log = log;
    }

    /** Returns the offset of a position, or the nearest one in the retained range. */
    StreamStart resolve(StreamPosition position) {
        return switch (position.kind()) {
            case FIRST -> new StreamStart(log.first(), false);
            case NEXT -> new StreamStart(log.next(), false);
            case OFFSET -> {
                long nearest = Math.max(log.first(), Math.min(position.value(), log.next()));
                yield new StreamStart(nearest, nearest != position.value());
            }
            case TIME -> at(position.value());
        };
    }

    private StreamStart at(long time) {
        long offset = log.offsetAt(time);
        boolean outside =
                offset >= log.next()
                        || (offset <= log.first()
                                && find(offset)
                                        .map(one -> one.head().sentAt() > time)
                                        .orElse(true));
        return new StreamStart(offset, outside);
    }

    /** Returns a message, unless the retention or damage has taken it. */
    Optional<LoadedMessage> find(long offset) {
        List<LoadedMessage> found = new ArrayList<>(1);
        read(offset, 1, found);
        return found.stream().filter(one -> one.offset() == offset).findAny();
    }

    /**
     * Returns the offsets of those messages that it finds. A message is appended after the time in
     * its id, so it reads up to {@link #MAX_SEARCHED} messages from shortly before the earliest. A
     * sender may have chosen an id with a later time, so it then reads as many from the start.
     */
    Map<Ulid, Long> search(Set<Ulid> ids) {
        Map<Ulid, Long> found = new HashMap<>();
        if (ids.isEmpty()) {
            return found;
        }
        long earliest = ids.stream().mapToLong(Ulid::millis).min().orElseThrow();
        long likely = log.offsetAt(earliest - CLOCK_SKEW_MS);
        search(ids, likely, log.next(), found);
        search(ids, log.first(), likely, found);
        return found;
    }

    private void search(Set<Ulid> ids, long from, long to, Map<Ulid, Long> found) {
        long next = from;
        long end = Math.min(to, from + MAX_SEARCHED);
        List<LoadedMessage> messages = new ArrayList<>();
        while (next < end && found.size() < ids.size()) {
            messages.clear();
            next = read(next, READ_MESSAGES, messages);
            messages.stream()
                    .filter(one -> ids.contains(one.head().id()))
                    .forEach(one -> found.putIfAbsent(one.head().id(), one.offset()));
        }
    }

    /** Reads up to a number of messages, fewer if they are large, and returns the next offset. */
    long read(long from, int count, List<LoadedMessage> into) {
        return log.read(
                from,
                count,
                READ_BYTES,
                (offset, head, content) -> into.add(new LoadedMessage(offset, head, content)));
    }

    /** Reads a page; see {@link LiveStream#read}. */
    StreamPage page(StreamPosition from, int limit, Optional<TopicPattern> pattern, int maxBytes) {
        if (limit < 1) {
            throw MpregRequestException.field("limit", "it must be at least 1, was " + limit);
        }
        StreamStart start = resolve(from);
        Page page = new Page(limit, pattern, maxBytes, start.offset());
        long end = log.next();
        List<LoadedMessage> messages = new ArrayList<>();
        boolean open = true;
        boolean adjusted = start.adjusted();
        while (open && page.next < end) {
            messages.clear();
            int wanted = pattern.isPresent() ? READ_MESSAGES : limit - page.messages.size();
            long next = read(page.next, Math.min(READ_MESSAGES, wanted), messages);
            if (log.first() > page.next
                    && (messages.isEmpty() || messages.get(0).offset() > page.next)) {
                // The retention has removed the next messages during this read. A page can report a
                // gap only at its start, so end it here unless it is still empty.
                if (!page.messages.isEmpty()) {
                    break;
                }
                adjusted = true;
            }
            open = messages.stream().allMatch(page::offer);
            if (open) {
                page.next = next;
            }
        }
        return new StreamPage(page.messages, page.next, adjusted);
    }

    /** A page that is being filled. */
    private static final class Page {
        final List<StreamMessage> messages = new ArrayList<>();
        long next;

        private final int limit;
        private final Optional<TopicPattern> pattern;
        private long room;
        private int scanned;
        private long scannedBytes;

        Page(int limit, Optional<TopicPattern> pattern, int maxBytes, long from) {
            this.limit = limit;
            this.pattern = pattern;
            this.room = maxBytes;
            this.next = from;
        }

        /** Takes or passes a message, if it fits; returns false at the end of the page. */
        boolean offer(LoadedMessage message) {
            MessageContent content = message.content();
            int size = content.size();
            if (matches(content)) {
                if (size > room && !messages.isEmpty()) {
                    return false;
                }
                room -= size;
                messages.add(
                        new StreamMessage(
                                message.offset(),
                                message.head().id(),
                                content.topic(),
                                content.payload(),
                                content.headers(),
                                message.head().terms().priority(),
                                Instant.ofEpochMilli(message.head().sentAt())));
            }
            next = message.offset() + 1;
            scanned++;
            scannedBytes += size;
            return messages.size() < limit
                    && scanned < MAX_SCANNED
                    && scannedBytes < MAX_SCANNED_BYTES;
        }

        private boolean matches(MessageContent content) {
            return pattern.isEmpty()
                    || content.topic()
                            .map(topic -> pattern.get().matches(TopicName.of(topic)))
                            .orElse(false);
        }
    }
}
