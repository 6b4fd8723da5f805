package io.mpreg.engine.queue;

import io.mpreg.api.MpregException;
import io.mpreg.api.stream.StreamMessage;
import io.mpreg.api.stream.StreamPage;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.engine.queue.OwnerOperation.Reading;
import io.mpreg.engine.queue.live.PageBlocks;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.stream.LiveStream;
import io.mpreg.wire.queue.StreamForms;
import java.util.Optional;

/**
 * The read of one page into blocks. A stream of this node fills them from its records. One of
 * another node is asked for a block at a time, because a whole page is slow as one answer.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class PageInBlocks {

    /** The messages of the first question, which has to guess their size. */
    private static final int FIRST_MESSAGES = 64;

    private final OwnerCalls owner;
    private final StreamForms.Read read;
    private final PageBlocks blocks;
    private int taken;
    private long bytes;
    private long next;

    PageInBlocks(OwnerCalls owner, StreamForms.Read read, PageBlocks blocks) {
        this.owner = owner;
        this.read = read;
        this.blocks = blocks;
    }

    /** Reads the page, and returns the frame of its last block. */
    byte[] read() {
        // The owner limits the messages that one question examines for a pattern.
        int wanted = read.pattern().isPresent() ? read.limit() : FIRST_MESSAGES;
        int limit = Math.min(read.limit(), LiveStream.PAGE_MESSAGES);
        Reading whole = new Reading(read.from(), read.limit(), read.pattern());
        Reading start = new Reading(read.from(), Math.min(read.limit(), wanted), read.pattern());
        StreamPage first = owner.run(OwnerOperation.readInto(whole, blocks), read.queue(), start);
        boolean more = add(first, wanted);
        while (more && taken < limit) {
            wanted = Math.clamp(PageBlocks.BLOCK_BYTES * (long) taken / bytes, 1, limit - taken);
            Optional<StreamPage> part = following(wanted);
            more = part.isPresent() && add(part.get(), wanted);
        }
        return blocks.end(next, first.adjusted());
    }

    /* Only the start of a page can have a gap or a failure, so those are left to the next one. */
    private Optional<StreamPage> following(int wanted) {
        Reading part = new Reading(StreamPosition.offset(next), wanted, Optional.empty());
        try {
            return Optional.of(owner.run(OwnerOperation.READ, read.queue(), part))
                    .filter(page -> !page.adjusted());
        } catch (MpregException e) {
            return Optional.empty();
        }
    }

    /** Adds the messages of an answer as far as they fit; returns whether more may follow. */
    private boolean add(StreamPage part, int wanted) {
        for (StreamMessage one : part.messages()) {
            bytes += new MessageContent(one.topic(), one.headers(), one.payload()).size();
            if (bytes > OwnerOperation.PAGE_BYTES && taken > 0) {
                next = one.offset();
                return false;
            }
            blocks.add(one);
            taken++;
        }
        next = part.next();
        return part.messages().size() == wanted;
    }
}
