package io.mpreg.client.connection;

import io.mpreg.api.stream.StreamMessage;
import io.mpreg.api.stream.StreamPage;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BlockCodec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Joins the blocks of the pages on one link. The node ends each request that has had a block with a
 * last one or an error, so there are no more entries than open requests.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class PageAssembler {

    private final Map<Long, List<StreamMessage>> begun = new HashMap<>(0);

    /** Reads a block, after the id of its request, and returns the page if that ends with it. */
    Optional<StreamPage> add(long request, BinaryReader in) {
        return BlockCodec.page(in, begun.computeIfAbsent(request, any -> new ArrayList<>()));
    }

    /** Forgets the blocks of a request that has ended. */
    void forget(long request) {
        if (!begun.isEmpty()) {
            begun.remove(request);
        }
    }
}
