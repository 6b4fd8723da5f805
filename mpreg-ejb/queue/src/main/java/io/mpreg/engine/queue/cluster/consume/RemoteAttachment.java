package io.mpreg.engine.queue.cluster.consume;

import io.mpreg.api.MpregException;
import io.mpreg.api.stream.StreamStart;
import io.mpreg.concurrent.CooperativeTask;
import io.mpreg.engine.cluster.spi.ErrorCodec;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.queue.cluster.directory.OwnerContext;
import io.mpreg.engine.queue.spi.client.ConsumerEnd;
import io.mpreg.engine.queue.spi.client.PullGrant;
import io.mpreg.engine.queue.state.ConsumerState.Seat;
import io.mpreg.engine.time.Timers;
import io.mpreg.wire.bin.BinaryReader;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The stay of a consumer at another node. It buffers the deliveries, keeps them from timing out
 * meanwhile, and passes them to the listener one by one.
 *
 * <p><b>Threads.</b> Thread-safe. The listener runs on its client's executor.
 */
final class RemoteAttachment implements OwnerAttachment, CooperativeTask {
    private static final int DELIVERIES_PER_TURN = 1024;

    /**
     * The number of waiting deliveries beyond which FIRE_AND_FORGET ones, which need no credit, are
     * dropped.
     */
    private static final int MAX_URGENT = 4096;

    private static final Duration REFUSED = Duration.ofMillis(250);
    private static final long MAX_RENEWAL_MILLIS = 60_000;
    final OwnerLink link;
    final long number;
    final ConsumerRequest request;
    private final OwnerContext context;
    private final LongAdder dropped;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private volatile boolean accepted;
    private volatile long rank;
    private volatile Optional<StreamStart> start = Optional.empty();
    private volatile boolean abandoned;

    /** The last rejection after which the owner has taken back the later deliveries. */
    volatile ForwardedDelivery.Recall recall = ForwardedDelivery.Recall.NONE;

    // Guarded by this.
    private final ArrayDeque<ForwardedDelivery> waiting = new ArrayDeque<>();
    private long lastHanded;
    private boolean running;
    private boolean renewing;
    private boolean detached;
    private @Nullable ForwardedGrant grant;

    /** Ends the grant, once the listener has had the deliveries that came before that news. */
    private @Nullable Runnable afterDeliveries;

    /** Held from the moment a delivery is taken until its listener has returned. */
    private final ReentrantLock listening;

    RemoteAttachment(
            OwnerContext context,
            OwnerLink link,
            long number,
            ConsumerRequest request,
            ReentrantLock listening,
            LongAdder dropped) {
        this.context = context;
        this.link = link;
        this.number = number;
        this.request = request;
        this.listening = listening;
        this.dropped = dropped;
    }

    /** Asks the owner, and returns a future of its answer. */
    CompletableFuture<Boolean> attach(Seat seat) {
        link.attachments.put(number, this);
        AttachRequest attach =
                new AttachRequest(
                        request.id(),
                        request.spec().autoAck(false),
                        request.client().context().caller(),
                        seat,
                        request.client().pulls(),
                        request.client().longRetries(),
                        request.client().longPauses());
        CompletableFuture<Boolean> answer =
                link.ask(
                        ConsumerChannel.ATTACH,
                        number,
                        out -> out.sized(AttachRequest.FORM.toBytes(attach)));
        Timers.Timer timer =
                context.workers()
                        .after(context.settings().ownerWait(), () -> answer.complete(false));
        return answer.whenComplete(
                (taken, failure) -> {
                    timer.cancel();
                    accepted = failure == null && taken;
                    if (!accepted) {
                        fail(failure == null ? link.unavailable() : ErrorCodec.typed(failure));
                    }
                });
    }

    @Override
    public Member owner() {
        return link.owner;
    }

    @Override
    public boolean isAccepted() {
        return accepted;
    }

    @Override
    public long rank() {
        return rank;
    }

    void ranked(long given) {
        rank = given;
    }

    @Override
    public Optional<StreamStart> start() {
        return start;
    }

    void started(StreamStart given) {
        start = Optional.of(given);
    }

    @Override
    public CompletableFuture<Void> ended() {
        return ended;
    }

    @Override
    public void request(int deliveries) {
        link.tell(ConsumerChannel.CREDIT, number, out -> out.number(deliveries));
    }

    /* The read-ahead is a negative CREDIT entry, and a pause is one of 0. */
    @Override
    public CompletionStage<Boolean> readAhead(int deliveries) {
        return link.ask(
                ConsumerChannel.CREDIT,
                number,
                out -> out.number(Integer.toUnsignedLong(~deliveries)));
    }

