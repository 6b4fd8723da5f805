package io.mpreg.engine.rpc.workflow;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.engine.rpc.archive.ArchiveBlock;
import io.mpreg.engine.rpc.archive.EndedWorkflow;
import io.mpreg.engine.rpc.history.Fact;
import io.mpreg.engine.rpc.history.FactRecord;
import io.mpreg.engine.rpc.history.StoredCall;
import io.mpreg.engine.rpc.peer.MoveStep;
import io.mpreg.engine.rpc.peer.MoveStep.Answer;
import io.mpreg.engine.time.Timers;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The target's side of {@link OutgoingMoves}. A request's record is stored after its facts, so it
 * is there whole or not at all. A <em>receipt</em> keeps its result until the source has removed
 * the request, which it would otherwise offer again.
 *
 * <p><b>Threads.</b> Thread-safe. {@link #take} may wait for room in the store. The lock of
 * submissions guards the offers.
 */
final class IncomingMoves {

    /** The time after which a try without a further step is given up. */
    static final Duration PATIENCE = Duration.ofSeconds(30);

    private static final long TRANSIT_MS = 500;

    /** A request that collects its events, but is not stored yet. */
    private static final class Offer {
        final WorkflowHandle resident;
        final MoveStep step;
        Timers.@Nullable Timer expiry;
        boolean adopting;

        Offer(WorkflowHandle resident, MoveStep step) {
            this.resident = resident;
            this.step = step;
        }
    }

    private final WorkflowStore store;
    private final Admission open;
    private final ResultIndex results;
    private final Activations activations;
    private final Object submissions;
    private final BiConsumer<WorkflowHandle, MpregException> forget;
    private final Map<String, Offer> offers = new HashMap<>();

    IncomingMoves(
            Admission open,
            ResultIndex results,
            Activations activations,
            Object submissions,
            BiConsumer<WorkflowHandle, MpregException> forget) {
        this.store = activations.store;
        this.open = open;
        this.results = results;
        this.activations = activations;
        this.submissions = submissions;
        this.forget = forget;
    }

    /** Takes a receipt that an earlier period has left. */
    void recover(long ref, FactRecord receipt) {
        if (answerFor(receipt.requestId(), receipt.since()) == Answer.TAKEN) {
            results.retain(receipt.requestId(), ref);
        } else {
            store.discard(ref);
        }
    }

    CompletableFuture<Answer> take(MoveStep step, String from, boolean welcome) {
        return switch (step.kind()) {
            case OFFER -> offer(step, welcome);
            case FACT -> addFact(current(step), step.record());
            case ADOPT -> adopt(current(step), from, lead(step));
            case RELEASE -> results.release(step.requestId()).thenApply(any -> Answer.TAKEN);
            case ARCHIVE ->
                    welcome
                            ? results.adopt(ArchiveBlock.decode(step.record()).shifted(lead(step)))
                                    .thenApply(IncomingMoves::answer)
                            : CompletableFuture.completedFuture(Answer.REFUSED);
            case RESULT ->
                    welcome
                            ? addResult(step.record(), lead(step))
                            : CompletableFuture.completedFuture(Answer.REFUSED);
        };
    }

    /**
     * Returns the milliseconds by which this store's clock is ahead of the source's, unless the way
     * here explains them.
     */
    private long lead(MoveStep step) {
        long lead = store.now() - step.sentAt();
        return Math.abs(lead) <= TRANSIT_MS ? 0 : lead;
    }

    /** Ends an earlier try, so that the answer stays true. */
    private Answer answerFor(String id, long since) {
        synchronized (submissions) {
            Offer earlier = offers.get(id);
            if (earlier != null && !giveUp(earlier)) {
                throw interrupted();
            }
            Optional<Long> known =
                    Optional.ofNullable(open.find(id))
                            .map(one -> one.since)
                            .or(() -> results.find(id).map(EndedWorkflow::since));
            store.requireOpen();
            return known.map(one -> one == since ? Answer.TAKEN : Answer.REFUSED)
                    .orElse(Answer.CONTINUE);
        }
    }

    private CompletableFuture<Answer> offer(MoveStep step, boolean welcome) {
        StoredCall call = StoredCall.read(step.record());
        WorkflowHandle resident = new WorkflowHandle(call, store.origin(call.origin()));
        List<Watch> waits =
                activations.watchesOf(resident, LoadedCall.of(call, store.services), any -> true);
        resident.storing = new PendingStore();
        resident.begun = true;
        resident.offered = true;
        resident.uncertainUntil = step.uncertainUntil();
        synchronized (submissions) {
            Answer answer = answerFor(resident.id, resident.since);
            if (answer != Answer.CONTINUE || !welcome) {
                return CompletableFuture.completedFuture(
                        answer == Answer.TAKEN ? answer : Answer.REFUSED);
            }
            try {
                open.admit(
                        resident,
                        waits.stream().mapToLong(Watch::bytes).sum(),
                        store.services.own().permissions().limits());
            } catch (MpregException full) {
                store.services
                        .counts()
                        .warn(resident.id, "has not moved yet: " + full.getMessage());
                return CompletableFuture.completedFuture(Answer.REFUSED);
            }
            Offer offer = new Offer(resident, step);
            offers.put(resident.id, offer);
            renew(offer);
            return activations
                    .watches
                    .begin(resident, waits)
                    .thenApply(listening -> Answer.CONTINUE);
        }
    }

    private Offer current(MoveStep step) {
        synchronized (submissions) {
            Offer offer = offers.get(step.requestId());
            if (offer == null || offer.step.attempt() != step.attempt() || offer.adopting) {
                throw interrupted();
            }
            offer.adopting = step.kind() == MoveStep.Kind.ADOPT;
            renew(offer);
            return offer;
        }
    }

    private void renew(Offer offer) {
        Timers.cancel(offer.expiry);
        offer.expiry = offer.adopting ? null : store.later(PATIENCE, () -> giveUp(offer));
    }

    private CompletableFuture<Answer> addFact(Offer offer, Payload fact) {
        return store.append(fact)
                .thenApply(
                        ref -> {
                            synchronized (submissions) {
                                if (offer.equals(offers.get(offer.resident.id))) {
                                    offer.resident.addFact(ref);
                                    return Answer.CONTINUE;
                                }
                            }
                            store.discard(ref);
                            throw interrupted();
                        });
    }

    private CompletableFuture<Answer> adopt(Offer offer, String from, long lead) {
        WorkflowHandle resident = offer.resident;
        CompletableFuture<?> shifted =
                lead == 0
                        ? CompletableFuture.completedFuture(true)
                        : store.append(resident, new Fact.Shift(store.now(), lead))
                                .thenAccept(resident::addFact);
        return shifted.thenComposeAsync(
                        any -> store.append(resident, new Fact.Receipt(store.now(), from)),
                        store::onWorker)
                .thenComposeAsync(
                        receipt -> {
                            results.retain(resident.id, receipt);
                            return store.append(offer.step.record());
                        },
                        store::onWorker)
                .whenCompleteAsync(
                        (ref, failure) -> {
                            synchronized (submissions) {
                                offer.adopting = false;
                                if (failure == null) {
                                    offers.remove(resident.id);
                                    resident.offered = false;
                                    activations.begin(resident, ref, null);
                                } else {
                                    var unused = results.release(resident.id);
                                    giveUp(offer);
                                }
                            }
                        },
                        store::onWorker)
                .thenApply(ref -> Answer.TAKEN);
    }

    /** Returns false if it is too late. */
    private boolean giveUp(Offer offer) {
        synchronized (submissions) {
            if (!offer.adopting && offers.remove(offer.resident.id, offer)) {
                Timers.cancel(offer.expiry);
                Arrays.stream(offer.resident.facts()).forEach(store::discard);
                forget.accept(offer.resident, interrupted());
            }
            return !offer.adopting;
        }
    }

    private CompletableFuture<Answer> addResult(Payload sent, long lead) {
        FactRecord result = FactRecord.decode(sent);
        String id = result.requestId();
        Fact.End end = ((Fact.End) result.fact()).shifted(lead);
        Payload stored =
                lead == 0 ? sent : new FactRecord(id, result.since(), end, result.value()).encode();
        Answer answer = answerFor(id, result.since());
        return answer == Answer.CONTINUE
                ? results.adopt(id, result.since(), end, stored).thenApply(IncomingMoves::answer)
                : CompletableFuture.completedFuture(answer);
    }

    private static Answer answer(boolean taken) {
        return taken ? Answer.TAKEN : Answer.REFUSED;
    }

    static MpregException interrupted() {
        return MpregException.of(
                ErrorCode.UNAVAILABLE, "the workflow is moving here from another node; try again");
    }
}
