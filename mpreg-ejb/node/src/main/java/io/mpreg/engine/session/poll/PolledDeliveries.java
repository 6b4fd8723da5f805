package io.mpreg.engine.session.poll;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.Refusal;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.memory.RecentMap;
import io.mpreg.engine.queue.spi.client.NodeDelivery;
import io.mpreg.engine.session.core.SessionHost;
import io.mpreg.engine.session.spi.DeliveryReceipt;
import io.mpreg.engine.session.spi.ReceiptUse;
import io.mpreg.engine.time.Deadlines;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * The deliveries that this node has handed to polls, by their receipts.
 *
 * <p><b>Bounds.</b> They have a {@link UserQuota}, beyond which consumers take no more. The latest
 * {@value #REMEMBERED} used receipts are told from outdated ones.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class PolledDeliveries {
    private static final int REMEMBERED = 16_384;

    /** The time for which a receipt outlasts its deadline, which the queue's node alone judges. */
    private static final long GRACE_MS = 5_000;

    final UserQuota quota;
    private final SessionHost host;
    private final Map<Ulid, PolledDelivery> held = new ConcurrentHashMap<>();
    private final Set<Ulid> used =
            Collections.synchronizedSet(RecentMap.setOfLastAdded(REMEMBERED));

    PolledDeliveries(SessionHost host) {
        this.host = host;
        this.quota = new UserQuota(host, "unacknowledged messages of workers");
    }

    int size() {
        return held.size();
    }

    /** Returns the monotonic time in milliseconds. */
    long now() {
        return TimeUnit.NANOSECONDS.toMillis(host.platform().clock().nanos());
    }

    PolledDelivery add(NodeDelivery delivery, Permissions user, Set<PolledDelivery> siblings) {
        PolledDelivery one =
                new PolledDelivery(
                        new DeliveryReceipt(host.node().node(), host.ulids().next()),
                        delivery,
                        user,
                        siblings);
        one.deadline = Deadlines.after(now(), delivery.ackTimeout());
        quota.add(user, one.bytes);
        siblings.add(one);
        held.put(one.receipt.id(), one);
        return one;
    }

    void forget(PolledDelivery one) {
        if (held.remove(one.receipt.id(), one)) {
            one.siblings.remove(one);
            quota.release(one.user, one.bytes);
        }
    }

    /** Returns a delivery to its queue on behalf of a worker that has not got it. */
    void giveBack(PolledDelivery one, Refusal refusal) {
        forget(one);
        // If this fails, the queue takes it back after its timeout.
        var unused = one.delivery.nack(refusal);
    }

    /** Forgets the deliveries that their queues have taken back. */
    void sweep(Set<PolledDelivery> deliveries) {
        long overdue = now() - GRACE_MS;
        for (PolledDelivery one : deliveries) {
            if (one.deadline < overdue || one.delivery.isSettled()) {
                forget(one);
            }
        }
    }

    CompletionStage<Boolean> extend(PolledDelivery one, Duration time) {
        CompletionStage<Boolean> extended = one.delivery.extend(time);
        one.deadline = Deadlines.after(now(), time);
        return extended;
    }

    /** Uses receipts, and returns a future for each, which fails with the reason of a refusal. */
    List<CompletableFuture<Void>> use(
            Permissions caller, List<DeliveryReceipt> receipts, ReceiptUse use) {
        List<NodeDelivery> batch = new ArrayList<>();
        CompletableFuture<BitSet> acknowledged = new CompletableFuture<>();
        List<CompletableFuture<Void>> outcomes = new ArrayList<>();
        for (DeliveryReceipt receipt : receipts) {
            try {
                PolledDelivery one = find(caller, receipt);
                CompletionStage<Boolean> done;
                if (use instanceof ReceiptUse.Extend extension) {
                    done = extend(one, extension.time());
                } else if (use instanceof ReceiptUse.Reject rejection) {
                    // An invalid rejection throws, and leaves the receipt valid.
                    done = settled(one, one.delivery.nack(rejection.refusal()));
                } else {
                    int place = batch.size();
                    batch.add(one.delivery);
                    done = settled(one, acknowledged.thenApply(all -> all.get(place)));
                }
                outcomes.add(
                        done.thenAccept(PolledDeliveries::requireInTime).toCompletableFuture());
            } catch (MpregException e) {
                outcomes.add(CompletableFuture.failedFuture(e));
            }
        }
        var unused =
                CompletableFuture.completedFuture(batch)
                        .thenCompose(NodeDelivery::ackAll)
                        .handle(
                                (all, failure) ->
                                        failure == null
                                                ? acknowledged.complete(all)
                                                : acknowledged.completeExceptionally(failure));
        return outcomes;
    }

    private CompletionStage<Boolean> settled(PolledDelivery one, CompletionStage<Boolean> outcome) {
        used.add(one.receipt.id());
        forget(one);
        return outcome.whenComplete(
                (inTime, failure) -> {
                    if (failure != null || !inTime) {
                        used.remove(one.receipt.id());
                    }
                });
    }

    private PolledDelivery find(Permissions caller, DeliveryReceipt receipt) {
        PolledDelivery one = held.get(receipt.id());
        if (one == null) {
            throw used.contains(receipt.id())
                    ? MpregException.of(
                            ErrorCode.CONFLICT,
                            "the receipt has been used already, to acknowledge or reject its message")
                    : outdated();
        }
        if (!one.user.caller().principal().equals(caller.caller().principal())) {
            throw caller.deny(
                    Action.CONSUME, one.delivery.queue(), "the receipt belongs to another user");
        }
        return one;
    }

    private static void requireInTime(boolean inTime) {
        if (!inTime) {
            throw outdated();
        }
    }

    private static MpregException outdated() {
        return DeliveryReceipt.outdated(
                "it has timed out or was used long ago, or its queue or node has moved or restarted");
    }
}
