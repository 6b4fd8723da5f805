package io.mpreg.bench.stream;

import io.mpreg.bench.queue.Broker;
import java.util.Map;
import java.util.function.IntConsumer;

/**
 * A stream of MPREG or a peer, with one sender. Each reader has a connection of its own, begins at
 * the oldest message, and reports the numbers of messages that arrive until it is closed.
 */
public interface MeasuredStream extends Broker {

    /** The size of a peer's files, so that its retention removes data during a run. */
    int FILE_BYTES = 128 << 20;

    /** The ordering keys that the messages of a stream with keys have by turns. */
    int KEYS = 100_000;

    /** The name and the value of the header that each of those messages has. */
    Map.Entry<String, String> HEADER = Map.entry("type", "order.placed");

    /** Starts the consumer of a new group, whose progress the server stores. */
    AutoCloseable group(String name, IntConsumer arrived) throws Exception;

    /** Starts a reader of which the server stores nothing. */
    AutoCloseable pages(IntConsumer arrived) throws Exception;

    /**
     * The sizes that all streams of a run share.
     *
     * @param bytes the size of a message
     */
    record Sizes(int bytes, long retainBytes) {}
}
