package io.mpreg.reactive;

import static java.util.Objects.requireNonNull;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Message;
import io.mpreg.api.MpregException;
import io.mpreg.api.Value;
import io.mpreg.api.topic.Subscription;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.client.FailureRule;
import io.mpreg.client.Receiver;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The messages of a subscription. It grants credit for as many as it has room for, so that all
 * others wait in the node's buffer, and logs the node's reports of those that do not fit there.
 */
final class TopicSource implements MessageSource {

    private static final System.Logger LOG = System.getLogger(TopicSource.class.getName());

    private static final String DROPS = "mpreg.monitoring.alert.warning.slow_consumer";

    private final Channels channels;
    private final IncomingSettings settings;
    private final SubscriptionSpec spec;
    private final String id = UUID.randomUUID().toString();
    private final SignalLoop loop;
    private final ChannelWarning dropped;
    private final ChannelWarning unprocessed;
    private final RetryPause pause;
    private final Receiver receiver;
    private final Supplier<FailureRule> rule;
    private final AtomicLong reportedDrops = new AtomicLong();
    private final List<Subscription> subscriptions = new CopyOnWriteArrayList<>();

    // Guarded by this. Together they have the prefetch, but a new node brings new credit.
    private final Deque<Message<Value>> waiting = new ArrayDeque<>();
    private int credit;

    /**
     * The messages that were refused before their method began. They come again after a pause,
     * before all others.
     */
    private final Deque<Message<Value>> refused = new ArrayDeque<>();

    private volatile boolean starting = true;
    private volatile boolean closed;
    private volatile @Nullable Throwable endedBy;
    private @Nullable Subscription subscription;

    TopicSource(
            Channels channels,
            IncomingSettings settings,
            SubscriptionSpec spec,
            SignalLoop loop,
            Receiver receiver,
            Supplier<FailureRule> rule) {
        this.rule = rule;
        this.receiver = receiver;
        this.channels = channels;
        this.settings = settings;
        this.spec = spec.id(id).credit(settings.prefetch());
        this.loop = loop;
        ChannelThreads threads = channels.threads();
        String channel = settings.description();
        dropped =
                new ChannelWarning(
                        threads, channel + " is too slow, and the node has dropped messages");
        unprocessed =
                new ChannelWarning(
                        threads,
                        channel + " has not processed messages, which a topic does not repeat");
        pause =
                new RetryPause(
                        threads,
                        loop::signal,
                        new ChannelWarning(
                                threads, channel + " has no subscription and keeps trying"));
    }

    @Override
    public void fetch(boolean wanted) {
        if (closed || pause.isPaused()) {
            return;
        }
        Throwable end = endedBy;
        Subscription open = subscription;
        if (end != null) {
            endedBy = null;
            failed(end);
        } else if (open != null) {
            grant(open);
        } else if (isEmpty()) {
            try {
                attach(channels.client().topics());
            } catch (RuntimeException e) {
                failed(e);
            }
        }
    }

    private synchronized boolean isEmpty() {
        return waiting.isEmpty();
    }

    private void failed(Throwable failure) {
        starting &= RetryPause.isTransient(failure);
        subscription = null;
        detach();
        receiver.waiting(ChannelWarning.describe(failure));
        pause.failed(failure);
    }

    private void attach(TopicClient topics) {
        reportedDrops.set(0);
        watchDrops(topics);
        synchronized (this) {
            credit = settings.prefetch();
        }
        Subscription made = topics.subscribe(spec, Value.class, this::arrived);
        subscriptions.add(made);
        subscription = made;
        starting = false;
        pause.succeeded();
        receiver.registered();
        made.ended()
                .whenComplete(
                        (none, failure) -> {
                            if (failure != null) {
                                endedBy = ChannelWarning.unwrap(failure);
                                loop.signal();
                            }
                        });
        if (closed) {
            detach();
        }
    }

