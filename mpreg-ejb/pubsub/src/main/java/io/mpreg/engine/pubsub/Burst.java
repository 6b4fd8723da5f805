package io.mpreg.engine.pubsub;

import io.mpreg.engine.pubsub.publish.Publisher;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Groups publications, such as those of one frame, to lower their cost. They share one timestamp
 * and, where only id and payload differ, one check at the gate; no other message comes between
 * them, and delivery starts after the last one. Only a topic with many filters divides a burst,
 * while they are evaluated.
 *
 * <p>Other publishers wait during a burst. The thread that begins it must do nothing but publish,
 * and must end it soon.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class Burst {

    private final Publisher publisher;

    Burst(Publisher publisher) {
        this.publisher = publisher;
    }

    /** Begins a burst, after waiting for the sequencer lock. */
    public void begin() {
        publisher.begin();
    }

    /**
     * Ends the burst and starts the delivery of its messages.
     *
     * @return a future that the receipts should wait for, while another node lags behind
     */
    public Optional<CompletableFuture<Void>> end() {
        return Optional.ofNullable(publisher.end());
    }
}
