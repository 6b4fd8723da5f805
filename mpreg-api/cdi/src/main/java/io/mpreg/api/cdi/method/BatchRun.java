package io.mpreg.api.cdi.method;

import io.mpreg.api.Correlation;
import io.mpreg.api.ErrorCode;
import io.mpreg.api.Ulid;
import io.mpreg.api.cdi.receiver.FailedDeliveries;
import io.mpreg.api.cdi.transaction.InboxShare;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.spi.Identity;
import io.mpreg.api.spi.Outage;
import io.mpreg.api.spi.RootCause;
import io.mpreg.api.spi.TraceScope;
import io.mpreg.client.DeliveryLeases;
import io.mpreg.concurrent.Futures;
import io.mpreg.wire.rpc.SignalIds;
import io.mpreg.wire.text.LogText;
import io.mpreg.wire.trace.CarriedValues;
import io.mpreg.wire.trace.ThreadScope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The calls for the deliveries of one take, one after another and in their order. Usually that is a
 * single call. A message runs alone if it has failed before, or if its batch has; messages of
 * different users do not share a call of a method that runs as their sender, nor do those with
 * different required values.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class BatchRun {

    private static final System.Logger LOG = System.getLogger(BatchRun.class.getName());

    private final Terms terms;
    private final ConsumerCalls calls;
    private final Consumer<Duration> whenOver;
    private final Deque<Part> parts = new ConcurrentLinkedDeque<>();
    private final AtomicBoolean over = new AtomicBoolean();

    /** The settings and the state that all runs of a method share. */
    static final class Terms {
        private static final int MAX_SUSPECTS = 16 * 1024;

        private final ConsumerCalls calls;
        private final ConsumerMethod.Batch list;
        private final ConsumerSpec spec;
        private final SignalIds signalIds;

        /**
         * The messages that return without a failed attempt, and must run alone. Guarded by this.
         */
        private final Set<Ulid> suspects = new LinkedHashSet<>();

        Terms(ConsumerCalls calls, ConsumerMethod.Batch list, ConsumerSpec spec) {
            this.calls = calls;
            this.list = list;
            this.spec = spec;
            this.signalIds = SignalIds.of(calls.node().application().settings().edition(), spec);
        }

        ConsumerMethod.Batch list() {
            return list;
        }

        private synchronized void suspect(Delivery<?> delivery) {
            if (suspects.add(delivery.messageId()) && suspects.size() > MAX_SUSPECTS) {
                suspects.remove(suspects.iterator().next());
            }
        }

        /** Returns what the messages have with which a delivery may share a call, if it may. */
        private synchronized Optional<Company> company(Delivery<?> delivery) {
            if (suspects.remove(delivery.messageId()) || delivery.attempt() > 1) {
                return Optional.empty();
            }
            try {
                Identity sender =
                        calls.method().guard().admit(delivery.headers(), calls.node().callers());
                Optional<Map<String, String>> values = calls.values().ofBatch(delivery);
                return values.isEmpty()
                        ? Optional.empty()
                        : Optional.of(new Company(sender, values.get()));
            } catch (RuntimeException reportedByItsOwnCall) {
                return Optional.empty();
            }
        }
    }

    private record Company(Identity sender, Map<String, String> values) {}

    private record Held(Delivery<Object> delivery, DeliveryLeases.Lease lease) {

        /** Ends the lease, and returns false if the message has left or run before. */
        boolean stopWaiting() {
            boolean waited = lease.start();
            if (waited) {
                lease.end();
            }
            return waited;
        }

        void giveBack() {
            if (stopWaiting()) {
                FailedDeliveries.logFailure(delivery.nack(Refusal.release()));
            }
        }
    }

    /**
     * The messages of one call.
     *
     * @param company empty for a message that runs alone
     */
    private record Part(List<Held> messages, Optional<Company> company) {}

    /**
     * Leases the deliveries.
     *
     * @param whenOver gets the pause before the next take, when the run has given up its place
     */
    BatchRun(Terms terms, List<Delivery<Object>> deliveries, Consumer<Duration> whenOver) {
        this.terms = terms;
        this.calls = terms.calls;
        this.whenOver = whenOver;
        for (Delivery<Object> delivery : deliveries) {
            calls.node().host().consumerTook(terms.spec, delivery);
            Optional<Company> company = terms.company(delivery);
            Part last = parts.peekLast();
            if (last == null || company.isEmpty() || !company.equals(last.company())) {
                last = new Part(new ArrayList<>(), company);
                parts.add(last);
            }
            last.messages().add(hold(delivery));
        }
    }

    private Held hold(Delivery<Object> delivery) {
        return new Held(delivery, calls.leases().open(delivery));
    }

    /** Makes the next call on a thread of the application, or ends the run. */
    void start() {
        if (parts.isEmpty() || over.get() || calls.running().isStopping()) {
            end(Duration.ZERO);
        } else {
            calls.node().executeSoon(this::call);
        }
    }

    @SuppressWarnings("try") // the place only needs closing
    private void call() {
        Part part = parts.poll();
        if (part == null) {
            end(Duration.ZERO);
            return;
        }
        try (InboxShare.Place place = calls.awaitDatabase()) {
            if (part.messages().size() == 1) {
                callAlone(part.messages().get(0));
            } else {
                callTogether(part);
            }
        } catch (RuntimeException | Error e) {
            LOG.log(System.Logger.Level.WARNING, "a delivery was not settled and will time out", e);
            part.messages().forEach(held -> held.lease().end());
            end(Duration.ZERO);
        }
    }

    private void callAlone(Held held) {
        Delivery<Object> delivery = held.delivery();
        Call call = new Call();
        if (!held.lease().start(call::overdue)) {
            start();
            return;
        }
        Object id = delivery.headers().correlationId().orElseGet(delivery.messageId()::toString);
        Object before = Correlation.enter(TraceScope.ofMessage(id, delivery.headers()));
        SignalIds.Call signals = terms.signalIds.enter(delivery.messageId());
        try {
            calls.process(
                    delivery,
                    this::giveBackWaiting,
                    () -> {
                        held.lease().end();
                        afterOne(delivery);
                    });
        } finally {
            SignalIds.leave(signals);
            Correlation.leave(before);
            call.returned();
        }
    }

    private void afterOne(Delivery<Object> delivery) {
        if (calls.failed().isPostponing()) {
            // The others wait at their queue while the method cannot work, and so keep their order.
            end(calls.failed().lastPause());
            return;
        }
        if (calls.receiver().hasFailed()) {
            // It waits without an attempt, such as for a lock, and would spoil each later batch.
            terms.suspect(delivery);
        }
        start();
    }

    /* The leases begin anew and are not started, because the time-out of a delivery costs an attempt. */
    private void callTogether(Part part) {
        List<Held> messages = new ArrayList<>(part.messages().size());
        for (Held held : part.messages()) {
            if (held.stopWaiting()) {
                messages.add(hold(held.delivery()));
            }
        }
        if (messages.isEmpty()) {
            start();
            return;
        }
        List<Delivery<Object>> deliveries = messages.stream().map(Held::delivery).toList();
        Call call = new Call();
        Runnable cancelTimer = afterRunTime(() -> overdue(messages, call));
        Object before = ThreadScope.carry(commonValues(deliveries));
        SignalIds.Call signals = terms.signalIds.enterBatch();
        try {
            calls.processTogether(
                            deliveries,
                            part.company().orElseThrow().sender(),
                            terms.list,
                            () -> handBack(messages))
                    .whenComplete(
                            (settled, failure) -> {
                                cancelTimer.run();
                                afterSeveral(messages, Boolean.TRUE.equals(settled), failure);
                            });
        } finally {
            SignalIds.leave(signals);
            ThreadScope.leave(before);
            call.returned();
        }
    }

    /** Returns the carried values that all messages have, which the call's sends pass on. */
    private static Map<String, String> commonValues(List<Delivery<Object>> deliveries) {
        Map<String, String> common = CarriedValues.in(deliveries.getFirst().headers().values());
        for (int i = 1; i < deliveries.size() && !common.isEmpty(); i++) {
            common.entrySet().retainAll(deliveries.get(i).headers().carried().entrySet());
        }
        return common;
    }

    /* The call keeps its place, and finds its leases ended when it returns. */
    private void handBack(List<Held> messages) {
        messages.forEach(Held::giveBack);
        giveBackWaiting();
    }

    private Runnable afterRunTime(Runnable action) {
        try {
            return calls.node().application().threads().after(calls.maxRunTime(), action);
        } catch (RejectedExecutionException stopping) {
            return () -> {};
        }
    }

    private void afterSeveral(List<Held> messages, boolean settled, @Nullable Throwable failure) {
        if (settled) {
            messages.forEach(held -> held.lease().end());
        } else {
            for (int i = messages.size() - 1; i >= 0; i--) {
                parts.addFirst(new Part(List.of(messages.get(i)), Optional.empty()));
            }
        }
        // The calls of single messages report an outage.
        if (failure != null && Outage.of(failure) == Outage.NONE && !calls.running().isStopping()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0} has failed for a batch of {1}, so each message runs alone: {2}",
                    calls.receiver().name(),
                    messages.size(),
                    LogText.message(RootCause.describe(Futures.unwrap(failure))));
        }
        start();
    }

    private void overdue(List<Held> messages, Call call) {
        LOG.log(
                System.Logger.Level.WARNING,
                "{0}: {1} still runs after {2} for a batch of {3}. The messages return to their queue, and then run alone. If the method needs longer, lower the size of its batches or raise its maxRunTime",
                ErrorCode.TIMED_OUT.id(),
                calls.receiver().name(),
                calls.maxRunTime(),
                messages.size());
        for (Held held : messages) {
            terms.suspect(held.delivery());
            held.giveBack();
        }
        call.overdue();
    }

    /** Gives back the messages that have not run, and frees the place once. */
    private void end(Duration pause) {
        giveBackWaiting();
        if (over.compareAndSet(false, true)) {
            whenOver.accept(pause);
        }
    }

    private void giveBackWaiting() {
        for (Part part = parts.poll(); part != null; part = parts.poll()) {
            part.messages().forEach(Held::giveBack);
        }
    }

    /**
     * One call. An overdue one must not keep its place, unless its thread is still in a method that
     * allows no second.
     */
    private final class Call {
        private volatile boolean returned;
        private volatile boolean overdue;

        void returned() {
            returned = true;
            check();
        }

        void overdue() {
            overdue = true;
            check();
        }

        private void check() {
            if (overdue && (returned || calls.concurrency() > 1)) {
                end(Duration.ZERO);
            }
        }
    }
}
