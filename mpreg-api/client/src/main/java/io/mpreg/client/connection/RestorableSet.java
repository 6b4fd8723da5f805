package io.mpreg.client.connection;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.client.ClientThreads;
import io.mpreg.client.request.ClientFailures;
import io.mpreg.concurrent.Futures;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * The subscriptions, consumers and providers of a client, in the order of registration.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class RestorableSet {

    private static final System.Logger LOG = System.getLogger(RestorableSet.class.getName());

    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final Set<Restorable> all = new LinkedHashSet<>();

    public synchronized void add(Restorable restorable) {
        all.add(restorable);
    }

    public synchronized void remove(Restorable restorable) {
        all.remove(restorable);
    }

    private synchronized List<Restorable> all() {
        return List.copyOf(all);
    }

    private synchronized boolean contains(Restorable restorable) {
        return all.contains(restorable);
    }

    /**
     * Registers everything on a new link, and logs failures. Registrations that the node cannot
     * take yet, or that a rule denies, are repeated in the background.
     *
     * @param target the node, for the log
     * @param linked tests whether the link is still open
     * @return a stage that completes when all registrations have been tried once
     */
    CompletionStage<?> restoreAll(String target, ClientThreads threads, BooleanSupplier linked) {
        Restoration restoration = new Restoration(target, threads, linked);
        return Futures.forAll(all(), restoration::attempt).thenRun(restoration::repeatLater);
    }

    /**
     * The restoration on one link. It repeats one registration at a time, because each may hold up
     * the link's other requests.
     */
    private final class Restoration {
        private final String target;
        private final ClientThreads threads;
        private final BooleanSupplier linked;
        private final Queue<Restorable> postponed = new ConcurrentLinkedQueue<>();
        private final AtomicBoolean logged = new AtomicBoolean();

        Restoration(String target, ClientThreads threads, BooleanSupplier linked) {
            this.target = target;
            this.threads = threads;
            this.linked = linked;
        }

        /** Yields false if the registration is postponed. */
        CompletableFuture<Boolean> attempt(Restorable one) {
            return one.restore()
                    .handle((done, failure) -> failure == null || !postpone(one, failure))
                    .toCompletableFuture();
        }

        private boolean postpone(Restorable one, Throwable failure) {
            MpregException why = ClientFailures.unwrapped(failure);
            if (why.code() != ErrorCode.UNAVAILABLE
                    && why.code() != ErrorCode.TIMED_OUT
                    && why.code() != ErrorCode.FORBIDDEN) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "{0} could not be restored at {1}: {2}",
                        one.name(),
                        target,
                        why.toString());
                return false;
            }
            postponed.add(one);
            if (linked.getAsBoolean() && logged.compareAndSet(false, true)) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "{0} is not restored at {1} yet; the client keeps trying: {2}",
                        one.name(),
                        target,
                        why.toString());
            }
            return true;
        }

        void repeatLater() {
            repeatAfter(PAUSE);
        }

        private void repeatAfter(Duration pause) {
            if (!postponed.isEmpty() && linked.getAsBoolean()) {
                threads.after(pause, this::repeat);
            }
        }

        private void repeat() {
            Restorable next = postponed.remove();
            if (linked.getAsBoolean() && contains(next)) {
                attempt(next).thenAccept(done -> repeatAfter(done ? Duration.ZERO : PAUSE));
            } else {
                repeatAfter(Duration.ZERO);
            }
        }
    }
}
