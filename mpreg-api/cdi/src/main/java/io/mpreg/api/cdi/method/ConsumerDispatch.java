package io.mpreg.api.cdi.method;

import io.mpreg.api.Correlation;
import io.mpreg.api.Ulid;
import io.mpreg.api.cdi.bean.CallsInFlight;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.cdi.receiver.FailedDeliveries;
import io.mpreg.api.cdi.transaction.InboxShare;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.DeliveryListener;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.spi.DistantConsumer;
import io.mpreg.client.ClientThreads;
import io.mpreg.client.DeliveryLeases;
import io.mpreg.wire.rpc.SignalIds;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The listener of a consumer's methods. It leases each delivery, keeps the calls within each
 * method's concurrency and all within the highest, and finds threads for them. Deliveries that came
 * in advance wait here in order, and return to their queue if the method turns slow or cannot work.
 *
 * <p>A single call may use the node's thread. Over a connection it never does, because a delivery
 * that waited behind it would time out unseen.
 *
 * <p><b>Threads.</b> Thread-safe. No method is called under its monitor.
 */
final class ConsumerDispatch implements DeliveryListener<Object> {

    private static final System.Logger LOG = System.getLogger(ConsumerDispatch.class.getName());

    /** The waiting deliveries at which the listener blocks. Only FIRE_AND_FORGET ones get there. */
    private static final int MAX_WAITING = 4 * Prefetch.MAX_DELIVERIES;

    /** The wait, beyond two round trips, after which deliveries are left to other consumers. */
    private static final Duration STALL = Duration.ofMillis(250);

    /**
     * The calls after which a thread leaves the application's context, which the server then
     * cleans.
     */
    private static final int CALLS_PER_TASK = 256;

    private final int concurrency;
    private final NodeTracker node;
    private final ClientThreads threads;
    private final List<Lane> lanes;
    private final ToIntFunction<Delivery<Object>> choice;

    // Guarded by this.
    private final Prefetch prefetch;
    private final ArrayDeque<Call> waiting = new ArrayDeque<>();
    private int active;
    private boolean watched;

    /** The methods for which the queue was told to send nothing. */
    private final Set<Lane> paused = new HashSet<>();

    /**
     * The messages that were given back, until the first of them comes again. Any other delivery
     * before that may have been on its way already, and would overtake them.
     */
    private final Set<Ulid> givenBack = new HashSet<>();

    /** A consumer method. */
    interface Method {
        int concurrency();

        DeliveryLeases leases();

        /**
         * Waits until the method may take a connection for the inbox. That is no part of its run
         * time.
         */
        InboxShare.Place awaitDatabase();

        /**
         * Calls the method and settles the delivery.
         *
         * @param handedBack runs before the delivery returns to its queue while the call hangs
         * @param ended runs when the call has ended
         */
        void process(Delivery<Object> delivery, Runnable handedBack, Runnable ended);

        Standby standby();

        CallsInFlight running();

        FailedDeliveries failed();
    }

    /** A method, and the number of its calls that have a place, which the dispatch guards. */
    private static final class Lane {
        final Method method;
        final int concurrency;
        int active;

        Lane(Method method) {
            this.method = method;
            this.concurrency = method.concurrency();
        }
    }

    private static final class Call {
        final Lane lane;
        final Method method;
        final Delivery<Object> delivery;
        final DeliveryLeases.Lease lease;
        // Reads the id without converting it to text.
        final @Nullable Object correlation = Correlation.capture();
        final SignalIds.@Nullable Call signals = SignalIds.capture();
        long arrived;
        long begun;

        // Guarded by the dispatch. The call keeps its place until its thread has left and its work
        // has ended.
        boolean left;
        boolean ended;
        boolean freed;

        Call(Lane lane, Delivery<Object> delivery) {
            this.lane = lane;
            this.method = lane.method;
            this.delivery = delivery;
            this.lease = method.leases().open(delivery);
        }

        boolean canReturn() {
            return delivery instanceof DistantConsumer.Delivered distant && distant.isKept();
        }

        boolean isTakenBack() {
            return delivery instanceof DistantConsumer.Delivered distant && distant.isTakenBack();
        }

        void release() {
            lease.end();
            FailedDeliveries.logFailure(delivery.nack(Refusal.release()));
        }
    }

    /**
     * Creates the listener.
     *
     * @param choice returns the position of a delivery's method, or -1 if it has settled the
     *     delivery
     */
    ConsumerDispatch(
            NodeTracker node,
            List<? extends Method> methods,
            ToIntFunction<Delivery<Object>> choice) {
        this.concurrency = concurrency(methods);
        this.node = node;
        this.threads = node.application().threads();
        this.lanes = methods.stream().map(Lane::new).toList();
        this.choice = choice;
        this.prefetch = new Prefetch(concurrency, threads::nanos);
    }

    /** Returns the number of calls that one consumer of some methods makes at once. */
    static int concurrency(List<? extends Method> methods) {
        return methods.stream().mapToInt(Method::concurrency).max().orElseThrow();
    }

    void attach(Consumer consumer) {
        if (consumer instanceof DistantConsumer distant) {
            prefetch.attach(distant);
        }
    }

    @Override
    public void onDelivery(Delivery<Object> delivery) throws InterruptedException {
        int chosen = choice.applyAsInt(delivery);
        if (chosen < 0) {
            return;
        }
        Call call = new Call(lanes.get(chosen), delivery);
        boolean here;
        synchronized (this) {
            if (mayOvertake(call)) {
                call.release();
                return;
            }
            if (call.canReturn() && (call.method.standby().isDue() || paused.contains(call.lane))) {
                decline(call);
                return;
            }
            while (waiting.size() >= MAX_WAITING && !call.method.running().isStopping()) {
                wait(STALL.toMillis());
            }
            if (!waiting.isEmpty() || !takePlace(call)) {
                call.arrived = threads.nanos();
                waiting.add(call);
                watch();
                return;
            }
            here = concurrency == 1 && prefetch.size() == 0 && node.isDirect();
        }
        start(here ? run(call) : call);
    }

