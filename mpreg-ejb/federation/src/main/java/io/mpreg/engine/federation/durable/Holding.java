package io.mpreg.engine.federation.durable;

import io.mpreg.engine.federation.protocol.FederationCodec;
import io.mpreg.engine.queue.spi.TransitNames;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The names of the holding queues for the arrivals of one cluster at one queue.
 *
 * @param queue the name of that queue; one that is too long ends in a digest
 */
record Holding(String source, String queue) {

    private static final String OWN = TransitNames.HELD;
    private static final String REPLICATED = TransitNames.HELD_REPLICATED;
    private static final int MAX_NAME = 200;

    static Holding of(String source, String queue) {
        int room = room(source);
        if (queue.length() < room) {
            return new Holding(source, queue);
        }
        String digest =
                '='
                        + Long.toHexString(
                                FederationCodec.digest(queue.getBytes(StandardCharsets.UTF_8)));
        return new Holding(source, queue.substring(0, room - digest.length()) + digest);
    }

    private static int room(String source) {
        return MAX_NAME - REPLICATED.length() - source.length() - 1;
    }

    /** Reads the name of a holding queue; empty for any other name. */
    static Optional<Holding> ofQueue(String name) {
        return Stream.of(OWN, REPLICATED)
                .filter(name::startsWith)
                .map(prefix -> name.substring(prefix.length()).split("\\.", 2))
                .filter(parts -> parts.length == 2)
                .map(parts -> new Holding(parts[0], parts[1]))
                .findAny();
    }

    /** Returns whether {@link #queue} is the whole name. */
    boolean isWhole() {
        return queue.length() < room(source);
    }

    /** Returns the name of the holding queue in a gateway's own store. */
    String own() {
        return OWN + source + '.' + queue;
    }

    String replicated() {
        return REPLICATED + source + '.' + queue;
    }
}
