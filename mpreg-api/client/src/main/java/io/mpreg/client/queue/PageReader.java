package io.mpreg.client.queue;

import io.mpreg.api.MpregLimitException;
import io.mpreg.api.stream.StreamMessage;
import io.mpreg.api.stream.StreamPage;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.wire.bin.PageCodec;
import io.mpreg.wire.bin.PartCodec;
import io.mpreg.wire.queue.StreamForms;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The reads of streams over a connection. A large page as one reply makes node and client work by
 * turns, and is copied several times on its way. So after such a page, the next one is requested as
 * blocks of consecutive offsets, all at once. Each block is an ordinary read, which a node of any
 * release answers. Nothing is read ahead of the call, so no page is stale.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class PageReader {
    /** A reply of this size is not sent in parts, and fits the buffers of both sides. */
    private static final int BLOCK_BYTES = 120 << 10;

    /** The limits at which a node ends a page. */
    private static final int PAGE_BYTES = 1 << 20;

    private static final int PAGE_MESSAGES = 10_000;

    private static final int MAX_STREAMS = 64;

    private final Function<StreamForms.Read, Supplier<StreamPage>> node;

    /** The average size of a message, for each stream whose last page was large. */
    private final Map<String, Integer> messageSizes = new ConcurrentHashMap<>();

    /** Creates a reader whose function sends a request, and returns the wait for its reply. */
    PageReader(Function<StreamForms.Read, Supplier<StreamPage>> node) {
        this.node = node;
    }

    StreamPage read(StreamForms.Read read) {
        if (read.pattern().isPresent()) {
            return node.apply(read).get();
        }
        int each = messageSizes.getOrDefault(read.queue(), 0);
        boolean divides =
                (long) each * read.limit() > BLOCK_BYTES
                        && read.from().kind() == StreamPosition.Kind.OFFSET
                        && read.from().value() < Long.MAX_VALUE - read.limit();
        StreamPage page = divides ? inBlocks(read, each) : node.apply(read).get();
        learn(read.queue(), page);
        return page;
    }

    private StreamPage inBlocks(StreamForms.Read read, int each) {
        long first = read.from().value();
        int size = BLOCK_BYTES / each;
        int limit = Math.min(read.limit(), PAGE_MESSAGES);
        int expected = Math.min(limit, PAGE_BYTES / each);
        List<Supplier<StreamPage>> blocks = new ArrayList<>();
        for (int at = 0; at < expected; at += size) {
            blocks.add(
                    node.apply(
                            new StreamForms.Read(
                                    read.queue(),
                                    StreamPosition.offset(first + at),
                                    Math.min(size, expected - at),
                                    Optional.empty())));
        }
        StreamPage page = join(blocks, first, size);
        // If the messages have become much smaller, the blocks cover only a part of a page.
        boolean partial =
                expected < limit && page.next() == first + expected && bytes(page) < PAGE_BYTES / 2;
        return page.adjusted() || partial ? node.apply(read).get() : page;
    }

    /** Joins blocks up to the first gap between them, or to the size of a page. */
    private static StreamPage join(List<Supplier<StreamPage>> blocks, long first, int size) {
        List<StreamMessage> messages = new ArrayList<>();
        long next = first;
        long bytes = 0;
        for (int i = 0; i < blocks.size() && next == first + (long) i * size; i++) {
            StreamPage block = i == 0 ? blocks.get(i).get() : unlessRefused(blocks.get(i));
            if (block == null || block.adjusted()) {
                // A page can report a moved position only for its start, so a later one is left to
                // the next page.
                return new StreamPage(messages, next, i == 0);
            }
            for (StreamMessage message : block.messages()) {
                bytes += PageCodec.size(message);
                if (bytes > PAGE_BYTES && !messages.isEmpty()) {
                    return new StreamPage(messages, message.offset(), false);
                }
                messages.add(message);
            }
            next = block.next();
        }
        return new StreamPage(messages, next, false);
    }

    /* A limit on requests that one read would have passed only makes the page shorter. */
    private static @Nullable StreamPage unlessRefused(Supplier<StreamPage> block) {
        try {
            return block.get();
        } catch (MpregLimitException e) {
            return null;
        }
    }

    private void learn(String queue, StreamPage page) {
        long bytes = bytes(page);
        long each = bytes / Math.max(1, page.messages().size());
        if (bytes <= PartCodec.SPLIT_THRESHOLD || each > BLOCK_BYTES) {
            messageSizes.remove(queue);
            return;
        }
        if (messageSizes.size() >= MAX_STREAMS) {
            messageSizes.clear();
        }
        messageSizes.put(queue, (int) each);
    }

    private static long bytes(StreamPage page) {
        return PageCodec.size("", page);
    }
}
