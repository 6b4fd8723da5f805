package io.mpreg.jms.feed;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.queue.pull.PullConsumer;
import io.mpreg.api.spi.GapNotice;
import io.mpreg.api.spi.Rollbacks;
import io.mpreg.jms.destination.MpregDestination;
import io.mpreg.jms.link.ConnectionScope;
import io.mpreg.jms.link.Waits;
import io.mpreg.jms.source.Source;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The deliveries of one consumer on their way from its queue: taken one by one for {@code receive},
 * or in advance for a listener.
 *
 * <p>One take is open at a time. A <i>rewind</i> gives deliveries back and begins a new generation.
 * A take of an older generation may have later messages, so its deliveries go back too, and no take
 * begins until all are in their queue again. That keeps the order.
 *
 * <p><b>Threads.</b> Thread-safe. Its monitor is taken last, and no call of a client is made in it.
 */
public final class Feed {

    private static final long LONGEST_TAKE_MS = 60_000;
    private static final long PAUSE_MS = 250;
    private static final Duration LISTENER_PAUSE = Duration.ofSeconds(1);
    private static final long NO_TURN = -1;

    private final ConnectionScope scope;
    private final Source source;
    private final MpregDestination destination;
    private final DeliveryKeeper keeper;
    final GroupHolders groups;
    private final boolean backsOff;

    /** The number of listeners that may each have a delivery at one time. */
    private final int listeners;

    private volatile PullConsumer<Payload> consumer;
    private volatile boolean closed;
    private volatile @Nullable MpregException trouble;

    // Guarded by this.
    private final Deque<Received> buffer = new ArrayDeque<>();
    private @Nullable Runnable onArrival;
    private @Nullable CompletableFuture<?> openTake;
    private boolean started;
    private boolean taking;
    private boolean handedOver;
    private int lent;
    private int returning;
    private long generation;

    /** The causes that were reported since the last take that succeeded. */
    private final Set<ErrorCode> reported = EnumSet.noneOf(ErrorCode.class);

    Feed(
            ConnectionScope scope,
            Source source,
            MpregDestination destination,
            DeliveryKeeper keeper,
            GroupHolders groups,
            int listeners) {
        this.groups = groups;
        this.scope = scope;
        this.source = source;
        this.destination = destination;
        this.keeper = keeper;
        this.listeners = listeners;
        this.backsOff = scope.edition().get().has(EditionOption.ROLLBACK_BACKOFF);
        this.consumer = groups.take(source).orElseGet(source::open);
    }

    /** Returns the refusal of a delivery whose session rolls back. */
    Refusal rollback(String reason) {
        return backsOff ? Rollbacks.refusal(reason) : Refusal.delay(Duration.ZERO, reason);
    }

    Source source() {
        return source;
    }

    Optional<MpregException> trouble() {
        return Optional.ofNullable(trouble);
    }

    MpregDestination destination() {
        return destination;
    }

    /**
     * Takes one delivery on the caller's thread, and waits for an absent node as long as it may.
     *
     * @param deadline the end of the wait on the monotonic clock
     * @return null if the queue has none by then, the connection is stopped, or this is closed
     */
    @Nullable Received take(long deadline) {
        for (long turn = awaitTurn(deadline); turn != NO_TURN; turn = awaitTurn(deadline)) {
            long wait = Math.min(left(deadline), LONGEST_TAKE_MS);
            PullConsumer<Payload> asked = null;
            try {
                asked = consumer();
                Optional<Delivery<Payload>> got = asked.take(Duration.ofMillis(wait));
                if (got.isPresent() && reportsGap(got.get())) {
                    continue;
                }
                if (got.isPresent()) {
                    Received received = new Received(this, got.get(), keeper);
                    if (isCurrent(turn)) {
                        if (got.get().headers().get("JMSXGroupID").isPresent()) {
                            groups.received(received);
                        }
                        return received;
                    }
                    rewind(List.of(received), Refusal.release());
                } else if (wait < LONGEST_TAKE_MS) {
                    return null;
                }
            } catch (MpregException e) {
                boolean mayPass = Waits.isAbsence(e) || (asked != null && isEnd(e));
                if (!closed && (!mayPass || left(deadline) == 0)) {
                    throw e;
                }
                pause(Math.min(left(deadline), PAUSE_MS));
            } finally {
                endTake();
            }
        }
        return null;
    }

