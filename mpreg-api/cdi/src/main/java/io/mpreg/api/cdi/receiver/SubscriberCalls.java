package io.mpreg.api.cdi.receiver;

import io.mpreg.api.Correlation;
import io.mpreg.api.Ulid;
import io.mpreg.api.cdi.bean.CallsInFlight;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.spi.Backoff;
import io.mpreg.api.spi.Outage;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.client.FailureRule;
import io.mpreg.client.Receiver;
import io.mpreg.concurrent.Futures;
import io.mpreg.concurrent.RateLimit;
import io.mpreg.wire.rpc.CallDenial;
import io.mpreg.wire.rpc.SignalIds;
import io.mpreg.wire.text.LogText;
import io.mpreg.wire.topic.ListenerStop;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The calls of one subscriber, observer or topic listener. A call whose failure is free by the
 * {@link FailureRule} is repeated, while later messages wait in the subscription. Without a
 * persistent name, that is only a call whose body has not begun. Other failures go to the
 * subscription.
 *
 * <p><b>Threads.</b> Thread-safe. A call is repeated on the listener's thread, unless it was
 * asynchronous and has failed after its return.
 */
public final class SubscriberCalls {
    private static final Backoff POLLS = new Backoff(10, 640);

    private static final System.Logger LOG = System.getLogger(SubscriberCalls.class.getName());

    private final Receiver receiver;
    private final CallsInFlight running;
    private final NodeTracker node;
    private final boolean persistent;
    private final FailureRule rule;
    private final SignalIds signalIds;
    private final RateLimit warnings;

    /** The end of the calls that are repeated after their return. Further messages wait for it. */
    private volatile CompletableFuture<?> late = CompletableFuture.completedFuture(null);

    private record Call(Ulid message, Callable<?> method, @Nullable Object correlation) {}

    public SubscriberCalls(
            SubscriptionSpec spec,
            @Nullable Method method,
            Receiver receiver,
            CallsInFlight running,
            NodeTracker node) {
        this.receiver = receiver;
        this.running = running;
        this.node = node;
        this.persistent = spec.persistent();
        this.signalIds =
                SignalIds.of(
                        node.application().settings().edition(),
                        spec,
                        node.application().name(),
                        method == null ? UUID.randomUUID().toString() : receiver.name());
        this.rule =
                node.application()
                        .failureRule(
                                receiver,
                                method,
                                "the messages on " + String.join(", ", spec.patterns()));
        this.warnings = new RateLimit(Duration.ofSeconds(1), node.application().threads()::nanos);
        receiver.maxRunTime(node.application().settings().maxRunTime());
    }

    /**
     * Calls the method for a message, and throws a failure that is the message's own.
     *
     * @throws ListenerStop if a persistent name is to keep the message for its next subscriber
     */
    public void deliver(Ulid message, Callable<?> method) throws Exception {
        boolean called =
                (late.isDone() || awaitLate())
                        && call(new Call(message, method, Correlation.capture()));
        if (!called && persistent) {
            throw new ListenerStop();
        }
    }

    private boolean awaitLate() throws InterruptedException {
        CompletableFuture<Boolean> event = new CompletableFuture<>();
        var unused = late.thenRun(() -> event.complete(true));
        return running.awaitEvent(event);
    }

    /**
     * Waits for the stage or future that a call has returned, throws its failure, and returns null.
     */
    public @Nullable Object awaitEnd(@Nullable Object result) throws Exception {
        if (result instanceof CompletionStage<?> stage) {
            running.valueOf(running.untilAbandoned(stage));
        } else if (result instanceof Future<?> future) {
            running.valueOf(future);
        }
        return null;
    }

    /**
     * Waits until an asynchronous method has begun, and throws the refusal that comes instead.
     * Until then the subscription must keep the message.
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
            Duration pause;
            receiver.callBegins();
            SignalIds.Call signals = signalIds.enter(call.message());
            try {
                watch(call, call.method().call());
                return true;
            } catch (ListenerStop stop) {
                return false;
            } catch (Exception e) {
                if (persistent && running.isStopping() && !CallDenial.is(e)) {
                    return false;
                }
                pause = judge(call, e).orElseThrow(() -> e);
            } finally {
                SignalIds.leave(signals);
                receiver.callReturned();
                running.leave();
            }
            if (!await(pause)) {
                break;
            }
        }
        return false;
    }

    private boolean await(Duration pause) throws InterruptedException {
        CompletableFuture<Boolean> over = new CompletableFuture<>();
        node.executeLater(pause, () -> over.complete(true));
        return running.awaitEvent(over);
    }

    private Optional<Duration> judge(Call call, Throwable failure) {
        return (persistent
                        ? rule.judge(call.message(), failure)
                        : rule.judgeAtMostOnce(call.message(), failure))
                .map(FailureRule.Wait::time);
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
            if (outcome.getNow(null) instanceof Exception known
                    && persistent
                    && Outage.of(known) == Outage.CALL_REFUSED) {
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
        } else if (judge(call, failure).isPresent()) {
            repeatLater(call);
        } else {
            warn(call, failure);
        }
    }

    /* The subscription has let go of the message, so its queue cannot repeat it. */
    private synchronized void repeatLater(Call call) {
        late = late.thenRunAsync(() -> repeat(call), node::executeSoon);
    }

    private void repeat(Call call) {
        Object before = Correlation.enter(call.correlation());
        try {
            call(
                    new Call(
                            call.message(),
                            () -> awaitEnd(call.method().call()),
                            call.correlation()));
        } catch (Exception | Error e) {
            warn(call, e);

        } finally {
            Correlation.leave(before);
        }
    }

    private void warn(Call call, Throwable failure) {

        if (warnings.allows()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    receiver.name()
                            + " has failed for message "
                            + call.message()
                            + " after its return, and a topic does not repeat it",
                    LogText.of(failure));
        }
    }
}