    /* A queue forgets the pause when it moves, so each delivery repeats it. */
    private void decline(Call call) {
        call.lease.end();
        pause(call.lane);
        call.method.failed().postpone(call.delivery, "the database is away");
    }

    /** Leaves the messages to other consumers until a method's database is back. */
    private synchronized void pause(Lane lane) {
        paused.add(lane);
        giveBack(0);
        lane.method.standby().until(() -> hasPlace(lane), () -> resume(lane));
    }

    private synchronized void resume(Lane lane) {
        paused.remove(lane);
        sendPrefetch(0);
    }

    private void sendPrefetch(int deliveries) {
        prefetch.send(paused.isEmpty() ? deliveries : DistantConsumer.PAUSE);
    }

    private synchronized boolean hasPlace(Lane lane) {
        return active < concurrency && lane.active < lane.concurrency;
    }

    private boolean takePlace(Call call) {
        if (!hasPlace(call.lane)) {
            return false;
        }
        active++;
        call.lane.active++;
        return true;
    }

    /** Returns the oldest waiting call, if it has got a place. No later one passes it. */
    private synchronized @Nullable Call admit() {
        Call next = waiting.peek();
        if (next == null || !takePlace(next)) {
            return null;
        }
        waiting.remove();
        if (waiting.size() == MAX_WAITING - 1) {
            notifyAll();
        }
        return next;
    }

    private boolean mayOvertake(Call call) {
        if (givenBack.isEmpty()) {
            return false;
        }
        if (!call.canReturn()
                || givenBack.size() > MAX_WAITING
                || !givenBack.add(call.delivery.messageId())) {
            givenBack.clear();
        }
        return !givenBack.isEmpty();
    }

    /** Runs a call that has its place on a thread of the application, and those that follow it. */
    private void start(@Nullable Call first) {
        Call call = first;
        while (call != null) {
            Call current = call;
            if (node.execute(() -> runSeveral(current))) {
                return;
            }
            call.lease.end();
            call.method.failed().postpone(call.delivery, "the application has no thread for it");
            call = advance(call, true, true);
        }
    }

    private void runSeveral(Call first) {
        Call call = first;
        for (int i = 0; call != null && i < CALLS_PER_TASK; i++) {
            call = run(call);
        }
        start(call);
    }

    /** Runs a call, and returns the one that has got its place. */
    @SuppressWarnings("try") // the place only needs closing
    private @Nullable Call run(Call call) {
        if (lanes.size() > 1) {
            // Calls of other methods may have waited behind this one.
            start(admit());
        }
        boolean called = false;
        Object before = Correlation.enter(call.correlation);
        SignalIds.Call signals = SignalIds.resume(call.signals);
        try (InboxShare.Place place = call.method.awaitDatabase()) {
            called = !call.isTakenBack() && call.lease.start(() -> overdue(call));
            if (called) {
                call.begun = prefetch.isDistant() ? threads.nanos() : 0;
                call.method.process(call.delivery, () -> pause(call.lane), () -> end(call));
            }
        } catch (RuntimeException | Error e) {
            called = false;
            LOG.log(System.Logger.Level.WARNING, "a delivery was not settled and will time out", e);
        } finally {
            SignalIds.leave(signals);
            Correlation.leave(before);
        }
        if (!called) {
            call.lease.end();
        }
        return advance(call, true, !called);
    }

    private void end(Call call) {
        call.lease.end();
        start(advance(call, false, true));
    }

    /* Its delivery times out and comes again, so a call that never ends must not keep its place. */
    private void overdue(Call call) {
        start(advance(call, call.lane.concurrency > 1, true));
    }

    /**
     * Notes the progress of a call, and returns the waiting one that gets its place, if it is free
     * now.
     */
    private synchronized @Nullable Call advance(Call call, boolean left, boolean ended) {
        call.left |= left;
        call.ended |= ended;
        if (!call.left || !call.ended || call.freed) {
            return null;
        }
        call.freed = true;
        if (call.method.failed().isPostponing() || call.method.running().isStopping()) {
            if (prefetch.wasUsed()) {
                giveBack(0);
                givenBack.add(call.delivery.messageId());
            }
        } else if (call.begun != 0
                && prefetch.called(call.begun, threads.nanos(), call.delivery.payload().weight())) {
            sendPrefetch(prefetch.size());
        }
        active--;
        call.lane.active--;
        return admit();
    }

    private void watch() {
        if (!watched && prefetch.isDistant()) {
            try {
                threads.after(STALL, this::checkForStall);
                watched = true;
            } catch (RejectedExecutionException stopping) {
                // The stop gives the deliveries back.
            }
        }
    }

    private synchronized void checkForStall() {
        watched = false;
        Call oldest = waiting.peek();
        if (oldest != null && oldest.canReturn()) {
            long waited = threads.nanos() - oldest.arrived;
            if (waited >= STALL.toNanos() + 2 * prefetch.roundTripNanos() && prefetch.wasUsed()) {
                giveBack(waited);
            } else {
                watch();
            }
        }
    }

    /* The size goes first, or the queue would deliver the messages here again at once. */
    private void giveBack(long slowCallNanos) {
        prefetch.reset(slowCallNanos);
        sendPrefetch(0);
        for (Iterator<Call> all = waiting.iterator(); all.hasNext(); ) {
            Call call = all.next();
            if (call.canReturn()) {
                all.remove();
                givenBack.add(call.delivery.messageId());
                call.release();
            }
        }
    }
}
