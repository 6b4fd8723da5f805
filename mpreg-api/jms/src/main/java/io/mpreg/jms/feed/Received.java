package io.mpreg.jms.feed;

import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.ExceptionText;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.transaction.Acknowledgement;
import io.mpreg.jms.link.Waits;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A delivery in the hands of a session, which keeps it alive until one of its methods ends it.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class Received {

    private static final System.Logger LOG = System.getLogger(Received.class.getName());

    private final Feed feed;
    private final Delivery<Payload> delivery;
    private final DeliveryKeeper.Lease lease;
    private volatile @Nullable Refusal excuse;
    private volatile @Nullable ExceptionText exception;

    Received(Feed feed, Delivery<Payload> delivery, DeliveryKeeper keeper) {
        this.feed = feed;
        this.delivery = delivery;
        this.lease = keeper.keep(delivery);
    }

    public Delivery<Payload> delivery() {
        return delivery;
    }

    /** Returns its part in a transaction; empty if its queue has ended with its consumer. */
    public Optional<Acknowledgement> acknowledgement() {
        return isDropped() ? Optional.empty() : Optional.of(Acknowledgement.of(delivery));
    }

    private boolean isDropped() {
        return feed.source().hasDropped(delivery.queue());
    }

    /**
     * Acknowledges it.
     *
     * @return completes with false, and never fails, if the message may come again
     */
    public CompletableFuture<Boolean> acknowledge() {
        return settle(delivery::ack).thenApply(done -> done || isDropped());
    }

    /**
     * Acknowledges it, and waits for the queue.
     *
     * @return false if the delivery had ended before
     * @throws MpregException if that is not known
     */
    public boolean acknowledgeNow() {
        lease.end();
        feed.groups.settled(this);
        return Waits.result(delivery.ack()) || isDropped();
    }

    /** Lets go of a delivery that a transaction has settled. */
    public void forget() {
        // Each layer between here and the queue remembers it until it is settled through them.
        reject(Refusal.release());
    }

    /** Makes its next rejection cost no attempt, because the failure is not the message's. */
    public void excuse(Refusal free) {
        excuse = free;
    }

    /** Notes the exception of its listener, which a dead letter keeps. */
    void failed(Throwable failure) {
        exception = ExceptionText.of(failure);
    }

    CompletableFuture<Boolean> reject(Refusal refusal) {
        Refusal chosen = Objects.requireNonNullElse(excuse, refusal);
        ExceptionText thrown = exception;
        return settle(() -> thrown == null ? delivery.nack(chosen) : delivery.nack(chosen, thrown));
    }

    private CompletableFuture<Boolean> settle(Supplier<CompletionStage<Boolean>> how) {
        lease.end();
        feed.groups.settled(this);
        try {
            return how.get().toCompletableFuture().exceptionally(Received::unsettled);
        } catch (MpregException e) {
            return CompletableFuture.completedFuture(unsettled(e));
        }
    }

    private static boolean unsettled(Throwable failure) {
        LOG.log(System.Logger.Level.DEBUG, "a delivery was not settled, and comes again", failure);
        return false;
    }

    /**
     * Gives back deliveries that the application has seen, and waits until their queues have them.
     * Each counts as a failed attempt, and comes again before the later messages of its queue
     * unless that has a backoff of its own.
     */
    public static void redeliver(List<Received> seen, String reason) {
        Map<Feed, List<Received>> byFeed = new LinkedHashMap<>();
        for (Received one : seen) {
            byFeed.computeIfAbsent(one.feed, any -> new ArrayList<>()).add(one);
        }
        byFeed.forEach((feed, own) -> feed.rewind(own, feed.rollback(reason)));
        byFeed.keySet().forEach(Feed::awaitReturns);
    }

    /** Gives back what its consumer has taken in advance, which a lost link has made void too. */
    public void dropFollowers() {
        feed.rewind(List.of(), Refusal.release());
    }
}
