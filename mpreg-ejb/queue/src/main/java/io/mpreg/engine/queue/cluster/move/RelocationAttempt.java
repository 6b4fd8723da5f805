package io.mpreg.engine.queue.cluster.move;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.queue.Durability;
import io.mpreg.engine.cluster.spi.ErrorCodec;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.queue.cluster.directory.OwnerContext;
import io.mpreg.engine.queue.definition.KnownQueue;
import io.mpreg.engine.queue.definition.QueueHome;
import io.mpreg.engine.queue.definition.ReplicaChange;
import io.mpreg.engine.queue.host.HostedQueue;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.state.QueueContents;
import io.mpreg.engine.queue.v050.OlderOwners;
import java.lang.System.Logger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to give a queue of this node another home. It opens the attempt in the registry,
 * copies the queue to a new home, seals the original, copies the rest, and switches the home. The
 * original stays whole, and {@link TransitRules} take over from any point at which the attempt
 * ends.
 *
 * <p><b>Threads.</b> Used by one worker at a time.
 */
final class RelocationAttempt {

    private static final Logger LOG = System.getLogger(RelocationAttempt.class.getName());

    /** The time for which a queue refuses requests while earlier ones go on. */
    private static final Duration PINS = Duration.ofSeconds(2);

    /** The time that consumers get to settle before that, while sends go on. */
    private static final Duration SETTLING = Duration.ofSeconds(10);

    final long number;
    private final OwnerContext context;
    private final KnownQueue known;
    private final HostedQueue source;
    private final LiveQueue queue;
    private final QueueClosing closing;
    private final int replicas;
    private final BooleanSupplier wanted;
    private final BooleanSupplier stopping;

    /** Null until the queue is closed. */
    private @Nullable QueueContents contents;

    private List<byte[]> cursors = List.of();

    /** Whether the registry may have switched the home. */
    private boolean proposed;

    /**
     * Prepares an attempt.
     *
     * @param replicas the number that the next home has
     * @param wanted false once this node has no reason for the move any more
     * @param stopping true if the node stops, so that no later attempt would fare better
     */
    RelocationAttempt(
            OwnerContext context,
            KnownQueue known,
            LiveQueue queue,
            int replicas,
            BooleanSupplier wanted,
            BooleanSupplier stopping) {
        this.stopping = stopping;
        this.context = context;
        this.known = known;
        this.queue = queue;
        this.number = context.shared().random.nextLong() | 1;
        this.source = new HostedQueue(known.home(), queue);
        this.closing = new QueueClosing(context, source);
        this.replicas = replicas;
        this.wanted = wanted;
    }

    /**
     * Makes the attempt. The result fails with the obstacle, after that is in the registry if it
     * can be.
     *
     * @param choice chooses the home on a worker
     */
    CompletableFuture<QueueHome> run(Supplier<QueueHome> choice) {
        return CompletableFuture.runAsync(this::admit, context.workers())
                .thenApplyAsync(admitted -> choice.get(), context.workers())
                .thenCompose(this::open)
                .thenComposeAsync(this::transferTo, context.workers())
                .exceptionallyCompose(failure -> abort(ErrorCodec.typed(failure)));
    }

    private void admit() {
        if (stopping.getAsBoolean()) {
            return;
        }
        long old = context.shared().millis() - QueueClosing.SETTLING.toMillis();
        // Held messages cannot move. A hold this old is unlikely to end in time, so fail now,
        // before the queue is paused for an attempt that cannot succeed.
        if (queue.call(state -> state.holds().all()).stream()
                .anyMatch(one -> one.hold().since() < old)) {
            throw QueueClosing.held();
        }
    }

    private CompletableFuture<QueueHome> open(QueueHome home) {
        int asked = known.definition().change().wanted();
        return note(state -> state.opening(number, asked)).thenApply(opened -> home);
    }

    private CompletableFuture<QueueHome> abort(MpregException obstacle) {
        String reason = String.valueOf(obstacle.getMessage());
        return note(state -> state.aborting(number).hindered(replicas, reason))
                .handle(
                        (noted, unnoted) -> {
                            throw obstacle;
                        });
    }

    private Member receiver(QueueHome home) {
        return home.replicated()
                ? context.host()
                        .replication()
                        .leaderOf(home.id())
                        .orElseThrow(() -> unavailable("group " + home.id() + " has no leader"))
                : context.cluster()
                        .member(home.id())
                        .orElseThrow(() -> unavailable("node '" + home.id() + "' has left"));
    }

