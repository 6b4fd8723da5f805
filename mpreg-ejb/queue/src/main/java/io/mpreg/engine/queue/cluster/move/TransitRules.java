package io.mpreg.engine.queue.cluster.move;

import io.mpreg.engine.queue.cluster.directory.OwnerContext;
import io.mpreg.engine.queue.definition.KnownQueue;
import io.mpreg.engine.queue.definition.ReplicaChange;
import io.mpreg.engine.queue.host.HostedQueue;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.spi.StoredQueue;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongPredicate;
import java.util.function.UnaryOperator;

/**
 * Ends the transit of a stored queue as the registry has decided. Only a current node applies them:
 * it knows each attempt whose mark it finds.
 *
 * <pre>
 * the attempt is   the sealed original          the staged queue
 * open             ends it, unless its sender is at work
 * switched         waits; at the home, ends it  arrives, serves, and finishes the attempt
 * finished         is deleted                   arrives
 * none of these    serves again, or is merged   is deleted
 * </pre>
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class TransitRules {

    private final OwnerContext context;
    private final LongPredicate isActive;

    /** The names whose definitions this node is changing. */
    private final Set<String> reporting = ConcurrentHashMap.newKeySet();

    /**
     * Creates the rules.
     *
     * @param isActive whether this node is sending or receiving the queue of an attempt
     */
    TransitRules(OwnerContext context, LongPredicate isActive) {
        this.context = context;
        this.isActive = isActive;
    }

    /** Takes the next step for a queue in transit. It blocks. */
    void apply(HostedQueue hosted) {
        StoredQueue.Transit transit = hosted.queue().definition().transit();
        long attempt = transit.attempt();
        if (!context.registry().isWritable()) {
            return;
        }
        Optional<KnownQueue> known =
                context.definitions()
                        .inRegistry(hosted.queue().name())
                        .filter(one -> one.ids().contains(hosted.id()));
        if (known.filter(KnownQueue::provisional).isPresent()) {
            return;
        }
        ReplicaChange change =
                known.map(one -> one.definition().change()).orElse(ReplicaChange.NONE);
        boolean staged = transit.stage() == StoredQueue.Transit.Stage.STAGED;
        boolean won = change.switched() == attempt || change.finished().contains(attempt);
        if (change.open() == attempt) {
            if (!isActive.test(attempt)) {
                report(known.orElseThrow(), state -> state.aborting(attempt));
            }
        } else if (staged && won) {
            open(
                    hosted.queue(),
                    new StoredQueue.Transit(StoredQueue.Transit.Stage.ARRIVED, attempt));
        } else if (staged || change.finished().contains(attempt)) {
            context.host().remove(hosted);
        } else if (!won) {
            open(hosted.queue(), StoredQueue.Transit.NONE);
        } else if (known.orElseThrow().home().equals(hosted.home())) {
            // This is the original of a moved queue. The registry had assigned the queue to the
            // receiver, but has assigned it back here before the receiver confirmed the move, as
            // after the receiver's loss. No confirmation will come, so report the move as not
            // arrived. The original then serves again.
            report(known.orElseThrow(), state -> state.ending(attempt, false));
        }
    }

    /**
     * Tells the registry whether the queue at a switched home is the relocated one. If it is not,
     * its home has lost that.
     */
    void finish(KnownQueue known, LiveQueue served) {
        long attempt = known.definition().change().switched();
        boolean arrived = served.definition().transit().attempt() == attempt;
        report(known, state -> state.ending(attempt, arrived));
    }

    private void open(LiveQueue queue, StoredQueue.Transit transit) {
        queue.changes().storeTransit(transit);
        queue.pins().stay();
        context.shared().definitionChanged(queue.name());
    }

    private void report(KnownQueue known, UnaryOperator<ReplicaChange> edit) {
        // A failed report needs no handling, because the next round reports again.
        if (reporting.add(known.name())) {
            var unused =
                    context.definitions()
                            .maintain(known, present -> present.withChange(edit))
                            .whenComplete((changed, failure) -> reporting.remove(known.name()));
        }
    }
}
