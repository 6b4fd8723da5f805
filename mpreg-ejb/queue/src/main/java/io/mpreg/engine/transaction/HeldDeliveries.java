package io.mpreg.engine.transaction;

import io.mpreg.api.MpregException;
import io.mpreg.api.transaction.Acknowledgement;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.cluster.spi.ErrorCodec;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.queue.spi.HoldId;
import io.mpreg.engine.queue.spi.client.HoldOutcome;
import io.mpreg.engine.queue.spi.client.HoldPart;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The deliveries that one transaction acknowledges, as long as their queues may hold them. Each
 * queue is asked by itself, so one that is away delays no other.
 *
 * <p><b>Threads.</b> Thread-safe. Its monitor is never held during a call of the queues.
 */
final class HeldDeliveries {
    /** The deliveries of one queue. */
    private static final class Unsettled {
        final String store;
        final List<Acknowledgement> acknowledgements = new ArrayList<>(1);

        /** Whether the answer to a settlement is outstanding. */
        boolean asked;

        Unsettled(String store) {
            this.store = store;
        }

        HoldPart part(String queue) {
            return new HoldPart(queue, store, acknowledgements);
        }
    }

    private final HoldId id;
    private final Caller sender;
    private final TransactionServices services;
    private final Map<String, Unsettled> byQueue = new LinkedHashMap<>();

    HeldDeliveries(HoldId id, Caller sender, TransactionServices services) {
        this.id = id;
        this.sender = sender;
        this.services = services;
    }

    /** Adds deliveries whose note is stored. */
    synchronized void add(HoldPart part) {
        byQueue.computeIfAbsent(part.queue(), any -> new Unsettled(part.store()))
                .acknowledgements
                .addAll(part.acknowledgements());
    }

    synchronized List<HoldPart> parts() {
        return byQueue.entrySet().stream().map(one -> one.getValue().part(one.getKey())).toList();
    }

    /** Leaves the settling to another node. */
    synchronized void abandon() {
        byQueue.clear();
    }

    synchronized boolean isSettled() {
        return byQueue.isEmpty();
    }

    /** Adds and holds deliveries, waits until every queue has answered, and throws a refusal. */
    void hold(List<HoldPart> parts) {
        parts.forEach(this::add);
        CompletableFuture<Void> all = Futures.forAll(parts, this::hold);
        if (!all.isDone()) {
            services.store().drive();
        }
        services.members().questions.await(all);
    }

    private CompletableFuture<Void> hold(HoldPart part) {
        return part.isOwn()
                ? services.holds().holdInOrder(sender, id, part)
                : services.holds().hold(sender, id, part);
    }

    /**
     * Settles the deliveries of the queues that are not being asked. The callbacks may run on a
     * thread of the store.
     *
     * @param settled runs when the last queue has settled, unless it does so at once
     * @param failed receives the failure of a queue, which the next call asks again
     * @return true if the last queue has settled at once
     */
    boolean settle(HoldOutcome outcome, Runnable settled, Consumer<MpregException> failed) {
        boolean atOnce = false;
        for (HoldPart part : ask()) {
            CompletableFuture<Void> answer =
                    part.isOwn()
                            ? services.holds().settleInOrder(sender, id, part, outcome)
                            : services.holds().settle(sender, id, part, outcome);
            if (answer.isDone() && !answer.isCompletedExceptionally()) {
                atOnce = answered(part.queue(), null);
                continue;
            }
            var unused =
                    answer.whenComplete(
                            (done, failure) -> {
                                if (answered(part.queue(), failure)) {
                                    settled.run();
                                } else if (failure != null) {
                                    failed.accept(ErrorCodec.typed(failure));
                                }
                            });
        }
        return atOnce;
    }

    private synchronized List<HoldPart> ask() {
        List<HoldPart> parts = new ArrayList<>(1);
        byQueue.forEach(
                (queue, one) -> {
                    if (!one.asked) {
                        one.asked = true;
                        parts.add(one.part(queue));
                    }
                });
        return parts;
    }

    /** Notes the answer of a queue, and returns whether all are settled. */
    private synchronized boolean answered(String queue, @Nullable Throwable failure) {
        byQueue.computeIfPresent(
                queue,
                (name, one) -> {
                    one.asked = false;
                    return failure == null ? null : one;
                });
        return byQueue.isEmpty();
    }
}