    private void watchDrops(TopicClient topics) {
        try {
            subscriptions.add(topics.subscribe(DROPS, Object.class, this::alerted));
        } catch (MpregException e) {
            if (e.code() != ErrorCode.FORBIDDEN) {
                throw e;
            }
            LOG.log(
                    System.Logger.Level.INFO,
                    settings.description()
                            + " may not subscribe to "
                            + DROPS
                            + ", so only the node counts the messages that it drops");
        }
    }

    private void alerted(Message<Object> alert) {
        if (alert.body() instanceof Map<?, ?> facts
                && id.equals(facts.get("subscription"))
                && facts.get("dropped") instanceof Number count) {
            // The node reports its total, at most once a second. A new node begins at zero.
            long total = count.longValue();
            long before = reportedDrops.getAndSet(total);
            long more = total > before ? total - before : total;
            dropped.report(
                    more,
                    ErrorCode.LIMIT_REACHED.id()
                            + " "
                            + facts.get("reason")
                            + ". The metrics pubsub.dropped.* have the exact number; the attribute durable keeps the messages in a queue");
        }
    }

    private void arrived(Message<Value> message) {
        synchronized (this) {
            waiting.add(message);
            credit = Math.max(0, credit - 1);
        }
        loop.signalHere();
    }

    private void grant(Subscription open) {
        int room;
        synchronized (this) {
            room = settings.prefetch() - waiting.size() - refused.size() - credit;
            if (2 * room < settings.prefetch()) {
                return;
            }
            credit += room;
        }
        try {
            open.request(room);
        } catch (MpregException e) {
            LOG.log(System.Logger.Level.DEBUG, "the next node begins with the whole credit", e);
        }
    }

    @Override
    public @Nullable IncomingMessage poll() {
        for (Message<Value> message = next(); message != null; message = next()) {
            try {
                return new PublishedMessage(
                        message, settings.convert(requireNonNull(message.body())));
            } catch (RuntimeException e) {
                skipped(message, e);
            }
        }
        return null;
    }

    private synchronized @Nullable Message<Value> next() {
        return refused.isEmpty() ? waiting.poll() : null;
    }

    private synchronized void repeatLater(Message<Value> message, Duration wait) {
        refused.add(message);
        if (refused.size() == 1) {
            channels.threads().after(wait, this::resume);
        }
    }

    private void resume() {
        synchronized (this) {
            while (!refused.isEmpty()) {
                waiting.addFirst(refused.removeLast());
            }
        }
        loop.signal();
    }

    private void skipped(Message<Value> message, Throwable reason) {
        unprocessed.report(1, "message " + message.id() + ": " + IncomingMessage.describe(reason));
    }

    @Override
    public boolean isStarting() {
        return starting && !closed;
    }

    @Override
    public boolean hasUnsettled() {
        return false;
    }

    @Override
    public void close() {
        closed = true;
        detach();
        int unused;
        synchronized (this) {
            unused = waiting.size() + refused.size();
            waiting.clear();
            refused.clear();
        }
        if (unused > 0) {
            unprocessed.report(unused, "the channel has ended");
        }
    }

    private void detach() {
        for (Subscription open : List.copyOf(subscriptions)) {
            subscriptions.remove(open);
            try {
                open.close();
            } catch (RuntimeException e) {
                LOG.log(System.Logger.Level.DEBUG, "a subscription has ended with its node", e);
            }
        }
    }

    @Override
    public void abandon() {
        dropped.flush();
        unprocessed.flush();
    }

    private final class PublishedMessage extends IncomingMessage {

        private final Message<Value> message;

        PublishedMessage(Message<Value> message, Object payload) {
            super(payload);
            this.message = message;
        }

        @Override
        MpregMetadata metadata() {
            return new MpregMetadata(
                    message.id(),
                    Optional.of(message.topic()),
                    message.headers(),
                    message.timestamp(),
                    1,
                    false);
        }

        @Override
        void acknowledge() {
            // The node keeps no trace of the message.
            receiver.worked();
        }

        @Override
        void reject(Throwable reason) {
            rule.get()
                    .judgeAtMostOnce(message.id(), reason)
                    .filter(any -> !closed)
                    .ifPresentOrElse(
                            wait -> repeatLater(message, wait.time()),
                            () -> skipped(message, reason));
        }
    }
}
