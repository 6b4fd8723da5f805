package io.mpreg.engine.queue.cluster.consume;

import io.mpreg.api.stream.StreamStart;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.queue.live.LocalConsumer;
import io.mpreg.engine.queue.spi.client.ConsumerEnd;
import io.mpreg.engine.queue.spi.client.PullGrant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The stay of a consumer at one owner of its queue. */
interface OwnerAttachment {
    Member owner();

    /** Returns whether the owner has accepted the consumer. */
    boolean isAccepted();

    /** Returns the rank that the owner has given the consumer; 0 if it has not. */
    long rank();

    /** Returns where the group stood in a stream when the owner accepted the consumer. */
    Optional<StreamStart> start();

    /** Returns a future that fails if the owner refuses or ends the consumer. */
    CompletableFuture<Void> ended();

    void request(int deliveries);

    /** Sets the deliveries beyond the prefetch; completes with false if the owner has not. */
    CompletionStage<Boolean> readAhead(int deliveries);

    /** Gives a pull consumer credit. The grant fails if the queue is leaving this owner. */
    PullGrant grant(int max);

    /** Ends the stay. The result completes when the owner knows. */
    CompletableFuture<?> end(ConsumerEnd how);

    /** A stay at a queue of this node. */
    record Here(Member owner, LocalConsumer consumer) implements OwnerAttachment {
        @Override
        public boolean isAccepted() {
            return true;
        }

        @Override
        public long rank() {
            return consumer.rank();
        }

        @Override
        public Optional<StreamStart> start() {
            return consumer.start();
        }

        @Override
        public CompletableFuture<Void> ended() {
            return consumer.ended().toCompletableFuture();
        }

        @Override
        public void request(int deliveries) {
            consumer.request(deliveries);
        }

        @Override
        public CompletionStage<Boolean> readAhead(int deliveries) {
            return consumer.readAhead(deliveries);
        }

        @Override
        public PullGrant grant(int max) {
            return consumer.grant(max);
        }

        @Override
        public CompletableFuture<?> end(ConsumerEnd how) {
            consumer.end(how);
            return ended();
        }
    }
}
