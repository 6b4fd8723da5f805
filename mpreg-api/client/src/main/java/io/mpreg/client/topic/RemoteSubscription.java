package io.mpreg.client.topic;

import io.mpreg.api.Correlation;
import io.mpreg.api.Headers;
import io.mpreg.api.Message;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.spi.CleanCall;
import io.mpreg.api.spi.TraceScope;
import io.mpreg.api.topic.Subscription;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.client.connection.Callback;
import io.mpreg.client.connection.Connection;
import io.mpreg.client.connection.Deregistration;
import io.mpreg.client.connection.InlineEligibility;
import io.mpreg.client.connection.Restorable;
import io.mpreg.client.request.Request;
import io.mpreg.concurrent.RateLimit;
import io.mpreg.concurrent.SerialExecutor;
import io.mpreg.wire.Fields;
import io.mpreg.wire.queue.UnreadablePayload;
import io.mpreg.wire.rpc.CallDenial;
import io.mpreg.wire.rpc.SignalIds;
import io.mpreg.wire.text.LogText;
import io.mpreg.wire.topic.KeptListener;
import io.mpreg.wire.topic.ListenerStop;
import io.mpreg.wire.topic.Rejection;
import io.mpreg.wire.topic.TopicForms;
import io.mpreg.wire.trace.ThreadScope;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A subscription over a connection. The node may be one credit window ahead of the listener;
 * further messages wait at the node, under the subscription's policy.
 *
 * <p>After a reconnect, a subscription that asked for the backlog resumes after the last message it
 * saw.
 */
final class RemoteSubscription<T> implements Subscription, Restorable {

    private static final System.Logger LOG = System.getLogger(RemoteSubscription.class.getName());

    private static final int CAPACITY = 65_536;
    private static final Duration WARNING_PAUSE = Duration.ofMinutes(1);

    /** Number of messages counted in one step. */
    private static final int TOGETHER = 16;

    private final String id;
    private final SubscriptionSpec spec;
    private final TopicListener<T> listener;
    private final Connection connection;
    private final RateLimit warnings;
    private final RemoteTopics topics;
    private final SignalIds signalIds;
    private final int window;

    /** Whether a new link continues after the last message. */
    private final boolean resumes;

    private volatile SerialExecutor<Callback> callbacks;
    private final AtomicBoolean open = new AtomicBoolean(true);

    /** True if a replacement uses the same serial executor. */
    private volatile boolean shared;

    /** True while a replaced subscription still delivers its buffered messages. */
    private volatile boolean draining;

    /** The replaced subscription, until it has drained. */
    private volatile @Nullable RemoteSubscription<?> drainingPredecessor;

    private final AtomicInteger waiting = new AtomicInteger();
    private final CreditWindow credit;
    private final AtomicInteger granted;
    private final AtomicLong dropped = new AtomicLong();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    /** Whether the listener has declined a message, so that no later one may be acknowledged. */
    private volatile boolean stopped;

    // Used only by the callbacks.
    private @Nullable String decodingError;
    private @Nullable Rejection rejection;
    private boolean marked;
    private long undecoded;

    private volatile int replayed;
    private volatile boolean truncated;
    private volatile String tag = "";

    /** Whether the node has accepted the first request. */
    private volatile boolean confirmed;

    /** The subscription that this one replaces if the node agrees. */
    private volatile @Nullable RemoteSubscription<?> former;

    private final AtomicReference<@Nullable Ulid> last = new AtomicReference<>();

