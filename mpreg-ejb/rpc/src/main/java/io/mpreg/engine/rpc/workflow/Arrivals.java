package io.mpreg.engine.rpc.workflow;

import io.mpreg.api.Payload;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.rpc.await.EventMatcher;
import io.mpreg.engine.rpc.graph.EventPlan;
import io.mpreg.engine.rpc.graph.ValuePath;
import io.mpreg.engine.rpc.history.Fact;
import io.mpreg.engine.rpc.history.History;
import io.mpreg.engine.rpc.history.Waits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The messages and time-outs of one workflow's waits, on their way into its history. Not
 * thread-safe.
 */
final class Arrivals {

    private static final CompletableFuture<Boolean> IGNORED =
            CompletableFuture.completedFuture(false);

    private record Pending(Fact.Arrival fact, int size, CompletableFuture<Boolean> stored) {}

    private final History history;
    private final Waits waits;
    private final FactWriter writer;
    private final Watches watches;
    private final long shift;
    private final List<Pending> pending = new ArrayList<>(0);

    Arrivals(History history, Waits waits, FactWriter writer, Watches watches, long shift) {
        this.shift = shift;
        this.history = history;
        this.waits = waits;
        this.writer = writer;
        this.watches = watches;
    }

    private List<Pending> pending(int event) {
        pending.removeIf(one -> history.hasArrived(one.fact.event(), one.fact.messageId()));
        return pending.stream().filter(one -> one.fact.event() == event).toList();
    }

    private boolean takesFacts(int event) {
        return waits.isOpen(event)
                && writer.underWay(Fact.WaitEnd.class).noneMatch(end -> end.event() == event);
    }

    /** Takes a message. The future completes when it is stored, or needs no storing. */
    CompletableFuture<Boolean> offer(int event, UnifiedMessage message, long now) {
        EventPlan plan = history.graph.events().get(event);
        EventMatcher matcher = new EventMatcher(plan);
        String id = message.id().toString();
        long at = Math.min(now, Math.max(history.since, message.timestamp() - shift));
        if (!takesFacts(event)
                || at > waits.expiry(event)
                || history.hasArrived(event, id)
                || !matcher.matches(message)) {
            return IGNORED;
        }
        List<Pending> earlier = pending(event);
        if (earlier.stream().anyMatch(one -> one.fact.messageId().equals(id))
                || Waits.isFull(
                        plan,
                        history.arrivals(event).size() + earlier.size(),
                        waits.bytes(event) + earlier.stream().mapToLong(Pending::size).sum())) {
            // If those writes fail, this message is needed again.
            return Futures.forAll(earlier, Pending::stored).thenApply(stored -> false);
        }
        try {
            Payload value = matcher.value(message);
            Fact.Arrival arrival = new Fact.Arrival(event, at, id);
            CompletableFuture<Boolean> stored = writer.write(arrival, value);
            pending.add(new Pending(arrival, value.size(), stored));
            return stored;
        } catch (ValuePath.Missing e) {
            return writer.write(
                    new Fact.WaitEnd(event, at, plan.unreadable(e).error()), Payload.NULL);
        }
    }

    /** Ends the waits whose time is over, and returns the time at which the next one's is. */
    long expire(long now) {
        long next = Waits.NEVER;
        for (int event = 0; event < history.graph.events().size(); event++) {
            if (takesFacts(event) && pending(event).isEmpty()) {
                long expiry = waits.expiry(event);
                if (expiry <= now && watches.haveOfferedAll(expiry + shift)) {
                    var unused =
                            writer.write(
                                    new Fact.WaitEnd(event, expiry, Optional.empty()),
                                    Payload.NULL);
                } else {
                    next = Math.min(next, expiry);
                }
            }
        }
        return next;
    }
}