    @Override
    public PullGrant grant(int max) {
        ForwardedGrant made;
        synchronized (this) {
            long next = grant == null ? 1 : grant.number() + 1;
            made = new ForwardedGrant(link, number, next, new CompletableFuture<>());
            grant = made;
        }
        made.send(max);
        return made;
    }

    /**
     * Takes the owner's word that the grant has ended.
     *
     * @param answered false if the queue is leaving the owner
     */
    void grantEnded(boolean answered, int deliveries) {
        Runnable ending;
        synchronized (this) {
            CompletableFuture<Integer> result = Objects.requireNonNull(grant).ended();
            ending =
                    answered
                            ? () -> result.complete(deliveries)
                            : () -> result.completeExceptionally(link.unavailable());
            if (running) {
                afterDeliveries = ending;
                return;
            }
        }
        ending.run();
    }

    @Override
    public CompletableFuture<?> end(ConsumerEnd how) {
        boolean lost = how == ConsumerEnd.LOST || how == ConsumerEnd.CRASHED;
        long last;
        synchronized (this) {
            detached = true;
            abandoned = abandoned || lost;
            last = lastHanded;
            waiting.forEach(delivery -> context.memory().release(delivery.bytes()));
            waiting.clear();
        }
        link.attachments.remove(number);
        if (!lost) {
            return link.ask(
                    ConsumerChannel.DETACH, number, out -> out.text(how.name()).number(last));
        }
        link.tell(ConsumerChannel.DETACH, number, out -> out.text(how.name()).number(last));
        return CompletableFuture.completedFuture(true);
    }

    void fail(MpregException why) {
        end(ConsumerEnd.LOST);
        ended.completeExceptionally(why);
    }

    /** Returns whether the owner takes back all deliveries. */
    boolean isAbandoned() {
        return abandoned;
    }

    boolean isStopping() {
        return context.shared().stopping.get();
    }

    long now() {
        return context.now();
    }

    void delivered(Optional<String> orderingKey, BinaryReader in) {
        ForwardedDelivery delivery = new ForwardedDelivery(this, orderingKey, in);
        synchronized (this) {
            if (detached) {
                return;
            }
            if (delivery.timeout == 0
                    && (waiting.size() >= Math.max(MAX_URGENT, request.spec().prefetch())
                            || context.shared().memory.isShort())) {
                dropped.increment();
                return;
            }
            context.memory().add(delivery.bytes());
            waiting.add(delivery);
            renewLater(delivery);
            if (running) {
                return;
            }
            running = true;
        }
        context.shared().batches.wake(() -> resume(this));
    }

    private synchronized void renewLater(ForwardedDelivery delivery) {
        if (!renewing && delivery.timeout > 0) {
            renewing = true;
            context.workers()
                    .after(
                            Duration.ofMillis(
                                    Math.min(MAX_RENEWAL_MILLIS, delivery.timeout / 3 + 1)),
                            this::renew);
        }
    }

    private void renew() {
        List<ForwardedDelivery> all;
        synchronized (this) {
            renewing = false;
            all = List.copyOf(waiting);
        }
        for (ForwardedDelivery delivery : all) {
            delivery.renew();
            renewLater(delivery);
        }
    }

    @Override
    public boolean resume(Runnable turn) {
        try {
            request.client().context().callbacks().execute(turn);
            return true;
        } catch (RuntimeException e) {
            // The executor has refused the task; each server has its own exception for that. End
            // the attachment after a pause, so that other consumers get its deliveries.
            context.workers().after(REFUSED, () -> fail(link.unavailable()));
            return false;
        }
    }

    @Override
    public boolean step() {
        for (int i = 0; i < DELIVERIES_PER_TURN; i++) {
            listening.lock();
            try {
                ForwardedDelivery next = take();
                if (next != null) {
                    next.hand(context.shared().events);
                    continue;
                }
            } finally {
                listening.unlock();
            }
            endGrant();
            return false;
        }
        return true;
    }

    private void endGrant() {
        Runnable ending = null;
        if (request.client().pulls()) {
            synchronized (this) {
                // The consumer must get all deliveries of a pull request (grant) before it is told
                // that the request has ended. If another delivery task has started meanwhile, it
                // may still have deliveries to pass on, so that task reports the end.
                if (!running) {
                    ending = afterDeliveries;
                    afterDeliveries = null;
                }
            }
        }
        if (ending != null) {
            ending.run();
        }
    }

    private synchronized @Nullable ForwardedDelivery take() {
        ForwardedDelivery next = waiting.poll();
        if (next == null) {
            running = false;
        } else {
            lastHanded = next.number;
            context.memory().release(next.bytes());
        }
        return next;
    }
}