    RemoteSubscription(
            String id,
            SubscriptionSpec spec,
            TopicListener<T> listener,
            Connection connection,
            int window,
            RemoteTopics topics) {
        this.id = id;
        this.spec = spec;
        this.listener = listener;
        this.signalIds =
                SignalIds.of(listener.codec().edition(), spec, connection.application(), id);
        this.connection = connection;
        this.warnings = new RateLimit(WARNING_PAUSE, connection.threads()::nanos);
        this.window = window;
        this.resumes = spec.since().isPresent() || !spec.backlog().isZero();
        this.topics = topics;
        this.granted = new AtomicInteger(spec.credit().orElse(window));
        this.credit = new CreditWindow(window);
        InlineEligibility eligibility = new InlineEligibility();
        this.callbacks =
                Callback.serialExecutor(action -> connection.run(action, eligibility), CAPACITY);
    }

    CompletionStage<?> begin(UnaryOperator<Request> bound) {
        CompletionStage<Fields> reply =
                connection.register(bound.apply(request()), () -> confirmed = true);
        return reply.thenAccept(
                fields -> {
                    TopicForms.Subscribed made = TopicForms.SUBSCRIBE.reply().read(fields);
                    replayed = made.replayed();
                    truncated = made.truncated();
                });
    }

    /**
     * Returns the receiver of messages for this id: the former subscription until the node confirms
     * the new one.
     */
    RemoteSubscription<?> receiver() {
        RemoteSubscription<?> before = former;
        return before == null || confirmed ? this : before.receiver();
    }

    @Override
    public CompletionStage<?> restore() {
        credit.restart();
        if (spec.credit().isEmpty()) {
            granted.set(window);
        }
        return new OptionCheck(connection, spec, listener.retries(spec))
                .before(() -> connection.requestEarly(request()))
                .thenAccept(this::restored);
    }

