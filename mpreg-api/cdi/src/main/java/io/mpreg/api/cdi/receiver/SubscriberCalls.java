package io.mpreg.api.cdi.receiver;

import io.mpreg.api.Correlation;
import io.mpreg.api.Ulid;
import io.mpreg.api.cdi.bean.CallsInFlight;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.spi.Backoff;
import io.mpreg.api.spi.Outage;
import io.mpreg.api.spi.RootCause;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.client.Receiver;
import io.mpreg.concurrent.Futures;
import io.mpreg.concurrent.RateLimit;
import io.mpreg.wire.text.LogText;
import io.mpreg.wire.topic.ListenerStop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The calls of one subscriber, observer or topic listener. A topic does not repeat a message, so
 * this class repeats a call that Fault Tolerance has refused, while later messages wait in the
 * subscription's buffer. A persistent name promises each message at least once, so its calls are
 * also repeated in any other {@link Outage}.
 *
 * <p><b>Threads.</b> Thread-safe. A call is repeated on the listener's thread, unless it was
 * asynchronous and has failed after its return.
 */
public final class SubscriberCalls {
    private static final Backoff POLLS = new Backoff(10, 640);

    private static final System.Logger LOG = System.getLogger(SubscriberCalls.class.getName());

    /** The repeated asynchronous calls without an outcome at which further messages wait. */
    private static final int MAX_REPEATING = 256;

    private final Receiver receiver;
    private final CallsInFlight running;
    private final NodeTracker node;
    private final boolean persistent;
    private final String messages;
    private final RateLimit warnings;

    // Guarded by this.
    private final List<Call> refused = new ArrayList<>();
    private final Set<Call> repeating = new HashSet<>();
    private String lastRefusal = "";
    private boolean inRound;

    /** The event for which further messages wait; null if they need not. */
    private volatile @Nullable CountDownLatch room;

    private record Call(Ulid message, Callable<?> method, @Nullable Object correlation) {}

    public SubscriberCalls(
            SubscriptionSpec spec, Receiver receiver, CallsInFlight running, NodeTracker node) {
        this.receiver = receiver;
        this.running = running;
        this.node = node;
        this.persistent = spec.persistent();
        this.messages = "the messages on " + String.join(", ", spec.patterns());
        this.warnings = new RateLimit(Duration.ofSeconds(1), node.application().threads()::nanos);
        receiver.maxRunTime(node.application().settings().maxRunTime());
    }

    /**
     * Calls the method for a message, and throws a failure that is the message's own.
     *
     * @throws ListenerStop if a persistent name is to keep the message for its next subscriber
     */
    public void deliver(Ulid message, Callable<?> method) throws Exception {
        CountDownLatch event = room;
        boolean called =
                (event == null || running.awaitEvent(event))
                        && call(new Call(message, method, Correlation.capture()));
        if (!called && persistent) {
            throw new ListenerStop();
        }
    }

    /**
     * Waits until an asynchronous method has begun, and throws the refusal that comes instead.
     * Until then the persistent name must keep the message.
     *
     * @param result the stage or future that the call has returned
     */
    public void awaitAdmission(CompletionStage<?> begun, @Nullable Object result) throws Exception {
        Future<?> outcome =
                result instanceof CompletionStage<?> stage
                        ? running.untilAbandoned(stage)
                        : (Future<?>) result;
        CountDownLatch admitted = new CountDownLatch(1);
        begun.thenRun(admitted::countDown);
        while (outcome != null && !admitted.await(POLLS.firstMs(), TimeUnit.MILLISECONDS)) {
            if (running.isStopping()) {
                throw new ListenerStop();
            }
            if (outcome.isDone()) {
                running.valueOf(outcome);
                return;
            }
        }
    }

