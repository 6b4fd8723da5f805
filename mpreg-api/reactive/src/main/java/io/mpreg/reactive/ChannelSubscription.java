package io.mpreg.reactive;

import io.mpreg.api.spi.StartupHold;
import io.mpreg.client.FailureRule;
import io.mpreg.client.Receiver;
import io.mpreg.reactive.IncomingSettings.FromQueue;
import io.mpreg.reactive.IncomingSettings.FromTopics;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/**
 * One subscriber of an incoming channel. A loop passes the messages of its source on as far as the
 * demand goes, so the subscriber never runs on a thread of the node, or on one that only requests.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class ChannelSubscription implements Subscription {

    private static final System.Logger LOG = System.getLogger(ChannelSubscription.class.getName());

    private final Channels channels;
    private final IncomingSettings settings;
    private final Receiver receiver;
    private final boolean hasMethod;

    private final SignalLoop loop;
    private final MessageSource source;
    private final AtomicLong demand = new AtomicLong();

    /** Null until it has its subscription, and after the end. */
    private volatile @Nullable Subscriber<? super Message<?>> subscriber;

    private volatile boolean cancelled;
    private volatile boolean stopped;
    private volatile @Nullable RuntimeException failure;
    private boolean ended;
    private boolean thrown;
    private @Nullable StartupHold hold;

    ChannelSubscription(
            Channels channels,
            IncomingSettings settings,
            Receiver receiver,
            @Nullable Method method) {
        Supplier<FailureRule> rule = channels.failureRule(receiver, method);
        this.hasMethod = method != null;

        this.receiver = receiver;
        this.channels = channels;
        this.settings = settings;
        loop = new SignalLoop(channels.threads(), Duration.ZERO, this::step);
        source =
                settings.origin() instanceof FromQueue queue
                        ? new QueueSource(channels, settings, queue, loop, receiver, rule)
                        : new TopicSource(
                                channels,
                                settings,
                                ((FromTopics) settings.origin()).subscription(),
                                loop,
                                receiver,
                                rule);
    }

    void open(Subscriber<? super Message<?>> target) {
        try {
            target.onSubscribe(this);
        } catch (RuntimeException e) {
            cancel();
            throw e;
        }
        subscriber = target;
        loop.signal();
    }

    @Override
    public void request(long messages) {
        if (messages <= 0) {
            fail(
                    new IllegalArgumentException(
                            "a request must be positive (rule 3.9), was " + messages));
        } else {
            demand.accumulateAndGet(messages, (a, b) -> a + b < 0 ? Long.MAX_VALUE : a + b);
            loop.signal();
        }
    }

    void fail(RuntimeException cause) {
        failure = cause;
        loop.signal();
    }

    @Override
    public void cancel() {
        cancelled = true;
        loop.signal();
    }

    /** Ends the stream, without waiting for a subscriber that is busy. */
    void stop() {
        stopped = true;
        source.close();
        loop.signal();
    }

    void wake() {
        loop.signal();
    }

    MessageSource source() {
        return source;
    }

    /** Returns whether the channel would still miss a publication, as it has no node yet. */
    boolean missesPublications() {
        return settings.hearsTopics() && source.isStarting();
    }

    private void step() {
        Subscriber<? super Message<?>> target = subscriber;
        if (!ended && target != null && isOpen()) {
            deliver(target);
        }
        if (!isOpen() && (cancelled || target != null)) {
            end(target);
        }
        if (ended && !source.hasUnsettled()) {
            source.abandon();
            channels.forget(this);
        }
    }

    private boolean wantsMessages() {
        return demand.get() > 0 && !(hasMethod && channels.isHeld());
    }

    private boolean isOpen() {
        return !cancelled && !stopped && failure == null;
    }

    private void deliver(Subscriber<? super Message<?>> target) {
        receiver.maxRunTime(channels.threads().runtime().maxRunTime());
        for (int left = settings.prefetch(); wantsMessages() && isOpen(); left--) {
            if (left == 0) {
                loop.signal();
                break;
            }
            IncomingMessage message = source.poll();
            if (message == null) {
                break;
            }
            demand.decrementAndGet();
            receiver.callBegins();
            try {
                if (hold == null) {
                    hold = hasMethod ? channels.hold(settings) : StartupHold.NONE;
                }
                hold.await();
                message.passTo(target, channels.transaction());
            } catch (RuntimeException | Error e) {
                LOG.log(
                        System.Logger.Level.ERROR,
                        settings.description() + " has ended, because its subscriber has thrown",
                        e);
                cancelled = true;
                receiver.ended("its subscriber has thrown " + IncomingMessage.describe(e));
                thrown = true;
                message.reject(e);
            } finally {
                receiver.callReturned();
            }
        }
        if (isOpen()) {
            source.fetch(wantsMessages());
        }
    }

    private void end(@Nullable Subscriber<? super Message<?>> target) {
        subscriber = null;
        if (ended) {
            return;
        }
        ended = true;
        source.close();
        if (stopped || !(thrown || hasMethod)) {
            // An injected stream ends whenever its subscriber has had enough.
            receiver.remove();
        } else if (!thrown) {
            receiver.ended(
                    "the server has cancelled it, as it does after a failure in the application's stream; see the log");
        }
        if (target != null && !cancelled) {
            RuntimeException cause = failure;
            if (cause != null) {
                target.onError(cause);
            } else {
                target.onComplete();
            }
        }
    }
}