    private void restored(Fields reply) {
        if (TopicForms.SUBSCRIBE.reply().read(reply).truncated()) {
            truncated = true;
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0} may have missed messages during the reconnection, because its persistent name was full, or the backlog does not reach back to its last one",
                    name());
        }
    }

    private Request request() {
        tag = topics.nextTag();
        SubscriptionSpec wanted = spec.id(id).credit(Math.max(0, granted.get()));
        Ulid seen = last.get();
        if (seen != null) {
            wanted = wanted.since(seen).backlog(Duration.ZERO);
        }
        RemoteSubscription<?> before = former;
        boolean continues =
                spec.persistent() && before != null && before.isOpen() && !before.stopped;
        return Request.of(
                TopicForms.SUBSCRIBE,
                new TopicForms.Subscribe(
                        wanted,
                        tag,
                        true,
                        spec.persistent(),
                        continues,
                        spec.persistent() && topics.namesYield(),
                        listener.retries(spec),
                        listener.setsAside(spec)));
    }

    /**
     * Buffers messages for the listener. The credit window limits their number.
     *
     * @param mark that of a single message which is to be acknowledged; null for none
     */
    void messages(List<Message<Payload>> pushed, MarkAcks.@Nullable Mark mark) {
        int room = Math.max(0, CAPACITY - waiting.get());
        int count = Math.min(room, pushed.size());
        if (count > 0) {
            waiting.addAndGet(count);
            List<Message<Payload>> taken =
                    count == pushed.size() ? pushed : pushed.subList(0, count);
            Callback callback =
                    new Callback() {
                        @Override
                        public void run() {
                            if (mark != null && topics.acks().isTakenBack(mark)) {
                                skip(taken.get(0));
                                return;
                            }
                            marked = mark != null;
                            rejection = null;
                            decodingError = null;
                            boolean handled = deliver(taken);
                            if (mark != null && handled) {
                                settle(mark);
                            }
                        }

                        @Override
                        public void refused() {
                            waiting.addAndGet(-taken.size());
                            drop(taken, mark);
                        }
                    };
            if (!callbacks.offer(callback)) {
                callback.refused();
            }
        }
        if (count < pushed.size()) {
            drop(pushed.subList(count, pushed.size()), mark);
        }
    }

    /* The application's own credit is for the messages that its listener gets. */
    private void skip(Message<Payload> message) {
        waiting.decrementAndGet();
        if (open.get() && spec.credit().isPresent()) {
            grant(1);
        } else if (open.get()) {
            replenish(1, message.payload().size());
        }
    }

    private void settle(MarkAcks.Mark mark) {
        if (rejection != null) {
            topics.acks().reject(mark, rejection);
        } else if (decodingError == null) {
            topics.acks().handled(mark);
        } else {
            topics.acks().unreadable(mark, decodingError);
        }
    }

    private void drop(List<Message<Payload>> messages, MarkAcks.@Nullable Mark mark) {
        if (mark != null && (open.get() || draining)) {
            topics.acks().dropped(mark);
        }
        if (!open.get()) {
            return;
        }
        // Without their credit the node would stop sending for good.
        replenish(messages.size(), messages.stream().mapToLong(m -> m.payload().size()).sum());
        if (dropped.getAndAdd(messages.size()) == 0) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0} drops messages: more than {1} wait for its listener, or no thread is free",
                    name(),
                    CAPACITY);
        }
    }

    /* Returns whether the listener has got all messages. */
    private boolean deliver(List<Message<Payload>> pushed) {
        Object outer = Correlation.enterBatch();
        try {
            return deliverWithCredit(pushed) == pushed.size() && !stopped;
        } finally {
            Correlation.leave(outer);
        }
    }

    private int deliverWithCredit(List<Message<Payload>> pushed) {
        int delivered = 0;
        int count = pushed.size();
        // The application's own credit is counted exactly, because the link may break at any
        // message.
        int step = spec.credit().isPresent() ? 1 : TOGETHER;
        for (int from = 0; from < count; from += step) {
            int to = Math.min(count, from + step);
            waiting.addAndGet(from - to);
            long bytes = 0;
            for (int i = from; i < to && (open.get() || draining); i++) {
                Message<Payload> message = pushed.get(i);
                deliver(message);
                delivered++;
                bytes += message.payload().size();
            }
            if (open.get()) {
                replenish(to - from, bytes);
            }
        }
        return delivered;
    }

    private void deliver(Message<Payload> message) {
        if (resumes) {
            last.setRelease(message.id());
        }
        String given = message.headers().values().get(Headers.CORRELATION_ID);
        Object before =
                Correlation.enter(
                        TraceScope.ofMessage(
                                given != null ? given : message.id(), message.headers()));
        SignalIds.Call signals = signalIds.enter(message.id());
        try {
            Message<T> decoded = decode(message);
            if (decoded != null) {
                CleanCall.run(() -> KeptListener.call(listener.listener(), decoded, marked));
            }
        } catch (ListenerStop e) {
            stopped = true;
        } catch (Exception | AssertionError | LinkageError | StackOverflowError e) {
            if (CallDenial.is(e)) {
                topics.denials().report(id, message, String.valueOf(e.getMessage()));
                return;
            }
            if (marked && listener.retries(spec)) {
                rejection = Rejection.of(listener.listener(), e);
            }
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the listener of subscription '" + id + "' failed on " + message.topic(),
                    LogText.of(e));
        } finally {
            SignalIds.leave(signals);

            ThreadScope.restoreSpan(before);
        }
    }

    private @Nullable Message<T> decode(Message<Payload> message) {
        try {
            return listener.decode(message);
        } catch (RuntimeException e) {
            if (UnreadablePayload.isOtherCase(e)
                    && UnreadablePayload.skipsOtherCases(spec, listener.codec().edition())) {
                return null;
            }
            decodingError = UnreadablePayload.waits(e) ? UnreadablePayload.error(e) : null;
            undecoded++;
            if (warnings.allows()) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "{0} cannot decode a message on {1}, and has skipped {2} such messages so far: {3}",
                        name(),
                        LogText.of(message.topic()),
                        undecoded,
                        LogText.message(UnreadablePayload.error(e)));
            }
            return null;
        }
    }

    private void replenish(int messages, long bytes) {
        if (spec.credit().isPresent()) {
            granted.addAndGet(-messages);
            return;
        }
        int more = credit.taken(messages, bytes);
        if (more > 0) {
            grant(more);
        }
    }

    private void grant(int messages) {
        connection
                .request(Request.op("credit").with("subscription", id).with("n", messages))
                .exceptionally(
                        failure -> {
                            LOG.log(
                                    System.Logger.Level.DEBUG,
                                    "credit of subscription {0} was not taken: {1}",
                                    id,
                                    failure.toString());
                            return null;
                        });
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public String name() {
        return "subscription '" + id + "' to " + spec.patterns();
    }

    @Override
    public boolean truncated() {
        return truncated;
    }

    @Override
    public int replayed() {
        return replayed;
    }

    @Override
    public void request(int messages) {
        if (messages < 1) {
            throw MpregRequestException.field("messages", "must be at least 1, was " + messages);
        }
        if (spec.credit().isPresent()) {
            granted.addAndGet(messages);
            grant(messages);
        }
    }

    /** Prepares to replace another subscription, and queues behind its buffered messages. */
    void follows(@Nullable RemoteSubscription<?> other) {
        former = other;
        if (other != null) {
            other.shared = true;
            if (other.open.get()) {
                callbacks = other.callbacks;
            }
        }
    }

    @Nullable RemoteSubscription<?> former() {
        return former;
    }

    /** Returns the mark of a message for this subscription; null if it has no durable name. */
    MarkAcks.@Nullable Mark mark(long link, long number) {
        return spec.durable().map(name -> new MarkAcks.Mark(name, link, number)).orElse(null);
    }

    boolean isOpen() {
        return open.get();
    }

    /** Returns whether the subscription has this tag on the current link. */
    boolean isTagged(String name) {
        return tag.equals(name);
    }

    /** Ends a replaced subscription after its listener has received the buffered messages. */
    void replaceWith(RemoteSubscription<?> next) {
        draining = true;
        if (!open.compareAndSet(true, false)) {
            draining = false;
            return;
        }
        next.drainingPredecessor = this;
        topics.forget(this);
        Callback over =
                () -> {
                    next.drainingPredecessor = null;
                    drained();
                };
        if (!callbacks.offer(over)) {
            over.run();
        }
    }

    private void drained() {
        draining = false;
        ended.complete(null);
    }

    /** Ends the subscription because its client is closed. */
    void leave() {
        if (quit()) {
            ended.complete(null);
        }
    }

    /** Ends the subscription at the node's request, after the messages that arrived earlier. */
    void endedBy(MpregException why) {
        // Removed at once, so that the next link does not restore it.
        topics.forget(this);
        if (callbacks.offer(() -> fail(why))) {
            return;
        }
        try {
            connection.threads().callbacks().execute(() -> fail(why));
        } catch (RejectedExecutionException e) {
            fail(why);
        }
    }

    private void fail(MpregException why) {
        if (quit()) {
            LOG.log(System.Logger.Level.WARNING, "the node has ended {0}: {1}", name(), why);
            ended.completeExceptionally(why);
        }
    }

    private boolean quit() {
        if (!open.compareAndSet(true, false)) {
            return false;
        }
        RemoteSubscription<?> before = drainingPredecessor;
        if (before != null) {
            before.drained();
        }
        if (!shared) {
            callbacks.close();
        }
        topics.forget(this);
        return true;
    }

    @Override
    public CompletionStage<Void> ended() {
        return ended;
    }

    @Override
    public boolean unsubscribe() {
        if (!quit()) {
            return false;
        }
        ended.complete(null);
        topics.acks().flush();
        // Without a reply the connection is gone, and the subscription with it.
        return Deregistration.send(connection, Request.of(TopicForms.UNSUBSCRIBE, id))
                .map(TopicForms.UNSUBSCRIBE.reply()::read)
                .orElse(true);
    }
}
