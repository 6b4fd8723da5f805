package io.mpreg.engine.rpc.spi;

import io.mpreg.api.Ulid;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The means to make room in a queue that has no consumers. */
@FunctionalInterface
public interface QueueTrimmer {

    /**
     * Removes the oldest message, and yields its id; empty if there is none. It does not block.
     *
     * @param spared the ids of messages that must stay
     */
    CompletionStage<Optional<Ulid>> dropOldest(String queue, List<Ulid> spared);
}
