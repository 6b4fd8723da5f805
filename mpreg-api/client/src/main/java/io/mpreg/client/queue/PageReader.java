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

    private static final int MAX_BLOCKS = 10;
    private static final int MAX_STREAMS = 64;

    private final Function<StreamForms.Read, Supplier<StreamPage>> node;

    /** The messages of a block, for each stream whose last page was large. */
    private final Map<String, Integer> blockSizes = new ConcurrentHashMap<>();

    /** Creates a reader whose function sends a request, and returns the wait for its reply. */
    PageReader(Function<StreamForms.Read, Supplier<StreamPage>> node) {
        this.node = node;
    }

    StreamPage read(StreamForms.Read read) {
        if (read.pattern().isPresent()) {
            return node.apply(read).get();
        }
        int size = blockSizes.getOrDefault(read.queue(), Integer.MAX_VALUE);
        boolean divides =
                size < read.limit()
                        && read.from().kind() == StreamPosition.Kind.OFFSET
                        && read.from().value() < Long.MAX_VALUE - read.limit();
        StreamPage page = divides ? inBlocks(read, size) : node.apply(read).get();
        learn(read.queue(), page);
        return page;
    }

    private StreamPage inBlocks(StreamForms.Read read, int size) {
        long first = read.from().value();
        List<Supplier<StreamPage>> blocks = new ArrayList<>();
        for (int left = read.limit(); left > 0; ) {
            // The messages may have become smaller, so the last block asks for all the rest.
            int count = blocks.size() == MAX_BLOCKS - 1 ? left : Math.min(size, left);
            blocks.add(
                    node.apply(
                            new StreamForms.Read(
                                    read.queue(),
                                    StreamPosition.offset(first + read.limit() - left),
                                    count,
                                    Optional.empty())));
            left -= count;
        }
        StreamPage head = blocks.get(0).get();
        if (head.adjusted()) {
            return node.apply(read).get();
        }
        List<StreamMessage> messages = new ArrayList<>(head.messages());
        long next = head.next();
        long bytes = bytes(head);
        for (int i = 1;
                i < blocks.size()
                        && next == first + (long) i * size
                        && bytes < (long) MAX_BLOCKS * BLOCK_BYTES;
                i++) {
            StreamPage block = unlessRefused(blocks.get(i));
            if (block == null || block.adjusted()) {
                // Only the start of the next page can report that.
                break;
            }
            messages.addAll(block.messages());
            next = block.next();
            bytes += bytes(block);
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
        long size = (long) BLOCK_BYTES * page.messages().size() / bytes;
        if (bytes <= PartCodec.SPLIT_THRESHOLD || size == 0) {
            blockSizes.remove(queue);
            return;
        }
        if (blockSizes.size() >= MAX_STREAMS) {
            blockSizes.clear();
        }
        blockSizes.put(queue, (int) size);
    }

    private static long bytes(StreamPage page) {
        return PageCodec.size("", page);
    }
}
