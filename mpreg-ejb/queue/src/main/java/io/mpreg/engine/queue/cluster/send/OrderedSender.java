package io.mpreg.engine.queue.cluster.send;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.queue.QueueInfo;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.cluster.spi.ErrorCodec;
import io.mpreg.engine.queue.host.ServedQueues;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.QueueSend;
import io.mpreg.engine.queue.live.WriteResult;
import io.mpreg.engine.queue.spi.DeliveryTerms;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.queue.spi.SendOrigin;
import io.mpreg.engine.queue.spi.client.OrderedSends;
import io.mpreg.engine.queue.state.Copy;
import io.mpreg.engine.queue.state.QueueContents;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import io.mpreg.wire.transaction.RefusalKind;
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

    /**
     * The progress of one holding queue since this node has begun to serve it.
     *
     * @param limit the size of the next batch, so that little is read for a queue with little room
     * @param inherited the leading messages that an earlier owner may have forwarded
     * @param uncertain the leading messages that this node may have forwarded
     */
    private record Progress(LiveQueue queue, int limit, int inherited, int uncertain) {

        Progress after(int moved, int doubtful) {
            return new Progress(
                    queue,
                    Math.max(1, Math.min(MAX_BATCH, 2 * moved)),
                    Math.max(0, inherited - moved),
                    Math.max(uncertain - moved, doubtful));
        }
    }

    private final Destinations queues;
    private final Function<String, CompletableFuture<Optional<QueueInfo>>> info;
    private final Executor workers;
    private final Map<String, Progress> forwarding = new ConcurrentHashMap<>();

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
            // An offer tells the reason.
            return null;
        }
    }

    private static CompletableFuture<SendReceipt> write(LiveQueue pinned, Send send) {
        return pinned.pins().unpinAfter(() -> plain(send).writeTo(pinned, SendOrigin.HERE, false));
    }

    private static QueueSend plain(Send send) {
        return new QueueSend(
                send.id(),
                send.content(),
                send.terms(),
                send.ownLife(),
                !send.moveKey().isEmpty(),
                "",
                send.moveKey(),
                send.repeatAfterMs(),
                false);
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
                .thenCompose(this::begin)
                .exceptionally(failure -> new Taken(List.of(), refusal(failure), 0));
    }

    private static Optional<MpregException> refusal(Throwable failure) {
        return Optional.of(ErrorCodec.typed(failure));
    }

    private CompletableFuture<Taken> begin(List<Send> batch) {
        Send first = batch.get(0);
        String name = first.queue();
        if (replicas(name) == 0) {
            // Only an ordinary send creates a queue, or knows that there is none.
            SendOptions options = new SendOptions(first.creator() != null, first.creator(), false);
            return taken(List.of(queues.send(name, plain(first), options, false)));
        }
        if (!queues.isShared(name)) {
            return writeAll(batch);
        }
        CompletableFuture<Boolean> over = new CompletableFuture<>();
        CompletableFuture<?> before = offers.put(name, over);
        return (before == null
                        ? queues.parking().offer(batch)
                        : before.thenComposeAsync(done -> queues.parking().offer(batch), workers))
                .whenComplete(
                        (taken, failure) -> {
                            offers.remove(name, over);
                            over.complete(true);
                        });
    }

    private CompletableFuture<Taken> writeAll(List<Send> batch) {
        List<CompletableFuture<SendReceipt>> writes = new ArrayList<>();
        try {
            for (Send send : batch) {
                writes.add(queues.send(send.queue(), plain(send), SendOptions.PLAIN, false));
            }
        } catch (MpregException refused) {
            writes.add(CompletableFuture.failedFuture(refused));
        }
        return taken(writes);
    }

    private static CompletableFuture<Taken> taken(List<CompletableFuture<SendReceipt>> writes) {
        List<CompletableFuture<SendOutcome>> outcomes =
                writes.stream().map(write -> write.handle(OrderedSender::outcome)).toList();
        return Futures.allOf(outcomes)
                .thenApply(all -> summary(outcomes.stream().map(CompletableFuture::join).toList()));
    }

    private static SendOutcome outcome(SendReceipt receipt, @Nullable Throwable failure) {
        if (failure == null) {
            return SendOutcome.of(receipt);
        }
        MpregException refusal = ErrorCodec.typed(failure);
        return new SendOutcome(null, refusal, refusal.code() == ErrorCode.UNAVAILABLE);
    }

    /** Returns the result of an offer from the outcomes of its sends. */
    static Taken summary(List<SendOutcome> outcomes) {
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
    static SendBatch.Item item(Send send) {
        return new SendBatch.Item(plain(send), send.repeat());
    }

    /* The holding queue deduplicates what its queue would, which may be too late to do so. */
    @Override
    public Send wrap(String holdingQueue, Send send) {
        byte[] bytes = BinaryWriter.record(out -> item(send).write(out.text(send.queue())));
        return new Send(
                holdingQueue,
                send.id(),
                Parking.wrapped(send.content(), new Payload(CONTENT_TYPE, bytes)),
                isExact(send.terms()) ? ONCE : DeliveryTerms.PLAIN,
                true,
                null,
                false);
    }

    private static boolean isExact(DeliveryTerms terms) {
        return terms.guarantee() == Guarantee.EXACTLY_ONCE;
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
        Progress known = forwarding.get(name);
        Progress progress =
                known != null && known.queue == queue
                        ? known
                        : new Progress(
                                queue, 1, Math.min(MAX_BATCH, queue.call(QueueContents::depth)), 0);
        forwarding.put(name, progress);
        List<Send> batch = oldest(progress);
        return batch.isEmpty()
                ? CompletableFuture.completedFuture(0)
                : offer(successor.map(next -> wrapAll(next, batch)).orElse(batch))
                        .thenComposeAsync(taken -> settle(progress, batch.get(0), taken), workers);
    }

    private List<Send> wrapAll(String holdingQueue, List<Send> sends) {
        return sends.stream()
                .map(
                        send ->
                                send.repeat()
                                        ? wrap(holdingQueue, send).repeated()
                                        : wrap(holdingQueue, send))
                .toList();
    }

    private static List<Send> oldest(Progress progress) {
        LiveQueue queue = progress.queue;
        List<Send> batch = new ArrayList<>();
        long bytes = 0;
        for (Copy copy : queue.call(held -> QueueContents.oldest(held, progress.limit))) {
            MessageContent content =
                    Objects.requireNonNullElseGet(copy.cached(), () -> queue.read(copy.ref()));
            BinaryReader in = BinaryReader.record(content.payload().bytes());
            String target = in.text();
            SendBatch.Item item = SendBatch.Item.read(in, 0);
            QueueSend send = item.send();
            // A replicated queue takes a repeat even if it is full, so a mere guess is avoided.
            boolean repeat =
                    item.repeat()
                            || batch.size() < progress.uncertain
                            || (batch.size() < progress.inherited && !isExact(send.terms()));
            batch.add(
                    new Send(
                            target,
                            send.id(),
                            send.content(),
                            send.terms(),
                            send.ownLife(),
                            null,
                            repeat));
            bytes += copy.size();
            if (bytes >= BATCH_BYTES) {
                break;
            }
        }
        return batch;
    }

    private CompletableFuture<Integer> settle(Progress progress, Send oldest, Taken taken) {
        MpregException refusal = taken.refusal().orElse(null);
        if (!taken.stored().isEmpty()
                || refusal == null
                || !RefusalKind.isFinal(
                        refusal, ErrorCode.FORBIDDEN, ErrorCode.CONFLICT, ErrorCode.PROTOCOL)) {
            return remove(progress, taken.stored().size(), taken.uncertain());
        }
        String reason = "queue '" + oldest.queue() + "' has refused it: " + refusal.getMessage();
        return queues.send(
                        QueueEngineSettings.UNROUTABLE,
                        QueueSend.dead(oldest.id(), oldest.content(), reason),
                        new SendOptions(true, null, false),
                        false)
                .thenComposeAsync(buried -> remove(progress, 1, 0), workers);
    }

    /* The next batch waits for the removal, so that a crash repeats one at most. */
    private CompletableFuture<Integer> remove(Progress progress, int count, int uncertain) {
        forwarding.put(progress.queue.name(), progress.after(count, uncertain));
        if (count == 0) {
            return CompletableFuture.completedFuture(0);
        }
        WriteResult removed = new WriteResult();
        progress.queue.call(
                removed,
                held -> {
                    QueueContents.removeOldest(held, count);
                    return count;
                });
        return removed.thenApply(stored -> count);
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
