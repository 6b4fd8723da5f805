package io.mpreg.engine.queue.cluster.send;

import io.mpreg.api.Ulid;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.StoredHead;
import io.mpreg.engine.queue.spi.StreamStore;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * A search for repeated sends among the newest messages of a stream, which are not on the heap. A
 * repeat of an older message is appended again. Not thread-safe.
 */
final class StreamTail implements StreamStore.Sink {

    /** As many sends as a replicated queue remembers. */
    private static final int MAX_MESSAGES = 32_768;

    private static final int MAX_BYTES = 64 << 20;
    private static final int STEP_MESSAGES = 128;
    private static final int READ_BYTES = 1 << 20;

    private final Set<Ulid> wanted;
    private final Map<Ulid, Long> found = new HashMap<>();
    private long bytes;

    private StreamTail(Set<Ulid> wanted) {
        this.wanted = wanted;
    }

    /**
     * Returns the offsets of the messages that it finds, reading backwards from the end.
     *
     * @throws io.mpreg.api.MpregException if a file cannot be read now
     */
    static Map<Ulid, Long> find(StreamStore log, Set<Ulid> ids) {
        StreamTail tail = new StreamTail(ids);
        long end = log.next();
        long oldest = Math.max(log.first(), end - MAX_MESSAGES);
        while (end > oldest && tail.found.size() < ids.size() && tail.bytes < MAX_BYTES) {
            long begin = Math.max(oldest, end - STEP_MESSAGES);
            long at = begin;
            while (at < end) {
                at = log.read(at, (int) (end - at), READ_BYTES, tail);
            }
            end = begin;
        }
        return tail.found;
    }

    @Override
    public void message(long offset, StoredHead head, MessageContent content) {
        bytes += content.size();
        if (wanted.contains(head.id())) {
            // A sender may use one id for several messages. A repeat refers to the latest of them,
            // so keep the highest offset.
            found.merge(head.id(), offset, Math::max);
        }
    }
}
