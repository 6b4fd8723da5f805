package io.mpreg.engine.queue.host;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.transaction.Acknowledgement;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.spi.HoldId;
import io.mpreg.engine.queue.spi.client.HoldOutcome;
import io.mpreg.engine.queue.spi.client.HoldPart;
import io.mpreg.engine.queue.spi.client.HoldSummary;
import io.mpreg.engine.queue.spi.client.QueueHolds;
import io.mpreg.engine.queue.state.HeldCopies.Claim;
import io.mpreg.engine.queue.state.HeldCopies.Entry;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The holds in this node's own store, whether or not the node is the home of their queues.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public record OwnHolds(ServedQueues served, HoldWriter writer) implements QueueHolds {

    @Override
    public List<HoldPart> locate(List<Acknowledgement> acknowledgements) {
        return HoldRequest.parts(acknowledgements, queue -> HoldPart.OWN);
    }

    @Override
    public CompletableFuture<Void> hold(Caller caller, HoldId id, HoldPart part) {
        return runIfHere(new HoldRequest(caller, id, part, Optional.empty()));
    }

    @Override
    public CompletableFuture<Void> settle(
            Caller caller, HoldId id, HoldPart part, HoldOutcome outcome) {
        return runIfHere(new HoldRequest(caller, id, part, Optional.of(outcome)));
    }

    @Override
    public CompletableFuture<Void> holdInOrder(Caller caller, HoldId id, HoldPart part) {
        return run(new HoldRequest(caller, id, part, Optional.empty()), true);
    }

    @Override
    public CompletableFuture<Void> settleInOrder(
            Caller caller, HoldId id, HoldPart part, HoldOutcome outcome) {
        return run(new HoldRequest(caller, id, part, Optional.of(outcome)), true);
    }

    private CompletableFuture<Void> runIfHere(HoldRequest request) {
        return request.part().isOwn()
                ? run(request)
                : CompletableFuture.failedFuture(
                        MpregException.of(
                                ErrorCode.UNAVAILABLE,
                                "queue '"
                                        + request.part().queue()
                                        + "' is in this node's former cluster; start the node as a member of it"));
    }

    @Override
    public List<HoldSummary> list(String queue) {
        List<HoldSummary> all = new ArrayList<>();
        for (LiveQueue part : parts(queue)) {
            byId(part)
                    .forEach(
                            (id, held) ->
                                    all.add(
                                            new HoldSummary(
                                                    id, held.size(), held.get(0).hold().since())));
        }
        return all;
    }

    @Override
    public CompletableFuture<Integer> end(String queue, Ulid transaction, HoldOutcome outcome) {
        List<CompletableFuture<Void>> ends = new ArrayList<>();
        List<Claim> ended = new ArrayList<>();
        for (LiveQueue part : parts(queue)) {
            byId(part)
                    .forEach(
                            (id, held) -> {
                                if (id.transaction().equals(transaction)) {
                                    List<Claim> claims = held.stream().map(Entry::claim).toList();
                                    ended.addAll(claims);
                                    ends.add(
                                            writer.settle(
                                                    part,
                                                    Caller.NODE,
                                                    id,
                                                    new LinkedHashSet<>(claims),
                                                    outcome,
                                                    false));
                                }
                            });
        }
        return Futures.allOf(ends).thenApply(stored -> ended.size());
    }

    private List<LiveQueue> parts(String queue) {
        return Stream.concat(
                        Stream.ofNullable(served.own().find(queue)),
                        served.replication().hosted(queue).values().stream())
                .toList();
    }

    private static Map<HoldId, List<Entry>> byId(LiveQueue queue) {
        return queue.call(state -> state.holds().all()).stream()
                .collect(
                        Collectors.groupingBy(
                                one -> one.hold().id(), LinkedHashMap::new, Collectors.toList()));
    }

    /** Runs a request in this node's own store. */
    public CompletableFuture<Void> run(HoldRequest request) {
        return run(request, false);
    }

    private CompletableFuture<Void> run(HoldRequest request, boolean inOrder) {
        String name = request.part().queue();
        OwnQueues own = served.own();
        try {
            own.checkOpen();
            LiveQueue queue = own.find(name);
            // Refuse while the queue's deletion is not yet stored. After a success the coordinator
            // would forget the transaction. A crash could then bring back the queue with the
            // messages that the transaction holds, and nobody would release them.
            own.checkNotDeleting(name);
            return request.runIn(queue, writer, inOrder);
        } catch (MpregException e) {
            return CompletableFuture.failedFuture(e);
        }
    }
}
