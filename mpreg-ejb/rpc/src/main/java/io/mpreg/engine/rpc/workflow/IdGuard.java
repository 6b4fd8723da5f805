package io.mpreg.engine.rpc.workflow;

import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.engine.cluster.spi.Belonging;
import io.mpreg.engine.rpc.history.WorkflowView;
import io.mpreg.engine.rpc.history.WorkflowView.Trouble;
import io.mpreg.engine.rpc.peer.WorkflowPeers;
import io.mpreg.engine.rpc.run.RequestIdentity;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Holds back the workflows of a node's own store while another store may have their ids. A node
 * that knows that it was forgotten <em>doubts</em> each until it has compared it with the others.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class IdGuard {
    static final Trouble UNCOMPARED =
            new Trouble(
                    "it may have been started again while a node was forgotten",
                    "it goes on when all nodes have answered");
    private static final Trouble UNSURE =
            new Trouble(
                    "its node reaches no majority, which may have forgotten the node and started the workflow again",
                    "start the other nodes; if they are gone for good, run 'mpreg cluster recover'");

    private record Held(long since, Runnable resume) {}

    private final WorkflowServices services;
    private final boolean own;
    private final LongSupplier clock;
    private final Map<WorkflowHandle, Held> held = new ConcurrentHashMap<>();
    private final Map<WorkflowHandle, Trouble> doubted = new ConcurrentHashMap<>();

    /** The review for which the doubted workflows were listed. */
    private volatile long listedFor;

    private volatile boolean wasSure;

    /**
     * Creates the guard of a store.
     *
     * @param own false for the replicated store, which is never forgotten
     */
    IdGuard(WorkflowServices services, boolean own, LongSupplier clock) {
        this.services = services;
        this.own = own;
        this.clock = clock;
    }

    private Optional<WorkflowPeers> peers() {
        return own && services.peers().isDone()
                ? Optional.of(services.peers().join())
                : Optional.empty();
    }

    /** Returns the reason for which a workflow must not go on now. */
    Optional<Trouble> trouble(WorkflowHandle resident) {
        // A lease brings the note of a review, so it is read first.
        Belonging belonging = peers().map(WorkflowPeers::belonging).orElse(Belonging.SURE);
        if (belonging == Belonging.SURE && !wasSure && services.peers().isDone()) {
            wasSure = true;
        }
        boolean waits =
                belonging != Belonging.SURE
                        && (belonging == Belonging.RETURNING || resident.onPurpose)
                        && (wasSure || !resident.submittedHere)
                        && isGuarded(resident)
                        && RequestIdentity.nodeOf(resident.id).isEmpty();
        return waits ? Optional.of(UNSURE) : doubt(resident);
    }

    Optional<Trouble> doubt(WorkflowHandle resident) {
        long review = review();
        if (review == 0) {
            return Optional.empty();
        }
        return review != listedFor && isGuarded(resident)
                ? Optional.of(UNCOMPARED)
                : Optional.ofNullable(doubted.get(resident));
    }

    /** Answers as {@link WorkflowPeers#idReview} does, for this store. */
    long review() {
        return peers().map(WorkflowPeers::idReview).orElse(0L);
    }

    /* Kept signals and listeners do no harm twice. */
    static boolean isGuarded(WorkflowHandle resident) {
        return !WorkflowFunctions.serves(resident.origin.kind());
    }

    /** Returns whether a workflow is held back, and then runs an action at the end of the hold. */
    boolean holds(WorkflowHandle resident, Runnable resume) {
        boolean holds = trouble(resident).isPresent();
        if (holds) {
            held.merge(
                    resident,
                    new Held(clock.getAsLong(), resume),
                    (first, next) -> new Held(first.since, resume));
        }
        return holds;
    }

    /** Resumes the workflows whose holds are over, and reports those that have waited long. */
    void releaseDue() {
        long now = clock.getAsLong();
        held.forEach(
                (resident, hold) -> {
                    Optional<Trouble> trouble = trouble(resident);
                    if (trouble.isEmpty()) {
                        if (held.remove(resident, hold)) {
                            hold.resume.run();
                        }
                    } else if (!resident.stuck && now - hold.since >= WorkflowView.STUCK_MS) {
                        // This excludes forget, after which nothing would remove the mark.
                        held.computeIfPresent(
                                resident,
                                (same, present) -> {
                                    services.counts().mark(resident, trouble.map(Trouble::text));
                                    return present;
                                });
                    }
                });
    }

    /** Returns the doubted workflows, which at the beginning of a review are all open ones. */
    List<WorkflowHandle> doubted(long review, Collection<WorkflowHandle> open) {
        if (review != listedFor) {
            open.stream().filter(IdGuard::isGuarded).forEach(one -> doubted.put(one, UNCOMPARED));
            listedFor = review;
        }
        return List.copyOf(doubted.keySet());
    }

    void explain(WorkflowHandle resident, Trouble doubt) {
        doubted.replace(resident, doubt);
    }

    void trust(WorkflowHandle resident) {
        doubted.remove(resident);
    }

    /** Ends a hold without its action; returns false if there is none. */
    boolean forget(WorkflowHandle resident) {
        return held.remove(resident) != null;
    }
}
