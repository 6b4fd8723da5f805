package io.mpreg.engine.queue.cluster.move;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.cluster.spi.ErrorCodec;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.queue.cluster.directory.OwnerContext;
import io.mpreg.engine.queue.cluster.directory.QueueDirectory;
import io.mpreg.engine.queue.definition.KnownQueue;
import io.mpreg.engine.queue.definition.QueueDefinition;
import io.mpreg.engine.queue.definition.QueueHome;
import io.mpreg.engine.queue.host.HeldQueue;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.state.QueueContents;
import java.lang.System.Logger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to give a queue of this node the wanted number of replicas. It opens the attempt in
 * the registry, copies the queue to a new home, seals the original, copies the rest, and switches
 * the home. The original stays whole, and {@link TransitRules} take over from any point at which
 * the attempt ends.
 *
 * <p><b>Threads.</b> Used by one worker at a time.
 */
final class ReplicaAttempt {

    private static final Logger LOG = System.getLogger(ReplicaAttempt.class.getName());

    /** The time for which a queue refuses requests while earlier ones go on. */
    private static final Duration PINS = Duration.ofSeconds(2);

    final long number;
    private final OwnerContext context;
    private final QueueDirectory directory;
    private final KnownQueue known;
    private final HeldQueue source;
    private final LiveQueue queue;
    private final QueueClosing closing;
    private final int replicas;

    /** Null until the queue is closed. */
    private @Nullable QueueContents contents;

    private List<byte[]> cursors = List.of();

    /** Whether the registry may have switched the home. */
    private boolean proposed;

    ReplicaAttempt(
            OwnerContext context,
            QueueDirectory directory,
            KnownQueue known,
            LiveQueue queue,
            long number) {
        this.context = context;
        this.directory = directory;
        this.known = known;
        this.queue = queue;
        this.number = number;
        this.source = new HeldQueue(known.home(), queue);
        this.closing = new QueueClosing(context, source);
        this.replicas = known.definition().change().wanted();
    }

    /**
     * Makes the attempt. The result fails with the obstacle, after that is in the registry if it
     * can be.
     */
    CompletableFuture<Void> run() {
        return CompletableFuture.supplyAsync(this::chooseHome, context.workers())
                .thenCompose(
                        home ->
                                change(
                                                present ->
                                                        present.withChange(
                                                                state ->
                                                                        state.opening(
                                                                                number, replicas)))
                                        .thenComposeAsync(
                                                opened -> copyTo(home), context.workers()))
                .whenCompleteAsync((done, failure) -> reopen(), context.workers())
                .exceptionallyCompose(
                        failure -> {
                            String reason = String.valueOf(ErrorCodec.typed(failure).getMessage());
                            return change(
                                            present ->
                                                    present.withChange(
                                                            state ->
                                                                    state.aborting(number)
                                                                            .hindered(
                                                                                    replicas,
                                                                                    reason)))
                                    .handle(
                                            (noted, unnoted) -> {
                                                throw ErrorCodec.typed(failure);
                                            });
                        });
    }

    private QueueHome chooseHome() {
        directory.hosts().checkAllCopy();
        long old = context.shared().millis() - QueueClosing.SETTLING.toMillis();
        // The queue would stop for nothing.
        if (queue.call(state -> state.holds().all()).stream()
                .anyMatch(one -> one.hold().since() < old)) {
            throw QueueClosing.held();
        }
        if (replicas == 1) {
            context.host().own().admit(queue.name(), null);
            return context.here();
        }
        return QueueHome.group(context.host().replication().chooseGroup(queue.name(), replicas));
    }

    private CompletableFuture<Void> copyTo(QueueHome home) {
        Member receiver =
                home.replicated()
                        ? context.host()
                                .replication()
                                .leaderOf(home.id())
                                .orElseThrow(
                                        () -> unavailable("group " + home.id() + " has no leader"))
                        : context.cluster().self();
        QueueCopy copy =
                new QueueCopy(
                        context,
                        source,
                        number,
                        home,
                        new MoveCarrier(context, receiver),
                        this::check);
        return copy.catchUp()
                .thenCompose(
                        nearlyDone -> {
                            check();
                            return closing.quieten(PINS, this::isTied);
                        })
                .thenCompose(quiet -> copy.finish(seal(), cursors))
                .thenCompose(
                        copied -> {
                            proposed = true;
                            return change(present -> present.switched(number, source.home(), home));
                        })
                .thenRun(
                        () -> {
                            if (latest().filter(now -> now.home().equals(home)).isEmpty()) {
                                throw unavailable("the attempt was called off");
                            }
                        });
    }

    private boolean isTied() {
        return queue.call(state -> state.holds().size()) > 0;
    }

    private void check() {
        if (latest().filter(now -> now.definition().change().open() == number).isEmpty()) {
            throw unavailable("the attempt was called off");
        }
        if (contents == null && (!source.isOpen() || directory.hosts().isLeaving())) {
            throw unavailable("its node has stopped serving it");
        }
    }

    private QueueContents seal() {
        closing.close(isTied());
        QueueContents all =
                queue.call(
                        state -> {
                            QueueContents listed =
                                    QueueContents.of(
                                            state, queue.number(), context.shared().millis(), true);
                            cursors =
                                    queue.stream().isPresent()
                                            ? state.streamGroups().export()
                                            : List.of();
                            return listed;
                        });
        contents = all;
        // The definition is frozen, so this only waits for a save that is under way.
        queue.save();
        queue.shared().store.save(sealed());
        return all;
    }

    private StoredQueue sealed() {
        return queue.definition()
                .withTransit(new StoredQueue.Transit(StoredQueue.Transit.Stage.SEALED, number));
    }

    /* Before the proposal nobody else can switch the home, so the queue needs no registry to serve again. */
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

    private CompletableFuture<Boolean> change(UnaryOperator<QueueDefinition> edit) {
        return context.definitions().maintain(known, edit);
    }

    private static MpregException unavailable(String reason) {
        return MpregException.of(ErrorCode.UNAVAILABLE, reason);
    }
}