    private CompletableFuture<QueueHome> transferTo(QueueHome home) {
        MoveCarrier carrier = new MoveCarrier(context, receiver(home));
        RelocationSender sender =
                new RelocationSender(context, source, number, home, carrier, this::check, stopping);
        return sender.begin()
                .thenCompose(begun -> sender.catchUp())
                .thenCompose(nearlyDone -> settle())
                .thenCompose(settled -> sender.catchUp())
                .thenCompose(
                        nearlyDone -> {
                            check();
                            return closing.quieten(
                                    stopping.getAsBoolean()
                                            ? context.settings().handOverTime()
                                            : PINS,
                                    this::isTied);
                        })
                .thenCompose(quiet -> sender.finish(seal(), cursors))
                .thenCompose(copied -> switchTo(home))
                .whenCompleteAsync(
                        (done, failure) -> {
                            queue.pins().withhold(false);
                            sender.close();
                            reopen();
                        },
                        context.workers());
    }

    private CompletableFuture<?> settle() {
        queue.pins().withhold(true);
        return context.workers()
                .until(
                        () ->
                                isCalledOff()
                                        || stopping.getAsBoolean()
                                        || queue.call(state -> state.deliveries().unsettled()) == 0,
                        SETTLING);
    }

    private CompletableFuture<QueueHome> switchTo(QueueHome home) {
        proposed = true;
        return context.definitions()
                .maintain(known, present -> present.switched(number, source.home(), home, replicas))
                .thenApply(
                        changed -> {
                            if (latest().filter(now -> now.home().equals(home)).isEmpty()) {
                                throw calledOff();
                            }
                            return home;
                        });
    }

    private boolean isTied() {
        return queue.call(state -> state.holds().size()) > 0;
    }

    private boolean isCalledOff() {
        return latest().filter(
                                now ->
                                        now.definition().change().open() == number
                                                && now.home().equals(source.home()))
                        .isEmpty()
                || (contents == null && !(source.isOpen() && wanted.getAsBoolean()));
    }

    private void check() {
        if (isCalledOff()) {
            throw calledOff();
        }
    }

    private static MpregException calledOff() {
        return unavailable("the attempt was called off");
    }

    private QueueContents seal() {
        // A queue normally does not move while open transactions hold some of its messages:
        // close(true) then throws. A MEMORY queue on a stopping node moves anyway, because it would
        // lose all its messages by staying.
        closing.close(
                isTied()
                        && !(stopping.getAsBoolean()
                                && queue.settings().durability() == Durability.MEMORY));
        QueueContents all =
                queue.call(
                        state -> {
                            QueueContents listed =
                                    QueueContents.of(
                                            state, queue.number(), context.shared().millis());
                            cursors =
                                    queue.stream().isPresent()
                                            ? state.streamGroups().export()
                                            : List.of();
                            return OlderOwners.readable(listed, context.cluster().releaseGate());
                        });
        contents = all;
        // The stored definition is about to be marked as sealed (closed for the move). First wait
        // for any save that is still running, which would overwrite that mark. queue.save() does
        // only that here: the definition is frozen, so it writes nothing.
        queue.save();
        queue.shared().store.save(sealed());
        return all;
    }

    private StoredQueue sealed() {
        return queue.definition()
                .withTransit(new StoredQueue.Transit(StoredQueue.Transit.Stage.SEALED, number));
    }

    /*
     * Rebuilds the queue if this attempt has closed it, whether the attempt has failed or not. If
     * the registry was never asked to assign the queue to the receiver, the queue stays here, so
     * its mark as closed for the move (the seal) is removed at once. Otherwise it stays sealed, and
     * TransitRules carry out the registry's decision.
     */
    private void reopen() {
        if (contents == null) {
            return;
        }
        StoredQueue definition = sealed();
        if (!proposed) {
            try {
                queue.shared().store.save(queue.definition());
                definition = queue.definition();
            } catch (MpregException e) {
                LOG.log(Logger.Level.DEBUG, "a queue stays sealed for the moment", e);
            }
        }
        var unused = closing.reopen(definition, contents, cursors);
    }

    private Optional<KnownQueue> latest() {
        return context.definitions().inRegistry(queue.name());
    }

    private CompletableFuture<Boolean> note(UnaryOperator<ReplicaChange> edit) {
        return context.definitions().maintain(known, present -> present.withChange(edit));
    }

    private static MpregException unavailable(String reason) {
        return MpregException.of(ErrorCode.UNAVAILABLE, reason);
    }
}
