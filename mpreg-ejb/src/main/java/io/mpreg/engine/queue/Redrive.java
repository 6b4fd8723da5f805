package io.mpreg.engine.queue;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.queue.cluster.send.SendOptions;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.QueueContext;
import io.mpreg.engine.queue.live.QueueSend;
import io.mpreg.engine.queue.live.WriteResult;
import io.mpreg.engine.queue.spi.DeadLetterJob;
import io.mpreg.engine.queue.spi.DeliveryTerms;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.StoredHead;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.state.Copy;
import io.mpreg.engine.queue.state.DeadLetters;
import io.mpreg.engine.time.Deadlines;
import io.mpreg.engine.time.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Resends dead letters in batches at a limited rate, until all are sent or the target is full. Any
 * other early end is a failure that says how far the redrive has come.
 *
 * <p>Within one store a dead letter and its new message change places in one write. Otherwise the
 * letter is removed after the target has stored it, and has a key by which the target recognises it
 * if that removal gets lost.
 *
 * <p><b>Threads.</b> Used by one thread at a time: first the caller, then the node's workers.
 */
final class Redrive implements Runnable, DeadLetterJob {

    /** The rate of a redrive without a limit. */
    static final double UNLIMITED = Double.POSITIVE_INFINITY;

    private static final int WINDOW = 64;
    private static final double NANOS = 1e9;
    private static final long MIN_WAIT_NANOS = 5_000_000;

    private final LiveQueue queue;
    private final QueuePlacement placement;
    private final String to;
    private final QueueContext shared;
    private final List<DeadLetters.Dead> all;
    private final double perSecond;
    private final CompletableFuture<Integer> outcome = new CompletableFuture<>();
    private final long began;
    private int begun;
    private boolean discards;

    /** True if a dead letter may have reached the target although it is not counted as done. */
    private boolean uncertain;

    private final AtomicInteger done = new AtomicInteger();
    private volatile boolean cancelled;
    private volatile @Nullable MpregException failure;

    Redrive(
            QueuePlacement placement,
            LiveQueue queue,
            String to,
            List<DeadLetters.Dead> all,
            double perSecond) {
        this.queue = queue;
        this.placement = placement;
        this.to = to;
        this.shared = queue.shared();
        this.all = all;
        this.perSecond = perSecond;
        this.began = shared.platform.clock().nanos();
    }

    /** Makes this job drop its dead letters instead of resending them. */
    Redrive discarding() {
        discards = true;
        return this;
    }

    @Override
    public int total() {
        return all.size();
    }

    @Override
    public int done() {
        return done.get();
    }

    @Override
    public Optional<MpregException> failure() {
        return Optional.ofNullable(failure);
    }

    @Override
    public void cancel() {
        cancelled = true;
    }

    @Override
    public void awaitReplicas() {
        shared.store.awaitReplicas();
    }

    @Override
    public CompletableFuture<Integer> begin() {
        run();
        return outcome;
    }

    long timeoutMs() {
        return Deadlines.after(StoreWait.TIMEOUT_MS, (long) (all.size() / perSecond * 1_000));
    }

    @Override
    public void run() {
        while (begun < all.size() && failure == null && !cancelled) {
            if (queue.isClosed() || queue.isLeaving()) {
                failure =
                        MpregException.of(
                                ErrorCode.UNAVAILABLE,
                                "the queue was deleted or has left this node");
                break;
            }
            int count = Math.min(allowed(), Math.min(WINDOW, all.size() - begun));
            if (count <= 0) {
                long passed = shared.platform.clock().nanos() - began;
                long wait = Math.max(MIN_WAIT_NANOS, (long) (begun / perSecond * NANOS) - passed);
                shared.workers.after(Duration.ofNanos(wait), this);
                return;
            }
            // A dead letter that is under way is in no queue, so a move has to wait for it.
            if (!queue.pins().beginJob()) {
                shared.workers.after(Scheduler.POLL, this);
                return;
            }
            List<Resend> moving = some(all.subList(begun, begun + count));
            begun += count;
            shared.store.drive();
            CompletableFuture<Void> stored = Futures.forAll(moving, Resend::outcome);
            if (!stored.isDone()) {
                stored.whenComplete(
                        (ok, failed) -> {
                            moving.forEach(this::finish);
                            queue.pins().endJob();
                            shared.workers.execute(this);
                        });
                return;
            }
            moving.forEach(this::finish);
            queue.pins().endJob();
        }
        end(failure);
    }

    private void end(@Nullable MpregException why) {
        if (why == null || (done() > 0 && isFull(why) && !uncertain)) {
            outcome.complete(done());
        } else if (done() == 0 && !uncertain) {
            outcome.completeExceptionally(begun == 0 ? queue.moving() : why);
        } else {
            MpregException stop = stopped(why);
            failure = stop;
            outcome.completeExceptionally(stop);
        }
    }

    private static boolean isFull(MpregException why) {
        return why.code() == ErrorCode.LIMIT_REACHED || why.code() == ErrorCode.STORAGE_FULL;
    }

    private MpregException stopped(MpregException why) {
        Map<String, Object> details = new LinkedHashMap<>(why.details());
        details.putIfAbsent("queue", queue.name());
        details.put(discards ? "discarded" : "redriven", done());
        details.put("remaining", total() - done());
        details.put("uncertain", uncertain);
        return MpregException.of(
                why.code(),
                "the "
                        + (discards ? "removal" : "redrive")
                        + " of the dead letters of queue '"
                        + queue.name()
                        + "' has stopped after "
                        + done()
                        + " of "
                        + total()
                        + ": "
                        + why.getMessage()
                        + ". Repeat it for the rest",
                details,
                why);
    }

