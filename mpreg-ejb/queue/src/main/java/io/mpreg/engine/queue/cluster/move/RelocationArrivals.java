package io.mpreg.engine.queue.cluster.move;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.queue.cluster.directory.OwnerContext;
import io.mpreg.engine.queue.cluster.directory.QueueDirectory;
import io.mpreg.engine.queue.definition.QueueHome;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.wire.form.Nothing;
import java.lang.System.Logger;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The copies that this node is receiving, in its own store or in a group that it leads.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class RelocationArrivals {

    private static final Logger LOG = System.getLogger(RelocationArrivals.class.getName());

    private final OwnerContext context;
    private final QueueDirectory directory;

    /** The attempts of which a step is being stored, or a further one is expected. */
    private final Set<Long> active = ConcurrentHashMap.newKeySet();

    /** The copies between two steps. The thread that removes one has it to itself. */
    private final Map<Long, Waiting> waiting = new ConcurrentHashMap<>();

    private record Waiting(String name, RelocationReceiver receiver, Member from, long heardAt) {}

    RelocationArrivals(OwnerContext context, QueueDirectory directory) {
        this.context = context;
        this.directory = directory;
        context.cluster().questions().answerLater(RelocationStep.QUESTION, this::receive);
    }

    /** Returns whether the sender of an attempt may still be at work. */
    boolean isActive(long attempt) {
        return active.contains(attempt);
    }

    boolean isIdle() {
        return active.isEmpty();
    }

    private CompletableFuture<Nothing> receive(Member from, byte[] request) {
        long millis = context.shared().millis();
        return QueueArrivals.whenCurrent(
                        context, () -> store(from, RelocationStep.of(request, millis)))
                .thenApply(stored -> Nothing.VALUE);
    }

    private CompletableFuture<Void> store(Member from, RelocationStep step) {
        long attempt = step.attempt();
        String name = step.batch().definition().name();
        Waiting before = waiting.remove(attempt);
        if (before == null && !(step.batch().first() && active.add(attempt))) {
            return QueueArrivals.refuse(context);
        }
        CompletableFuture<RelocationReceiver> staged =
                before != null
                        ? CompletableFuture.completedFuture(before.receiver)
                        : CompletableFuture.completedFuture(step).thenCompose(this::begin);
        return staged.thenComposeAsync(
                        receiver ->
                                takes(step)
                                        ? receiver.store(step)
                                        : QueueArrivals.<Void>refuse(context),
                        context.workers())
                .whenCompleteAsync(
                        (stored, failure) -> {
                            if (staged.isCompletedExceptionally()) {
                                active.remove(attempt);
                            } else if (failure != null) {
                                end(attempt, staged.join());
                            } else {
                                waiting.put(
                                        attempt,
                                        new Waiting(name, staged.join(), from, context.now()));
                            }
                        },
                        context.workers());
    }

    /*
     * Returns whether a move that has already begun may store its next step here (begin refuses
     * every new move to a stopping node). If this node has started to stop meanwhile, a move into
     * its own store is refused, because the queue would have to move again. A move into a
     * replicated store goes on.
     */
    private boolean takes(RelocationStep step) {
        return step.home().replicated() || !directory.hosts().isLeaving();
    }

    private CompletableFuture<RelocationReceiver> begin(RelocationStep step) {
        QueueHome home = step.home();
        StoredQueue definition =
                step.batch()
                        .definition()
                        .withTransit(
                                new StoredQueue.Transit(
                                        StoredQueue.Transit.Stage.STAGED, step.attempt()));
        if (directory.hosts().isLeaving()) {
            return QueueArrivals.refuse(context);
        }
        if (!home.replicated() && definition.settings().isStream()) {
            context.shared().store.checkRoomForStream(step.offset());
        }
        CompletableFuture<Boolean> created =
                home.replicated()
                        ? context.host().replication().create(home.id(), definition)
                        : CompletableFuture.completedFuture(
                                context.host().own().create(definition.withReplicas(1), null));
        return created.thenApply(
                fresh ->
                        directory.hosted(definition.name()).stream()
                                .filter(
                                        hosted ->
                                                fresh
                                                        && hosted.home().equals(home)
                                                        && hosted.queue()
                                                                .definition()
                                                                .transit()
                                                                .equals(definition.transit()))
                                .findAny()
                                .map(hosted -> new RelocationReceiver(context, hosted))
                                .orElseThrow(
                                        () ->
                                                MpregException.of(
                                                        ErrorCode.UNAVAILABLE,
                                                        "its next home still has an earlier part of it")));
    }

    /** Ends the copies whose attempt has ended, or whose sender is lost or silent. It blocks. */
    void tidy() {
        waiting.forEach(
                (attempt, one) -> {
                    boolean open =
                            context.definitions()
                                    .inRegistry(one.name)
                                    .filter(known -> known.definition().change().open() == attempt)
                                    .isPresent();
                    if ((!open || QueueArrivals.isGone(context, one.from, one.heardAt))
                            && waiting.remove(attempt, one)) {
                        end(attempt, one.receiver);
                    }
                });
    }

    private void end(long attempt, RelocationReceiver receiver) {
        try {
            receiver.discard();
        } catch (MpregException e) {
            LOG.log(Logger.Level.DEBUG, "an unfinished copy of a queue is removed later", e);
        } finally {
            active.remove(attempt);
        }
    }
}
