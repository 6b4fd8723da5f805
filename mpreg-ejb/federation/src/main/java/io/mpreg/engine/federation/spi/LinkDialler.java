package io.mpreg.engine.federation.spi;

import io.mpreg.engine.transport.spi.Channel;
import java.net.URI;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** The port that opens sockets to other clusters. */
@FunctionalInterface
public interface LinkDialler {

    /**
     * Opens a socket without blocking. The stage must complete. After a failure the gateway dials
     * the cluster's next URL.
     *
     * @param listener receives the frames and the end of the socket that the stage yields
     */
    CompletionStage<Channel> dial(String cluster, URI url, LinkListener listener);

    /** Returns the state of a link's breaker: {@code CLOSED}, {@code OPEN} or {@code HALF_OPEN}. */
    default String breaker(String cluster) {
        return "CLOSED";
    }

    /** Closes a link's breaker. */
    default void reset(String cluster) {}

    /** Blocks until a future that depends on the links is complete. */
    default void await(CompletableFuture<?> future) {
        future.join();
    }

    /**
     * Returns threads that run no application code, so that functions that wait for another cluster
     * cannot starve the link to it.
     */
    default Optional<Executor> threads() {
        return Optional.empty();
    }
}
