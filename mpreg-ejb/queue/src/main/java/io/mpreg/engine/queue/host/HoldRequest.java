package io.mpreg.engine.queue.host;

import io.mpreg.api.transaction.Acknowledgement;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.spi.HoldId;
import io.mpreg.engine.queue.spi.client.DeliveryIds;
import io.mpreg.engine.queue.spi.client.HoldOutcome;
import io.mpreg.engine.queue.spi.client.HoldPart;
import io.mpreg.engine.queue.state.HeldCopies;
import io.mpreg.engine.queue.state.HeldCopies.Claim;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A request to hold or settle a part of a transaction. Its components are part of the protocol
 * between nodes.
 *
 * @param outcome empty for a hold
 */
public record HoldRequest(Caller caller, HoldId id, HoldPart part, Optional<HoldOutcome> outcome) {

    /**
     * Groups the acknowledgements that need a hold by queue.
     *
     * @param stores names the store of a queue
     */
    public static List<HoldPart> parts(List<Acknowledgement> all, UnaryOperator<String> stores) {
        Map<String, List<Acknowledgement>> byQueue = new LinkedHashMap<>();
        for (Acknowledgement one : all) {
            if (!DeliveryIds.isUntracked(one.delivery())) {
                byQueue.computeIfAbsent(one.queue(), queue -> new ArrayList<>()).add(one);
            }
        }
        List<HoldPart> parts = new ArrayList<>(byQueue.size());
        byQueue.forEach((queue, own) -> parts.add(new HoldPart(queue, stores.apply(queue), own)));
        return parts;
    }

    /**
     * Runs the request in its queue, which is null if the store has none for good.
     *
     * @param inOrder true to wait only until the writes have their place in the store
     */
    public CompletableFuture<Void> runIn(
            @Nullable LiveQueue queue, HoldWriter writer, boolean inOrder) {
        if (queue != null) {
            return outcome.isPresent()
                    ? writer.settle(queue, caller, id, claims(), outcome.get(), inOrder)
                    : writer.hold(queue, caller, id, claims(), inOrder);
        }
        return outcome.isPresent() || part.acknowledgements().isEmpty()
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.failedFuture(
                        HeldCopies.notInFlight(
                                part.queue(), part.acknowledgements().get(0).messageId()));
    }

    private Set<Claim> claims() {
        Set<Claim> claims = new LinkedHashSet<>();
        for (Acknowledgement one : part.acknowledgements()) {
            claims.add(new Claim(DeliveryIds.number(one.delivery()), one.messageId()));
        }
        return claims;
    }
}
