package io.mpreg.engine.queue.state;

import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.StoredHead;

/**
 * The messages of consecutive offsets without their payloads, from which a copy and a delivery can
 * be made without another read.
 *
 * <p><b>Threads.</b> One thread fills it, before a {@link Lease} has it.
 */
public final class BlockHeads {

    private final StoredHead[] heads;
    private final MessageContent[] envelopes;
    private final int[] payloadSizes;
    private int count;

    public BlockHeads(int capacity) {
        heads = new StoredHead[capacity];
        envelopes = new MessageContent[capacity];
        payloadSizes = new int[capacity];
    }

    /** Adds the message of the next offset. Its envelope is its content with an empty payload. */
    public void add(StoredHead head, MessageContent envelope, int payloadSize) {
        heads[count] = head;
        envelopes[count] = envelope;
        payloadSizes[count++] = payloadSize;
    }

    public int count() {
        return count;
    }

    public StoredHead head(int place) {
        return heads[place];
    }

    public MessageContent envelope(int place) {
        return envelopes[place];
    }

    /** Returns the {@link MessageContent#size} of a whole message. */
    int size(int place) {
        return envelopes[place].size() + payloadSizes[place];
    }
}