    /** Settles and reports a {@link GapNotice}; returns false for any other delivery. */
    private boolean reportsGap(Delivery<Payload> delivery) {
        if (!GapNotice.TOPIC.equals(delivery.topic().orElse(""))) {
            return false;
        }
        delivery.ack();
        scope.reports()
                .report(
                        MpregException.of(
                                ErrorCode.UNAVAILABLE,
                                "a subscription to "
                                        + destination
                                        + " may have missed messages, because its node was cut off from the cluster; a durable subscription misses none"));
        return true;
    }

    /* After the end of a consumer, the attempt to open the next one tells whether that is final. */
    private static boolean isEnd(MpregException failure) {
        return failure.code() == ErrorCode.NOT_FOUND
                || (failure.code() == ErrorCode.CANCELLED
                        && !Thread.currentThread().isInterrupted());
    }

    private long left(long deadline) {
        return deadline == Long.MAX_VALUE
                ? deadline
                : Math.max(0, deadline - scope.threads().millis());
    }

    private synchronized long awaitTurn(long deadline) {
        while (!closed && (!started || taking || returning > 0)) {
            if (!started && left(deadline) == 0) {
                return NO_TURN;
            }
            pause(started ? LONGEST_TAKE_MS : left(deadline));
        }
        if (closed) {
            return NO_TURN;
        }
        taking = true;
        return generation;
    }

    @SuppressWarnings("WaitNotInLoop") // the callers loop
    private synchronized void pause(long ms) {
        try {
            if (!closed && ms > 0) {
                wait(ms);
            }
        } catch (InterruptedException e) {
            throw Waits.interrupted(e);
        }
    }

    private synchronized boolean isCurrent(long turn) {
        return turn == generation;
    }

    private synchronized void endTake() {
        taking = false;
        openTake = null;
        notifyAll();
    }

    /* Called only by the thread whose turn it is to take. */
    private PullConsumer<Payload> consumer() {
        if (!closed && consumer.ended().toCompletableFuture().isDone()) {
            consumer = source.open();
            if (closed) {
                consumer.close();
            }
        }
        return consumer;
    }

    /** Takes deliveries in advance and runs an action when some have arrived; null ends that. */
    void listen(@Nullable Runnable action) {
        synchronized (this) {
            onArrival = action;
        }
        if (action == null) {
            rewind(List.of(), Refusal.release());
        }
        fillLater();
    }

    /** Returns the next delivery for the listener. It counts as taken until {@link #consumed}. */
    synchronized @Nullable Received poll() {
        Received next = buffer.poll();
        lent += next == null ? 0 : 1;
        return next;
    }

    synchronized boolean hasWaiting() {
        return !buffer.isEmpty();
    }

    synchronized void consumed() {
        lent--;
    }

    private synchronized int room() {
        int held = buffer.size() + lent - (listeners - 1);
        int prefetch = scope.options().prefetch();
        boolean free = onArrival != null && started && !closed && !taking && returning == 0;
        return free && held <= prefetch / 2 ? prefetch - held : 0;
    }

    private void fillLater() {
        if (room() > 0) {
            scope.threads().execute(this::fill);
        }
    }

