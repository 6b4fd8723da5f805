package io.mpreg.engine.queue.cluster.send;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.engine.cluster.spi.ErrorCodec;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.queue.capacity.BoundedCounter;
import io.mpreg.engine.queue.cluster.directory.FullQueues;
import io.mpreg.engine.queue.cluster.directory.OwnerContext;
import io.mpreg.engine.queue.cluster.directory.QueueCreation;
import io.mpreg.engine.queue.cluster.directory.QueueDirectory;
import io.mpreg.engine.queue.cluster.directory.QueueLoads;
import io.mpreg.engine.queue.cluster.directory.QueueLocation;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.QueueArguments;
import io.mpreg.engine.queue.live.QueueSend;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The sends of this node to the queues of the cluster. A send to a queue in the node's own store is
 * written at once; any other joins the line of its queue.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class ForwardedSends {
    /** Half of the sends among which a replicated queue recognises a repeat. */
    private static final int MAX_IN_FLIGHT = 16_384;

    /** Open sends may use a quarter of the node's memory. */
    private static final int MEMORY_PART = 4;

    private static final long RETRY_AFTER_MS = 100;
    private static final Duration LINGER = Duration.ofSeconds(3);

    final QueueDirectory directory;
    final QueueCreation creation;
    final SendCarrier carrier;
    private final FullQueues full;
    final Parking parking;
    final AtomicLong epochs;
    final AtomicInteger inFlight = new AtomicInteger();
    final LongAdder repeated = new LongAdder();
    final LongAdder refused = new LongAdder();
    private final LongAdder forwarded = new LongAdder();
    private final OwnerContext context;
    private final QueueLoads loads;
    private final BoundedCounter openBytes;
    private final Map<String, SendLine> lines = new ConcurrentHashMap<>();
    private volatile boolean closed;

    public ForwardedSends(
            OwnerContext context,
            QueueDirectory directory,
            QueueCreation creation,
            QueueLoads loads) {
        this.context = context;
        this.directory = directory;
        this.creation = creation;
        this.loads = loads;
        this.epochs = new AtomicLong(context.cluster().self().incarnation() >>> 2);
        this.full = new FullQueues(context, directory);
        this.carrier = new SendCarrier(context, directory, full);
        this.parking = new Parking(context, directory, creation, carrier);
        this.openBytes = new BoundedCounter(context.shared().memory.limit() / MEMORY_PART);
        directory.watch(
                name -> Optional.ofNullable(lines.get(name)).ifPresent(line -> line.loop().wake()));
    }

    /**
     * Sends a message. The result completes on a thread of the node.
     *
     * @param drive true for a blocking caller, whose thread may do the write
     */
    public CompletableFuture<SendReceipt> send(
            String queue, QueueSend send, SendOptions options, boolean drive) {
        LiveQueue own =
                lines.containsKey(queue) || parking.isAhead(queue) ? null : directory.pinOwn(queue);
        if (own != null) {
            return own.pins().unpinAfter(() -> options.write(send, own, drive));
        }
        OpenSend open = new OpenSend(send, options, context.now());
        admit(queue, open.bytes, options.admitted());
        loads.sent(queue);
        if (!context.isSelf(directory.locate(queue).owner())) {
            context.shared().events.passed("queue.forwarded", queue, send.id(), send.content());
        }
        while (!lines.computeIfAbsent(queue, name -> new SendLine(this, context, name)).add(open)) {
            Thread.onSpinWait();
        }
        return open.outcome;
    }

    /**
     * Throws if this node knows that a send would be refused now, here or by its queue.
     *
     * @param park true if the sender has asked for parking
     */
    public void checkRoom(String queue, int size, boolean park, Supplier<QueueSend> send) {
        QueueLocation location = directory.locate(queue);
        Member owner = location.owner();
        LiveQueue served = directory.served(queue);
        if ((served == null || location.replicated()) && !hasMemory(queue, size)) {
            throw lackOfMemory(queue);
        }
        if ((owner == null || parking.isAhead(queue))
                && (park || context.settings().parks(queue))
                && send.get().terms().guarantee() != Guarantee.FIRE_AND_FORGET) {
            parking.checkSpace(queue, send.get());
            return;
        }
        if (location.state() == QueueLocation.State.AWAY) {
            refused.increment();
            throw location.refusal(queue, false);
        }
        parking.checkRoom(queue);
        if (served != null && !served.writer().hasRoom(size)) {
            served.writer().checkRoom(send.get());
        } else if (served == null && owner != null) {
            full.check(owner, queue, send);
        }
    }

    private boolean hasMemory(String queue, int bytes) {
        return hasShare(queue) && context.memory().hasRoom(bytes);
    }

    /* Sends for queues without an owner leave half of the memory to those that can go on. */
    private boolean hasShare(String queue) {
        return openBytes.taken() < openBytes.limit() / 2
                || (!openBytes.isFull()
                        && (directory.locate(queue).owner() != null || !directory.has(queue)));
    }

    private void admit(String queue, int bytes, boolean admitted) {
        if (closed) {
            throw OwnerContext.stopping();
        }
        if (!directory.has(queue)) {
            QueueArguments.check(queue);
        }
        if (admitted) {
            context.memory().add(bytes);
        } else if (!hasShare(queue) || !context.memory().reserve(bytes)) {
            throw lackOfMemory(queue);
        }
        openBytes.force(bytes);
    }

    private MpregException lackOfMemory(String queue) {
        refused.increment();
        return MpregLimitException.refusal(
                "the message for queue '"
                        + queue
                        + "' does not fit into the memory for sends that wait for other nodes (a quarter of mpreg.node.memory); wait for receipts before sending more",
                openBytes.limit(),
                RETRY_AFTER_MS);
    }

    /** Waits for a queue that an earlier send is about to create. */
    public void awaitCreation(String queue) {
        context.await(
                context.workers()
                        .until(
                                () -> directory.has(queue) || !lines.containsKey(queue),
                                context.settings().ownerWait()));
    }

    public Parking parking() {
        return parking;
    }

    /** Returns whether no send waits in a line. */
    public boolean isIdle() {
        return openBytes.taken() == 0;
    }

    /**
     * Frees the state of closed queues, deletes unused parking queues, and announces full queues.
     */
    public void tidy() {
        carrier.tidy();
        parking.tidy();
        full.reviewAll();
    }

    /** Reports each metric with its name. */
    public void metrics(
            BiConsumer<String, Supplier<? extends Number>> registry, LongSupplier refusedEarlier) {
        registry.accept("queue.cluster.forwarded", forwarded::sum);
        registry.accept("queue.cluster.repeated", repeated::sum);
        registry.accept("queue.cluster.refused", () -> refused.sum() + refusedEarlier.getAsLong());
        registry.accept("queue.cluster.parked", parking::size);
    }

    /** Waits a moment for the open sends. */
    public void drain() {
        context.awaitDone(context.workers().until(this::isIdle, LINGER), LINGER);
    }

    /** Parks or fails the open sends. */
    public void close() {
        closed = true;
        lines.values().forEach(line -> line.loop().wakeHere());
    }

    boolean isClosed() {
        return closed;
    }

    boolean allowsMoreInFlight() {
        return inFlight.get() < MAX_IN_FLIGHT;
    }

    void retire(String queue, SendLine line) {
        lines.remove(queue, line);
    }

    void confirm(OpenSend send, SendReceipt receipt) {
        forwarded.increment();
        release(send);
        send.outcome.complete(receipt);
    }

    void fail(OpenSend send, MpregException failure) {
        release(send);
        send.outcome.completeExceptionally(failure);
    }

    void park(String queue, OpenSend send) {
        // Parking that was asked for can gather a long backlog, which has to wait for room.
        parking.park(queue, send.item(!send.options.park() && !context.settings().parks(queue)))
                .whenComplete(
                        (receipt, failure) -> {
                            if (failure == null) {
                                confirm(send, send.send.receipt(receipt.durability(), true));
                            } else {
                                fail(send, ErrorCodec.typed(failure));
                            }
                        });
    }

    private void release(OpenSend send) {
        openBytes.release(send.bytes);
        context.memory().release(send.bytes);
    }
}
