package io.mpreg.engine.queue.cluster.consume;

import io.mpreg.api.Payload;
import io.mpreg.engine.cluster.spi.ErrorCodec;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.queue.cluster.directory.OwnerContext;
import io.mpreg.engine.queue.live.Completions;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.LocalConsumer;
import io.mpreg.engine.queue.live.LocalDelivery;
import io.mpreg.engine.queue.live.QueueContext;
import io.mpreg.engine.queue.spi.client.ConsumerEnd;
import io.mpreg.engine.queue.spi.client.PullGrant;
import io.mpreg.engine.time.Deadlines;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * The stand-in of another node's consumer at the owner of its queue. It numbers the deliveries and
 * passes them on.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class ServedConsumer {
    /** The limit of a consumer's unsettled bytes, which its own node cannot unload. */
    private static final long MAX_UNSETTLED_BYTES = 32 << 20;

    private static final int MEMORY_PART = 8;
    private static final int MIN_SWEEP = 64;
    private final ConsumerChannel channel;
    private final long attachment;
    private final LongAdder dropped;
    private final Map<Long, LocalDelivery> unsettled = new LinkedHashMap<>();
    private long numbers;
    private int sweepAt = MIN_SWEEP;
    private @Nullable LocalConsumer consumer;

    // The consumer's latest pull request (grant) and its number. They need no lock, because
    // ServedMember handles the requests of the consumer's node one at a time.
    private @Nullable PullGrant grant;
    private long grantNumber;

    ServedConsumer(ConsumerChannel channel, long attachment, LongAdder dropped) {
        this.channel = channel;
        this.attachment = attachment;
        this.dropped = dropped;
    }

    void attach(LiveQueue queue, AttachRequest request, ClientContext client) {
        QueueContext shared = queue.shared();
        LocalConsumer.Client standIn =
                new LocalConsumer.Client(
                                client,
                                new Completions(Runnable::run, shared.batches),
                                Math.min(MAX_UNSETTLED_BYTES, shared.memory.limit() / MEMORY_PART),
                                Optional.of(channel.node()),
                                request.seat())
                        .retrying(request.longRetries(), request.longPauses());
        consumer =
                queue.attach(
                        request.spec(),
                        request.id(),
                        request.pulls() ? standIn.pulling() : standIn,
                        Payload.class,
                        this::pass);
        long rank = consumer.rank();
        channel.write(ConsumerChannel.RANK, attachment, out -> out.number(rank));
        consumer.start()
                .ifPresent(
                        start ->
                                channel.write(
                                        ConsumerChannel.START,
                                        attachment,
                                        out -> out.number(start.offset()).flag(start.adjusted())));
        consumer.ended()
                .whenComplete(
                        (none, failure) ->
                                channel.write(
                                        ConsumerChannel.ENDED,
                                        attachment,
                                        out ->
                                                ErrorCodec.write(
                                                        out,
                                                        failure == null
                                                                ? OwnerContext.stopping()
                                                                : failure)));
    }

    LocalConsumer consumer() {
        return Objects.requireNonNull(consumer);
    }

    /** Gives a pull consumer credit. The news of its end follows its deliveries. */
    void grant(long number, int max) {
        grantNumber = number;
        grant = consumer().grant(max);
        grant.ended()
                .whenComplete(
                        (deliveries, failure) ->
                                channel.write(
                                        ConsumerChannel.GRANT_ENDED,
                                        attachment,
                                        out ->
                                                out.flag(failure == null)
                                                        .number(failure == null ? deliveries : 0)));
    }

    void drain(long number) {
        if (grant != null && number == grantNumber) {
            grant.drain();
        }
    }

    private void pass(LocalDelivery delivery) {
        if (!delivery.hasCopy() && channel.isCongested()) {
            dropped.increment();
            return;
        }
        long number = register(delivery);
        long timeout =
                delivery.hasCopy()
                        ? Deadlines.millis(delivery.consumer().live.settings().ackTimeout())
                        : 0;
        Payload payload = delivery.payload();
        boolean receipt = delivery.buffer();
        boolean keyed = delivery.orderingKey().isPresent() && channel.carriesKeys();
        channel.write(
                keyed ? ConsumerChannel.KEYED_DELIVERY : ConsumerChannel.DELIVERY,
                attachment,
                out -> {
                    if (keyed) {
                        out.text(delivery.orderingKey().orElseThrow());
                    }
                    ForwardedDelivery.write(out, number, timeout, receipt, delivery, payload);
                });
        delivery.unload();
    }

    private synchronized long register(LocalDelivery delivery) {
        if (unsettled.size() >= sweepAt) {
            sweep();
        }
        numbers++;
        if (delivery.hasCopy()) {
            unsettled.put(numbers, delivery);
        }
        return numbers;
    }

    /**
     * Forgets the deliveries that are settled or have timed out, and returns whether none is left.
     */
    synchronized boolean sweep() {
        unsettled.values().removeIf(LocalDelivery::isSettled);
        sweepAt = Math.max(MIN_SWEEP, 2 * unsettled.size());
        return unsettled.isEmpty();
    }

    synchronized @Nullable LocalDelivery find(long number, boolean settles) {
        return settles ? unsettled.remove(number) : unsettled.get(number);
    }

    /**
     * Ends the consumer, and takes back the deliveries after the last one that its listener has
     * got.
     */
    void end(ConsumerEnd how, long lastHanded) {
        boolean blameless = how == ConsumerEnd.CRASHED && !holdsAny(lastHanded);
        consumer().end(blameless ? ConsumerEnd.LOST : how);
        List<LocalDelivery> unseen;
        synchronized (this) {
            unseen =
                    unsettled.entrySet().stream()
                            .filter(one -> one.getKey() > lastHanded)
                            .map(Map.Entry::getValue)
                            .toList();
        }
        consumer().live.run(state -> unseen.forEach(state.deliveries()::release));
    }

    private synchronized boolean holdsAny(long lastHanded) {
        return !sweep() && unsettled.keySet().iterator().next() <= lastHanded;
    }
}
