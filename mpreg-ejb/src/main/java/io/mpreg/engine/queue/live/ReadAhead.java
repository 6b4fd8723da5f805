package io.mpreg.engine.queue.live;

import io.mpreg.api.MpregException;
import io.mpreg.engine.queue.spi.MessageContent;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads what a consumer is about to deliver, and what is not at hand, from the store in one go: the
 * messages of one batch mostly lie one behind the other there. What it holds is bounded for all
 * consumers of a node together ({@link QueueContext#readAhead}); what finds no room is read when it
 * is its turn.
 *
 * <p><b>Threads.</b> For one consumer's thread, without locks.
 */
final class ReadAhead {

    private static final Logger LOG = System.getLogger(ReadAhead.class.getName());

    private final QueueContext shared;
    private final @Nullable LocalDelivery[] wanting;
    private final long[] refs;
    private final @Nullable MessageContent[] contents;
    private long held;

    /**
     * @param most how many deliveries there are at a time
     */
    ReadAhead(QueueContext shared, int most) {
        this.shared = shared;
        this.wanting = new @Nullable LocalDelivery[most];
        this.refs = new long[most];
        this.contents = new @Nullable MessageContent[most];
    }

    /** Reads what some deliveries carry that are about to be made. */
    void read(LocalDelivery[] deliveries, int count) {
        int wanted = 0;
        for (int i = 0; i < count; i++) {
            LocalDelivery delivery = deliveries[i];
            if (!delivery.isLoaded() && shared.readAhead.take(delivery.copy().size())) {
                held += delivery.copy().size();
                refs[wanted] = delivery.copy().ref();
                wanting[wanted++] = delivery;
            }
        }
        if (wanted > 1) {
            read(wanted);
        }
    }

    private void read(int wanted) {
        try {
            shared.store.readTogether(refs, wanted, contents);
            for (int i = 0; i < wanted; i++) {
                MessageContent content = contents[i];
                if (content != null) {
                    Objects.requireNonNull(wanting[i]).loaded(content);
                }
            }
        } catch (MpregException e) {
            // Each is read alone then, which tells what there is to it.
            LOG.log(Level.DEBUG, "messages are read one by one", e);
        } finally {
            Arrays.fill(contents, null);
            Arrays.fill(wanting, null);
        }
    }

    /** The deliveries are made. */
    void done() {
        shared.readAhead.release(held);
        held = 0;
    }
}