    /** Begins a take for the listener if there is room. It blocks while the node is away. */
    void fill() {
        int room;
        long turn;
        synchronized (this) {
            room = room();
            if (room == 0) {
                return;
            }
            taking = true;
            turn = generation;
        }
        CompletableFuture<List<Delivery<Payload>>> take;
        try {
            take =
                    consumer()
                            .takeAsync(room, Duration.ofMillis(LONGEST_TAKE_MS))
                            .toCompletableFuture();
        } catch (RuntimeException e) {
            take = CompletableFuture.failedFuture(e);
        }
        if (!take.isCompletedExceptionally()) {
            trouble = null;
        }
        synchronized (this) {
            openTake = take;
            notifyAll();
        }
        if (!isCurrent(turn)) {
            take.cancel(false);
        }
        take.thenAccept(got -> arrived(turn, got))
                .exceptionally(
                        failure -> {
                            failed(turn, failure);
                            return null;
                        });
    }

    /**
     * Begins a take for the listener without the pause after a failure, and waits for its start.
     */
    void fillNow() {
        fill();
        synchronized (this) {
            Waits.until(this, () -> !taking || openTake != null);
        }
    }

    private void arrived(long turn, List<Delivery<Payload>> got) {
        List<Received> all =
                got.stream()
                        .filter(one -> !reportsGap(one))
                        .map(one -> new Received(this, one, keeper))
                        .toList();
        Runnable action;
        synchronized (this) {
            reported.clear();
            trouble = null;
            action = isCurrent(turn) && !all.isEmpty() ? onArrival : null;
            if (action != null) {
                buffer.addAll(all);
                endTake();
            }
        }
        if (action != null) {
            action.run();
            return;
        }
        if (!all.isEmpty()) {
            rewind(all, Refusal.release());
        }
        endTake();
        fillLater();
    }

    private void failed(long turn, Throwable failure) {
        MpregException why = Waits.typed(failure);
        boolean withdrawn;
        boolean first;
        synchronized (this) {
            withdrawn = !isCurrent(turn);
            first = !withdrawn && reported.add(why.code());
            trouble = withdrawn ? trouble : why;
        }
        if (first) {
            scope.reports().report(why);
        }
        endTake();
        if (withdrawn) {
            fillLater();
        } else {
            scope.threads().after(LISTENER_PAUSE, this::fillLater);
        }
    }

    /** Rejects deliveries, and then releases those that were taken in advance. It does not wait. */
    void rewind(List<Received> first, Refusal refusal) {
        List<Received> unseen;
        CompletableFuture<?> take;
        synchronized (this) {
            generation++;
            returning++;
            unseen = List.copyOf(buffer);
            buffer.clear();
            take = openTake;
        }
        if (take != null) {
            take.cancel(false);
        }
        List<CompletableFuture<Boolean>> steps = new ArrayList<>();
        first.forEach(one -> steps.add(one.reject(refusal)));
        unseen.forEach(one -> steps.add(one.reject(Refusal.release())));
        CompletableFuture<Void> all =
                CompletableFuture.allOf(steps.toArray(CompletableFuture<?>[]::new));
        if (!all.isDone()) {
            all.thenRun(scope.threads().after(Waits.LONGEST, () -> all.complete(null)));
        }
        all.thenRun(this::returned);
    }

    private void returned() {
        synchronized (this) {
            returning--;
            notifyAll();
        }
        fillLater();
    }

    /** Waits until the queue has everything that was given back. */
    synchronized void awaitReturns() {
        Waits.until(this, () -> returning == 0);
    }

    void start() {
        synchronized (this) {
            started = true;
            notifyAll();
        }
        fillLater();
    }

    /** Takes nothing more, and leaves the messages that were taken in advance to others. */
    void stop() {
        synchronized (this) {
            started = false;
            generation++;
        }
        rewind(List.of(), Refusal.release());
    }

    /** Ends the consumer and a blocked take. Deliveries that the application has seen stay. */
    void close() {
        closed = true;
        stop();
        if (!handOver()) {
            Waits.despiteInterrupt(consumer::close);
        }
        synchronized (this) {
            Waits.until(this, () -> !taking && returning == 0);
        }
    }

    private synchronized boolean handOver() {
        handedOver = handedOver || (!taking && groups.keep(source, consumer));
        return handedOver;
    }
}