    /** Repeats a call until nothing hinders it; returns false if the stop comes first. */
    private boolean call(Call call) throws Exception {
        while (running.enter()) {
            Exception hindrance;
            receiver.callBegins();
            try {
                watch(call, call.method().call());
                return true;
            } catch (ListenerStop stop) {
                return false;
            } catch (Exception e) {
                if (!isRepeated(call, e)) {
                    receiver.failed(e);
                    throw e;
                }
                hindrance = e;
            } finally {
                receiver.callReturned();
                running.leave();
            }
            CountDownLatch pause = new CountDownLatch(1);
            node.executeLater(
                    receiver.pause(messages, RootCause.describe(hindrance)), pause::countDown);
            if (!running.awaitEvent(pause)) {
                break;
            }
        }
        return false;
    }

    private boolean isRepeated(Call call, Throwable failure) {
        return persistent ? receiver.excuses(call.message(), failure) : isRefusal(failure);
    }

    private static boolean isRefusal(Throwable failure) {
        return Outage.of(failure) == Outage.CALL_REFUSED;
    }

    /**
     * Follows the work that a call has left running. A refusal that is known already is thrown, so
     * that the message keeps its place.
     */
    private void watch(Call call, @Nullable Object result) throws Exception {
        if (result instanceof CompletionStage<?> stage) {
            CompletableFuture<@Nullable Throwable> outcome = new CompletableFuture<>();
            stage.whenComplete(
                    (value, failure) ->
                            outcome.complete(failure == null ? null : Futures.unwrap(failure)));
            if (outcome.getNow(null) instanceof Exception known && isRefusal(known)) {
                throw known;
            }
            outcome.thenAccept(failure -> ended(call, failure));
        } else if (result instanceof Future<?> future) {
            poll(call, future, 0);
        } else {
            ended(call, null);
        }
    }

    /* A plain future tells nobody of its end. */
    private void poll(Call call, Future<?> future, long polls) {
        if (!future.isDone()) {
            node.executeLater(POLLS.pause(polls), () -> poll(call, future, polls + 1));
            return;
        }
        try {
            running.valueOf(future);
            ended(call, null);
        } catch (Exception | Error e) {
            ended(call, e);
        }
    }

    private void ended(Call call, @Nullable Throwable failure) {
        if (failure == null) {
            receiver.worked();
        } else if (isRepeated(call, failure)) {
            repeatLater(call, failure);
            return;
        } else {
            receiver.failed(failure);
            warn(call, failure);
        }
        forget(call);
    }

    private synchronized void repeatLater(Call call, Throwable failure) {
        if (repeating.add(call)) {

            warn(call, "it is repeated until the application stops", failure);
        }
        refused.add(call);
        lastRefusal = RootCause.describe(failure);
        schedule();
    }

    private synchronized void forget(Call call) {
        if (!repeating.isEmpty() && repeating.remove(call)) {
            schedule();
        }
    }

    /** Plans the next round of repetitions, or lets further messages come if none is needed. */
    private synchronized void schedule() {
        if (inRound) {
            return;
        }
        CountDownLatch event = room;
        if (!refused.isEmpty()) {
            inRound = true;
            room = event == null ? new CountDownLatch(1) : event;
            node.executeLater(receiver.pause(messages, lastRefusal), this::runRound);
        } else if (event != null && repeating.size() < MAX_REPEATING) {
            room = null;
            event.countDown();
        }
    }

    private void runRound() {
        List<Call> due;
        synchronized (this) {
            due = List.copyOf(refused);
            refused.clear();
        }
        due.forEach(this::repeat);
        synchronized (this) {
            inRound = false;
            schedule();
        }
    }

    private void repeat(Call call) {
        Object before = Correlation.enter(call.correlation());
        try {
            call(call);
        } catch (Exception | Error e) {
            warn(call, e);
            forget(call);
        } finally {
            Correlation.leave(before);
        }
    }

    private void warn(Call call, Throwable failure) {
        warn(call, "a topic does not repeat it", failure);
    }

    private void warn(Call call, String consequence, Throwable failure) {
        if (warnings.allows()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    receiver.name()
                            + " has failed for message "
                            + call.message()
                            + " after its return, and "
                            + consequence,
                    LogText.of(failure));
        }
    }
}
