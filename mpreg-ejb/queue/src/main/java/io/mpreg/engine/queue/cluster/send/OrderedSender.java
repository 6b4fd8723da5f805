package io.mpreg.engine.queue.cluster.send;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.queue.QueueInfo;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.cluster.spi.ErrorCodec;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.queue.host.ServedQueues;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.QueueSend;
import io.mpreg.engine.queue.spi.DeliveryTerms;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.queue.spi.SendOrigin;
import io.mpreg.engine.queue.spi.client.OrderedSends;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The ordered sends of a node, which may be alone. Those for another node travel like parked
 * messages: one batch at a time, which ends at its first refusal.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class OrderedSender implements OrderedSends {

    /** The queues of the node or its cluster, by name. */
    public interface Destinations {

        ServedQueues served();

        ParkedSends parking();

        /** Returns whether a name means one queue in the whole cluster. */
        boolean isShared(String name);

        Optional<QueueSettings> settings(String name);

        /** Pins a queue if it is in this node's own store. */
        @Nullable LiveQueue pinOwn(String name);

        /**
         * Starts a send.
         *
         * @param drive true for a blocking caller, whose thread may do the write
         */
        CompletableFuture<SendReceipt> send(
                String name, QueueSend send, SendOptions options, boolean drive);
    }

    private static final String CONTENT_TYPE = "application/vnd.mpreg.held";

    private static final DeliveryTerms ONCE =
            new DeliveryTerms(
                    Guarantee.EXACTLY_ONCE,
                    0,
                    0,
                    DeliveryTerms.NEVER,
                    Optional.empty(),
                    Optional.empty(),
                    1);

    private final Destinations queues;
    private final Function<String, CompletableFuture<Optional<QueueInfo>>> info;
    private final Executor workers;
    private final Map<String, SendForwarder> forwarding = new ConcurrentHashMap<>();

    /** The last offer to each shared queue, whose owner takes one batch of a node at a time. */
    private final Map<String, CompletableFuture<?>> offers = new ConcurrentHashMap<>();

    /** Creates the sends of a node, with a function that asks the owner of a queue about it. */
    public OrderedSender(
            Destinations queues, Function<String, CompletableFuture<Optional<QueueInfo>>> info) {
        this.queues = queues;
        this.info = info;
        this.workers = queues.served().shared().workers;
    }

    @Override
    public int replicas(String queue) {
        return queues.settings(queue).map(QueueSettings::replicas).orElse(0);
    }

    @Override
    public @Nullable CompletableFuture<SendReceipt> writeHere(Send send) {
        LiveQueue own = queues.parking().isAhead(send.queue()) ? null : queues.pinOwn(send.queue());
        try {
            return own == null ? null : write(own, send);
        } catch (MpregException refused) {
            // The local queue has refused the direct write. Null makes the caller send the message
            // through offer, which reports the reason.
            return null;
        }
    }

    private static CompletableFuture<SendReceipt> write(LiveQueue pinned, Send send) {
        return pinned.pins().unpinAfter(() -> plain(send).writeTo(pinned, SendOrigin.HERE, false));
    }

    private static QueueSend plain(Send send) {
        QueueSend plain =
                new QueueSend(
                        send.id(),
                        send.content(),
                        send.terms(),
                        send.ownLife(),
                        !send.moveKey().isEmpty(),
                        "",
                        send.moveKey(),
                        send.repeatAfterMs(),
                        send.additional());
        return send.once() ? plain.once() : plain;
    }

    @Override
    public CompletableFuture<Taken> offer(Collection<Send> sends) {
        List<Send> batch = new ArrayList<>();
        long bytes = 0;
        for (Send send : sends) {
            batch.add(send);
            bytes += send.content().size();
            if (batch.size() == MAX_BATCH || bytes >= BATCH_BYTES) {
                break;
            }
        }
        return CompletableFuture.completedFuture(batch)
                .thenCompose(
                        all ->
                                begin(
                                        all.get(0).queue(),
                                        all.get(0).creator(),
                                        all.stream().map(OrderedSender::item).toList()))
                .thenApply(OrderedSender::summary)
                .exceptionally(failure -> new Taken(List.of(), refusal(failure), 0));
    }

    private static Optional<MpregException> refusal(Throwable failure) {
        return Optional.of(ErrorCodec.typed(failure));
    }

    private CompletableFuture<List<SendOutcome>> begin(
            String name, @Nullable Permissions creator, List<SendBatch.Item> batch) {
        if (replicas(name) == 0) {
            // The queue is unknown here. Send the first message alone on the ordinary path, which
            // creates the queue or finds that it does not exist.
            return writeAll(
                    name, batch.subList(0, 1), new SendOptions(creator != null, creator, false));
        }
        if (!queues.isShared(name)) {
            return writeAll(name, batch, SendOptions.PLAIN);
        }
        SendBatch ordered = new SendBatch(name, 0, 0, true, batch);
        CompletableFuture<Boolean> over = new CompletableFuture<>();
        CompletableFuture<?> before = offers.put(name, over);
        return (before == null
                        ? queues.parking().offer(ordered)
                        : before.thenComposeAsync(done -> queues.parking().offer(ordered), workers))
                .whenComplete(
                        (taken, failure) -> {
                            offers.remove(name, over);
                            over.complete(true);
                        });
    }

    private CompletableFuture<List<SendOutcome>> writeAll(
            String name, List<SendBatch.Item> batch, SendOptions options) {
        List<CompletableFuture<SendOutcome>> outcomes = new ArrayList<>();
        try {
            for (SendBatch.Item item : batch) {
                outcomes.add(
                        queues.send(name, item.send(), options, false)
                                .handle(OrderedSender::outcome));
            }
        } catch (MpregException refused) {
            outcomes.add(CompletableFuture.completedFuture(new SendOutcome(null, refused, false)));
        }
        return Futures.allOf(outcomes)
                .thenApply(all -> outcomes.stream().map(CompletableFuture::join).toList());
    }

    private static SendOutcome outcome(SendReceipt receipt, @Nullable Throwable failure) {
        if (failure == null) {
            return SendOutcome.of(receipt);
        }
        MpregException refusal = ErrorCodec.typed(failure);
        return new SendOutcome(null, refusal, refusal.code() == ErrorCode.UNAVAILABLE);
    }

    /** Returns the result of an offer from the outcomes of its sends. */
    private static Taken summary(List<SendOutcome> outcomes) {
        List<SendReceipt> stored =
                outcomes.stream()
                        .takeWhile(one -> one.receipt() != null)
                        .map(one -> Objects.requireNonNull(one.receipt()))
                        .toList();
        List<SendOutcome> rest = outcomes.subList(stored.size(), outcomes.size());
        int uncertain = 0;
        for (int i = 0; i < rest.size(); i++) {
            if (rest.get(i).uncertain() || rest.get(i).receipt() != null) {
                uncertain = i + 1;
            }
        }
        return new Taken(stored, rest.stream().findFirst().map(SendOutcome::refusal), uncertain);
    }

    /** Returns a send as a part of a batch. */
    private static SendBatch.Item item(Send send) {
        return new SendBatch.Item(plain(send), send.repeat());
    }

    /*
     * Wraps a send for a holding queue. That queue deduplicates it itself,
     * because a duplicate might reach the target only after the target's window has closed.
     */
    @Override
    public Send wrap(String holdingQueue, Send send) {
        QueueSend wrapped = wrapped(send.queue(), item(send));
        return new Send(
                holdingQueue, send.id(), wrapped.content(), wrapped.terms(), true, null, false);
    }

    private static QueueSend wrapped(String queue, SendBatch.Item item) {
        byte[] bytes = BinaryWriter.record(out -> item.write(out.text(queue)));
        QueueSend send = item.send();
        return new QueueSend(
                send.id(),
                Parking.wrapped(send.content(), Headers.NONE, new Payload(CONTENT_TYPE, bytes)),
                send.terms().guarantee() == Guarantee.EXACTLY_ONCE || send.isOnce()
                        ? ONCE
                        : DeliveryTerms.PLAIN,
                true);
    }

    @Override
    public CompletableFuture<Integer> forward(String holdingQueue, Optional<String> successor) {
        return CompletableFuture.completedFuture(holdingQueue)
                .thenCompose(name -> forwardOldest(name, successor));
    }

    private CompletableFuture<Integer> forwardOldest(String name, Optional<String> successor) {
        LiveQueue queue = queues.served().find(name);
        if (queue == null || queue.isClosed() || queue.isFrozen()) {
            forwarding.remove(name);
            return CompletableFuture.completedFuture(0);
        }
        SendForwarder known = forwarding.get(name);
        SendForwarder forwarder =
                known != null && known.queue == queue ? known : new SendForwarder(queue, workers);
        forwarding.put(name, forwarder);
        return forwarder
                .forward(new ArrivalRoute(successor))
                .thenApply(SendForwarder.Round::removed);
    }

    /** The way of held messages to their queue, or to another holding queue. */
    private final class ArrivalRoute implements SendForwarder.Route {
        private final Optional<String> successor;

        ArrivalRoute(Optional<String> successor) {
            this.successor = successor;
        }

        @Override
        public CompletableFuture<List<SendOutcome>> offer(
                String queue, List<SendBatch.Item> items) {
            return successor.isEmpty()
                    ? begin(queue, null, items)
                    : begin(
                            successor.get(),
                            null,
                            items.stream()
                                    .map(
                                            item ->
                                                    new SendBatch.Item(
                                                            wrapped(queue, item), item.repeat()))
                                    .toList());
        }

        @Override
        public CompletableFuture<?> divert(QueueSend dead) {
            return queues.send(
                    QueueEngineSettings.UNROUTABLE,
                    dead,
                    new SendOptions(true, null, false),
                    false);
        }
    }

    @Override
    public CompletableFuture<Long> depth(String queue) {
        return CompletableFuture.completedFuture(queue)
                .thenCompose(info)
                .thenApply(found -> found.map(OrderedSender::depth).orElseGet(() -> absent(queue)));
    }

    private static long depth(QueueInfo queue) {
        return queue.stats().depth() + queue.stats().inFlight();
    }

    private long absent(String queue) {
        if (replicas(queue) > 0) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE, "queue '" + queue + "' has no owner now; try again");
        }
        return 0;
    }
}
