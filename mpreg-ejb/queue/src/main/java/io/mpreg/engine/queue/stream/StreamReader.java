package io.mpreg.engine.queue.stream;

import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Ulid;
import io.mpreg.api.stream.StreamMessage;
import io.mpreg.api.stream.StreamPage;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.api.stream.StreamStart;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.StoredHead;
import io.mpreg.engine.queue.spi.StreamStore;
import io.mpreg.engine.queue.state.LoadedMessage;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import java.nio.ByteBuffer;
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
        List<StreamMessage> messages = new ArrayList<>();
        StreamStore.RecordSink sink =
                (offset, head, envelope, payload) ->
                        messages.add(
                                new StreamMessage(
                                        offset,
                                        head.id(),
                                        envelope.topic(),
                                        envelope.withPayload(payload).payload(),
                                        envelope.headers(),
                                        head.terms().priority(),
                                        Instant.ofEpochMilli(head.sentAt())));
        Page page = begin(from, limit, pattern, maxBytes, sink);
        page.fill();
        return new StreamPage(messages, page.next, page.adjusted);
    }

    /** Reads a page into a sink; see {@link LiveStream#scan}. */
    StreamPage scan(
            StreamPosition from,
            int limit,
            Optional<TopicPattern> pattern,
            int maxBytes,
            StreamStore.RecordSink sink) {
        Page page = begin(from, limit, pattern, maxBytes, sink);
        try {
            page.fill();
        } catch (MpregException e) {
            // The sink cannot give messages back. The read of the next page meets the failure.
            if (page.taken == 0) {
                throw e;
            }
        }
        return new StreamPage(List.of(), page.next, page.adjusted);
    }

    private Page begin(
            StreamPosition from,
            int limit,
            Optional<TopicPattern> pattern,
            int maxBytes,
            StreamStore.RecordSink sink) {
        if (limit < 1) {
            throw MpregRequestException.field("limit", "it must be at least 1, was " + limit);
        }
        return new Page(resolve(from), limit, pattern, maxBytes, sink);
    }

    /** A page that is being filled. */
    private final class Page implements StreamStore.RecordSink {
        long next;
        boolean adjusted;
        int taken;

        private final int limit;
        private final Optional<TopicPattern> pattern;
        private final StreamStore.RecordSink sink;
        private boolean open = true;
        private long room;
        private int scanned;
        private long scannedBytes;

        Page(
                StreamStart start,
                int limit,
                Optional<TopicPattern> pattern,
                int maxBytes,
                StreamStore.RecordSink sink) {
            this.next = start.offset();
            this.adjusted = start.adjusted();
            this.limit = limit;
            this.pattern = pattern;
            this.room = maxBytes;
            this.sink = sink;
        }

        void fill() {
            long end = log.next();
            while (open && next < end) {
                int wanted = pattern.isPresent() ? READ_MESSAGES : limit - taken;
                skipTo(log.scan(next, Math.min(READ_MESSAGES, wanted), READ_BYTES, this));
            }
        }

        /*
         * Passes offsets without a message. If the retention has removed them during this read, the
         * page must say so. It can do that only for its start, and otherwise ends here.
         */
        private void skipTo(long offset) {
            if (open && offset > next && log.first() > next) {
                open = taken == 0;
                adjusted |= open;
            }
            if (open) {
                next = offset;
            }
        }

        /** Takes or passes a message, if it fits. */
        @Override
        public void record(
                long offset, StoredHead head, MessageContent envelope, ByteBuffer payload) {
            skipTo(offset);
            int size = envelope.size() + payload.remaining();
            if (open && matches(envelope)) {
                open = size <= room || taken == 0;
                if (open) {
                    room -= size;
                    taken++;
                    sink.record(offset, head, envelope, payload);
                }
            }
            if (open) {
                next = offset + 1;
                scannedBytes += size;
                open = taken < limit && ++scanned < MAX_SCANNED && scannedBytes < MAX_SCANNED_BYTES;
            }
        }

        private boolean matches(MessageContent content) {
            return pattern.isEmpty()
                    || content.topic()
                            .map(topic -> pattern.get().matches(TopicName.of(topic)))
                            .orElse(false);
        }
    }
}
