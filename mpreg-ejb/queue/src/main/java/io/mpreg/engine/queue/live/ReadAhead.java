package io.mpreg.engine.queue.live;

import io.mpreg.api.MpregException;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.state.Copy;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads the uncached content of a consumer's batch in one call, since those messages are usually
 * adjacent in the store. {@link QueueContext#readAhead} limits the bytes for the whole node; other
 * messages are read at their delivery.
 *
 * <p><b>Threads.</b> Used by one consumer's task, without locks.
 */
final class ReadAhead {

    private static final Logger LOG = System.getLogger(ReadAhead.class.getName());

    private final LiveQueue queue;
    private final QueueContext shared;
    private final @Nullable LocalDelivery[] wanting;
    private final long[] refs;
    private final @Nullable MessageContent[] contents;
    private long reservedBytes;

    ReadAhead(LiveQueue queue, int batchSize) {
        this.queue = queue;
        this.shared = queue.shared();
        this.wanting = new @Nullable LocalDelivery[batchSize];
        this.refs = new long[batchSize];
        this.contents = new @Nullable MessageContent[batchSize];
    }

    /** Loads the content of the first {@code count} deliveries. */
    void read(LocalDelivery[] deliveries, int count) {
        int wanted = 0;
        boolean streamed = false;
        for (int i = 0; i < count; i++) {
            LocalDelivery delivery = deliveries[i];
            // A stream's messages are in its log and ordinary ones in the journal. One read covers
            // only one of these, so skip deliveries of the other kind.
            if (!delivery.isLoaded()
                    && (wanted == 0 || streamed == delivery.copy().isStreamed())
                    && shared.readAhead.take(delivery.copy().size())) {
                Copy copy = delivery.copy();
                streamed = copy.isStreamed();
                reservedBytes += copy.size();
                refs[wanted] = streamed ? copy.offset() : copy.ref();
                wanting[wanted++] = delivery;
            }
        }
        if (wanted > 1) {
            read(wanted, streamed);
        }
    }

    private void read(int wanted, boolean streamed) {
        try {
            if (streamed) {
                queue.stream().orElseThrow().contents(refs, wanted, contents);
            } else {
                shared.store.readTogether(refs, wanted, contents);
            }
            for (int i = 0; i < wanted; i++) {
                MessageContent content = contents[i];
                if (content != null) {
                    Objects.requireNonNull(wanting[i]).loaded(content);
                }
            }
        } catch (MpregException e) {
            // Ignore a failure of the batch read. Each delivery then reads its own message, and
            // reports its own error.
            LOG.log(Level.DEBUG, "messages are read one by one", e);
        } finally {
            Arrays.fill(contents, null);
            Arrays.fill(wanting, null);
        }
    }

    /** Releases the budget after the batch is delivered. */
    void done() {
        shared.readAhead.release(reservedBytes);
        reservedBytes = 0;
    }
}
