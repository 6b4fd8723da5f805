package io.mpreg.engine.federation.durable;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import io.mpreg.api.queue.Delivery;
import io.mpreg.engine.federation.core.FederationHost;
import io.mpreg.engine.federation.protocol.FederationMessage;
import io.mpreg.engine.queue.spi.DeliveryTerms;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.client.OrderedSends;
import io.mpreg.engine.time.Deadlines;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The way of the messages in this node's own link queue into the replicated one, with {@code
 * mpreg.queue.replicas=auto}. They keep this node's name, under which the target recognises those
 * that were sent or copied before.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
record BacklogReplication(FederationHost host, FederationQueues queues, String target) {

    /** The header with the node that has stored a message first. */
    static final String SENDER = "sender";

    /** The header with the milliseconds that a message has waited there. */
    private static final String WAITED = "waitedMs";

    /**
     * Returns whether the own queue must send nothing, because it could overtake messages that have
     * moved.
     */
    boolean applies() {
        return queues.leaders.isAuto(LinkQueues.PREFIX + target)
                && queues.leaders.isReplicated(ReplicatedLinks.name(target));
    }

    /** Copies the first messages in order, and yields their number. The future never fails. */
    CompletableFuture<Integer> copy(List<Delivery<Payload>> oldest) {
        if (!host.isCurrent()) {
            return CompletableFuture.completedFuture(0);
        }
        return queues.ordered
                .offer(oldest.stream().map(this::send).toList())
                .thenApply(
                        taken -> {
                            taken.refusal()
                                    .ifPresent(
                                            why ->
                                                    host.events.warn(
                                                            "queue '"
                                                                    + LinkQueues.PREFIX
                                                                    + target
                                                                    + "' is not replicated yet",
                                                            why));
                            return taken.stored().size();
                        });
    }

    private OrderedSends.Send send(Delivery<Payload> message) {
        long life = FederationMessage.of(message.payload().bytes()).lifeMs();
        long expiry =
                life == 0
                        ? DeliveryTerms.NEVER
                        : Deadlines.after(
                                message.timestamp().toEpochMilli(), Duration.ofMillis(life));
        Headers headers =
                message.headers()
                        .with(SENDER, host.node.info().node())
                        .with(WAITED, Long.toString(age(message, host.clock.millis())));
        return new OrderedSends.Send(
                ReplicatedLinks.name(target),
                message.messageId(),
                new MessageContent(Optional.empty(), headers, message.payload()),
                new DeliveryTerms(
                        Guarantee.AT_LEAST_ONCE,
                        0,
                        0,
                        expiry,
                        Optional.empty(),
                        Optional.empty(),
                        1),
                true,
                null,
                false);
    }

    /** Returns the milliseconds that a message has waited in link queues. */
    static long age(Delivery<Payload> message, long now) {
        return Math.max(0, now - message.timestamp().toEpochMilli())
                + message.headers().get(WAITED).map(Long::parseLong).orElse(0L);
    }
}