    private int allowed() {
        if (perSecond == UNLIMITED) {
            return WINDOW;
        }
        double passed = (shared.platform.clock().nanos() - began) / NANOS;
        return (int) Math.min(WINDOW, Math.floor(passed * perSecond) + 1 - begun);
    }

    private List<Resend> some(List<DeadLetters.Dead> some) {
        List<Resend> moving = new ArrayList<>();
        for (DeadLetters.Dead dead : some) {
            if (!queue.call(state -> state.deadLetters().remove(dead))) {
                continue;
            }
            try {
                moving.add(
                        discards
                                ? removing(dead, CompletableFuture.completedFuture(true))
                                : send(dead));
            } catch (MpregException e) {
                failure = e;
                restore(dead);
                break;
            }
        }
        return moving;
    }

    private Resend send(DeadLetters.Dead dead) {
        if (to.equals(queue.name())) {
            return resend(dead, queue);
        }
        LiveQueue own = placement.pinOwn(to);
        if (own != null) {
            Resend resend;
            try {
                resend = resend(dead, own);
            } catch (RuntimeException e) {
                own.unpin();
                throw e;
            }
            var unused = own.pins().unpinAfter(resend::sent);
            return resend;
        }
        Copy copy = dead.copy();
        // A due time keeps the target's delay from applying.
        QueueSend send =
                new QueueSend(
                        copy.id(),
                        queue.read(copy.ref()),
                        terms(copy, shared.millis(), DeliveryTerms.NEVER),
                        false,
                        true,
                        "",
                        key(dead),
                        false);
        return removing(dead, placement.send(to, send, SendOptions.PLAIN, false));
    }

    /* Every leader finds the same key. Its first character sets it apart from the ids of senders. */
    private String key(DeadLetters.Dead dead) {
        Copy copy = dead.copy();
        return "\0"
                + queue.name()
                + '/'
                + copy.id()
                + '/'
                + copy.ref()
                + '/'
                + copy.group()
                + '/'
                + dead.cause().diedAt();
    }

    /** Removes a dead letter once its send is confirmed. */
    private Resend removing(DeadLetters.Dead dead, CompletableFuture<?> sent) {
        return new Resend(
                dead,
                sent,
                sent.thenCompose(
                        receipt -> {
                            WriteResult removed = new WriteResult();
                            queue.call(
                                    removed,
                                    state -> {
                                        state.discardDead(dead.copy());
                                        return true;
                                    });
                            return removed;
                        }));
    }

    private static DeliveryTerms terms(Copy copy, long due, long expires) {
        DeliveryTerms terms = copy.terms();
        // Only a stream keeps a FIRE_AND_FORGET message. Its dead letter must not get lost now.
        boolean unkept = terms.guarantee() == Guarantee.FIRE_AND_FORGET;
        return new DeliveryTerms(
                        unkept ? Guarantee.AT_LEAST_ONCE : terms.guarantee(),
                        terms.priority(),
                        due,
                        expires,
                        terms.orderingKey(),
                        terms.dedupeId(),
                        terms.requiredAcks())
                .canonical();
    }

    private Resend resend(DeadLetters.Dead dead, LiveQueue target) {
        Copy copy = dead.copy();
        MessageContent content = queue.read(copy.ref());
        long now = queue.shared().millis();

        long expires = DeliveryTerms.NEVER;
        if (target.settings().timeToLive().isPresent()) {
            expires = Deadlines.after(now, target.settings().timeToLive().get());
        }
        DeliveryTerms again = terms(copy, 0, expires);
        // A copy that returns to its own queue goes only to its own group.
        boolean home = target == queue && copy.group() >= 0;
        long groups = home ? 1L << copy.group() : target.receivers();
        StoredHead head = new StoredHead(target.number(), copy.id(), now, again, groups);
        // An append to a stream cannot take the place of a dead letter in the same write.
        if (target.shared().store != shared.store
                || (target != queue && target.stream().isPresent())) {
            return removing(
                    dead, target.writer().resendOnce(new StoredMessage(head, content), key(dead)));
        }
        StoredMessage.Replaced replaced = new StoredMessage.Replaced(copy.ref(), copy.group());
        CompletableFuture<SendReceipt> sent =
                target.writer()
                        .resend(
                                new StoredMessage(head, content, Optional.of(replaced)),
                                // Must precede any acknowledgement, or the dead letter could come
                                // back.
                                () -> queue.run(state -> state.discardDead(copy)));
        return new Resend(dead, sent, sent);
    }

    private void finish(Resend one) {
        try {
            one.outcome.join();
            done.incrementAndGet();
        } catch (CompletionException e) {
            MpregException why = StoreWait.failure(e);
            boolean sent = !one.sent.isCompletedExceptionally();
            if (!sent) {
                restore(one.dead);
            }
            uncertain |= sent || Boolean.TRUE.equals(why.details().get("uncertain"));
            failure = why;
        }
    }

    private void restore(DeadLetters.Dead dead) {
        queue.run(state -> state.deadLetters().restore(dead));
    }

    /** A dead letter under way; its outcome includes its removal. */
    private record Resend(
            DeadLetters.Dead dead, CompletableFuture<?> sent, CompletableFuture<?> outcome) {}
}
