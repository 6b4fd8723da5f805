package io.mpreg.engine.queue.cluster.consume;

import io.mpreg.engine.queue.spi.client.PullGrant;
import java.util.concurrent.CompletableFuture;

/**
 * A grant at a queue on another node. Its number keeps a late drain from the next grant.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
record ForwardedGrant(
        OwnerLink link, long attachment, long number, CompletableFuture<Integer> ended)
        implements PullGrant {

    /** Asks the owner. */
    void send(int max) {
        link.tell(ConsumerChannel.GRANT, attachment, out -> out.number(number).number(max));
    }

    @Override
    public void drain() {
        if (!ended.isDone()) {
            link.tell(ConsumerChannel.DRAIN, attachment, out -> out.number(number));
        }
    }
}
