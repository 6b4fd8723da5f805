package io.mpreg.reactive;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.spi.EjbLifecycle;
import io.mpreg.api.spi.StartupHold;
import io.mpreg.api.spi.ThreadTransaction;
import io.mpreg.client.ApplicationRuntime;
import io.mpreg.client.FailureRule;
import io.mpreg.client.Receiver;
import io.mpreg.client.Receivers;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscriber;

/**
 * The channels of one application, from their wiring to its stop.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class Channels {

    private final MpregClient client;
    private final Function<String, Set<Type>> payloadTypes;
    private final ChannelMethods methods;
    private final Receivers receivers;
    private final ThreadTransaction transaction;
    private final ChannelThreads threads = new ChannelThreads();
    private final List<ChannelSubscription> incoming = new CopyOnWriteArrayList<>();
    private final List<OutgoingChannel> outgoing = new CopyOnWriteArrayList<>();
    private final Semaphore progress = new Semaphore(0);

    private volatile boolean stopping;
    private volatile boolean draining;
    private volatile boolean held;
    private volatile Function<Set<String>, StartupHold> holds = addresses -> StartupHold.NONE;

    /**
     * Creates the channels.
     *
     * @param payloadTypes the types that the consumers of a channel ask for, by its name
     */
    Channels(
            MpregClient client,
            Function<String, Set<Type>> payloadTypes,
            ChannelMethods methods,
            Receivers receivers) {
        this(client, payloadTypes, methods, receivers, ThreadTransaction.ofServer());
    }

    Channels(
            MpregClient client,
            Function<String, Set<Type>> payloadTypes,
            ChannelMethods methods,
            Receivers receivers,
            ThreadTransaction transaction) {
        this.transaction = transaction;
        this.methods = methods;
        this.receivers = receivers;
        this.client = client;
        this.payloadTypes = payloadTypes;
    }

    /**
     * Returns an incoming channel. Each of its subscribers is a consumer of its own at the node.
     */
    Publisher<Message<?>> incoming(Config config) {
        IncomingSettings settings = IncomingSettings.read(config, payloadTypes);
        String channel = Attributes.incoming(config).channel();
        if (settings.origin() instanceof IncomingSettings.FromQueue from) {
            // Both servers wire the channels while they validate the deployment, before it starts.
            receivers.addDurable(
                    "group " + from.consumer().queue() + " " + from.consumer().group().orElse(""));
        }
        return subscriber -> {
            Objects.requireNonNull(subscriber, "subscriber");
            Receiver receiver =
                    receivers.add(
                            Receiver.Kind.INCOMING_CHANNEL, methods.describeIncoming(channel));
            if (settings.origin() instanceof IncomingSettings.FromQueue from) {
                receivers
                        .channels()
                        .readsQueue(
                                receiver,
                                from.consumer(),
                                from.binding(),
                                (queues, group) ->
                                        QueueSource.openOrCreate(queues, group, from.binding()));
            } else if (settings.origin() instanceof IncomingSettings.FromTopics from) {
                receivers.channels().readsTopics(receiver, from.subscription().patterns());
            }
            ChannelSubscription subscription =
                    new ChannelSubscription(this, settings, receiver, methods.consumer(channel));
            incoming.add(subscription);
            if (stopping) {
                subscription.fail(stopped(settings.description()));
            }
            subscription.open(subscriber);
        };
    }

    Subscriber<Message<?>> outgoing(Config config) {
        OutgoingSettings settings = OutgoingSettings.read(config);
        String name = Attributes.outgoing(config).channel();
        Receiver receiver =
                receivers.add(Receiver.Kind.OUTGOING_CHANNEL, methods.describeOutgoing(name));
        OutgoingChannel channel =
                new OutgoingChannel(
                        this,
                        settings,
                        receiver,
                        methods.startsAtStream(name),
                        methods.startsAtGenerator(name));
        outgoing.add(channel);
        return channel;
    }

    static MpregException stopped(String channel) {
        return MpregException.of(
                ErrorCode.UNAVAILABLE, channel + " has ended with its application");
    }

    /** Returns the rule for a channel's failures. It is made on first use, after the start. */
    Supplier<FailureRule> failureRule(Receiver receiver, @Nullable Method method) {
        AtomicReference<@Nullable FailureRule> made = new AtomicReference<>();
        return () ->
                Objects.requireNonNull(
                        made.updateAndGet(
                                known ->
                                        known != null
                                                ? known
                                                : new FailureRule(
                                                        receiver,
                                                        client.edition(),
                                                        threads::millis,
                                                        method,
                                                        "its messages")));
    }

    MpregClient client() {
        return client;
    }

    ThreadTransaction transaction() {
        return transaction;
    }

    ChannelThreads threads() {
        return threads;
    }

    /** Returns whether a channel would miss a publication, because it has no node yet. */
    boolean missesPublications() {
        return incoming.stream().anyMatch(ChannelSubscription::missesPublications);
    }

    void forget(ChannelSubscription subscription) {
        incoming.remove(subscription);
    }

    /**
     * Keeps the calls of the methods within the life of the EJBs, if they need any. It comes before
     * {@link #start}.
     */
    void follow(EjbLifecycle ejbs, Duration grace) {
        holds = ejbs::hold;
        if (methods.beanClasses().stream().anyMatch(ejbs::limits)) {
            held = true;
            ejbs.started().thenRun(this::release);
            ejbs.beforeStop(
                    () -> {
                        held = true;
                        stopIncoming(grace);
                    });
        }
    }

    StartupHold hold(IncomingSettings channel) {
        Set<String> addresses = new HashSet<>();
        if (channel.origin() instanceof IncomingSettings.FromQueue queue) {
            addresses.add(StartupHold.queue(queue.consumer().queue()));
        }
        if (channel.hearsTopics()) {
            addresses.add(StartupHold.TOPICS);
        }
        return holds.apply(addresses);
    }

    private void release() {
        held = false;
        incoming.forEach(ChannelSubscription::wake);
        outgoing.forEach(OutgoingChannel::wake);
    }

    /** Returns whether the methods must not be called now. */
    boolean isHeld() {
        return held;
    }

    void start(ApplicationRuntime runtime) {
        threads.start(runtime);
    }

    boolean isStopping() {
        return stopping;
    }

    /** Notes that a message has been settled, which a stop may wait for. */
    void settled() {
        if (draining) {
            progress.release();
        }
    }

    /**
     * Ends all channels. Messages that are under way after the grace period are rejected, or return
     * to their queues.
     */
    void stop(Duration grace) {
        stopping = true;
        List<ChannelSubscription> subscriptions = stopIncoming(grace);
        outgoing.forEach(OutgoingChannel::close);
        subscriptions.forEach(subscription -> subscription.source().abandon());
    }

    private List<ChannelSubscription> stopIncoming(Duration grace) {
        draining = true;
        List<ChannelSubscription> subscriptions = List.copyOf(incoming);
        subscriptions.forEach(ChannelSubscription::stop);
        awaitSettlement(subscriptions, System.nanoTime() + grace.toNanos());
        return subscriptions;
    }

    private void awaitSettlement(List<ChannelSubscription> subscriptions, long deadline) {
        try {
            while (subscriptions.stream().anyMatch(any -> any.source().hasUnsettled())
                    || outgoing.stream().anyMatch(OutgoingChannel::hasUnsettled)) {
                long left = deadline - System.nanoTime();
                if (left <= 0 || !progress.tryAcquire(left, TimeUnit.NANOSECONDS)) {
                    return;
                }
                progress.drainPermits();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
