package io.mpreg.reactive;

import static java.util.Objects.requireNonNull;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.client.Receiver;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/**
 * An outgoing channel. A loop sends its messages without waiting for their confirmations, and
 * settles them in order.
 *
 * <table>
 *   <caption>The answer for the oldest message</caption>
 *   <tr><th>answer<th>effect
 *   <tr><td>a confirmation<td>it is acknowledged
 *   <tr><td>a final refusal<td>it is rejected
 *   <tr><td>a transient refusal<td>nothing more is sent until all answers are in. If a later
 *       message is confirmed, it is rejected, as it has lost its place. Otherwise it is repeated
 *       after a pause, with all later ones behind it
 * </table>
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class OutgoingChannel implements Subscriber<Message<?>> {

    private static final System.Logger LOG = System.getLogger(OutgoingChannel.class.getName());

    /**
     * The time after a refusal for lack of room during which messages go one at a time. A queue at
     * its limit has room for some and not for others, so that they would overtake each other.
     */
    private static final long CAUTION_MS = 10_000;

    /** The arrival of a message that came before the application had a clock. */
    private static final long BEFORE_START = Long.MAX_VALUE;

    private static final Duration LINGER = Duration.ofMillis(2);

    private final Channels channels;
    private final OutgoingSettings settings;
    private final ChannelTarget target;
    private final UpstreamCredit credit;
    private final SignalLoop loop;
    private final RetryPause pause;
    private final ChannelWarning rejections;
    private final Receiver receiver;
    private final boolean eager;

    /** All messages that are not settled, which the credit bounds. Their remover settles them. */
    private final Queue<Entry> unsettled = new ConcurrentLinkedQueue<>();

    private final Deque<Entry> unsent = new ConcurrentLinkedDeque<>();

    private volatile boolean refused;
    private volatile boolean closed;

    // For the loop's thread.
    private final Deque<Entry> sent = new ArrayDeque<>();
    private long cautiousUntil = Long.MIN_VALUE;

    /** A message on its way. */
    private static final class Entry {
        final Message<?> message;
        long arrival;
        @Nullable Object request;
        volatile @Nullable Throwable failure;
        volatile boolean answered;

        Entry(Message<?> message, long arrival) {
            this.message = message;
            this.arrival = arrival;
        }
    }

    /**
     * Creates a channel.
     *
     * @param eager whether its stream may emit before the application has started
     */
    OutgoingChannel(
            Channels channels,
            OutgoingSettings settings,
            Receiver receiver,
            boolean eager,
            boolean generated) {
        this.receiver = receiver;
        this.eager = eager;
        receiver.registered();
        this.channels = channels;
        this.settings = settings;
        ChannelThreads threads = channels.threads();
        target = new ChannelTarget(channels, settings);
        credit = new UpstreamCredit(channels, settings.maxInFlight(), generated);
        loop = new SignalLoop(threads, LINGER, this::step);
        pause =
                new RetryPause(
                        threads,
                        loop::signal,
                        new ChannelWarning(
                                threads, settings.description() + " is refused and keeps trying"));
        rejections = new ChannelWarning(threads, settings.description() + " has rejected messages");
    }

    @Override
    public void onSubscribe(Subscription subscription) {
        credit.open(
                requireNonNull(subscription, "subscription"),
                eager && !channels.threads().hasStarted());
    }

    @Override
    public void onNext(Message<?> message) {
        requireNonNull(message, "message");
        credit.arrived();
        Entry entry =
                new Entry(
                        message,
                        settings.maxWait().isPresent() && channels.threads().hasStarted()
                                ? channels.threads().millis()
                                : BEFORE_START);
        unsettled.add(entry);
        if (closed) {
            close();
        } else {
            unsent.add(entry);
            loop.signal();
        }
    }

    @Override
    public void onError(Throwable failure) {
        requireNonNull(failure, "failure");
        credit.ended();
        receiver.ended("its stream has failed: " + IncomingMessage.describe(failure));
        LOG.log(
                System.Logger.Level.ERROR,
                settings.description() + " gets no more messages, because its stream has failed",
                failure);
    }

    @Override
    public void onComplete() {
        credit.ended();
        receiver.remove();
    }

    private void step() {
        settleAnswered();
        while (!closed && !refused && !pause.isPaused() && (sent.isEmpty() || !isCautious())) {
            Entry next = unsent.poll();
            if (next == null) {
                return;
            }
            send(next);
        }
    }

    private boolean isCautious() {
        if (cautiousUntil != Long.MIN_VALUE && channels.threads().millis() >= cautiousUntil) {
            cautiousUntil = Long.MIN_VALUE;
        }
        return pause.hasFailed() || cautiousUntil != Long.MIN_VALUE;
    }

    private void send(Entry entry) {
        sent.add(entry);
        try {
            Object request =
                    entry.request != null
                            ? entry.request
                            : target.request(entry.message.getPayload());
            entry.request = request;
            target.send(request).whenComplete((receipt, failure) -> answer(entry, failure));
        } catch (RuntimeException | StackOverflowError | LinkageError e) {
            answer(entry, e);
        }
    }

    /* This may run on a thread of the node. */
    private void answer(Entry entry, @Nullable Throwable failure) {
        Throwable cause = failure == null ? null : ChannelWarning.unwrap(failure);
        if (cause != null && RetryPause.isTransient(cause)) {
            refused = true;
        }
        entry.failure = cause;
        entry.answered = true;
        loop.signal();
    }

    private void settleAnswered() {
        for (Entry oldest = sent.peek(); oldest != null && oldest.answered; oldest = sent.peek()) {
            Throwable failure = oldest.failure;
            if (failure instanceof MpregException refusal && RetryPause.isTransient(refusal)) {
                if (sent.stream().allMatch(entry -> entry.answered)) {
                    recover(refusal);
                }
                return;
            }
            if (failure == null) {
                pause.succeeded();
                receiver.worked();
            }
            settle(sent.remove(), failure);
        }
    }

    private void recover(MpregException refusal) {
        long now = channels.threads().millis();
        while (!sent.isEmpty() && sent.getLast().failure != null) {
            Entry entry = sent.removeLast();
            if (entry.request != null && entry.failure instanceof MpregException known) {
                entry.request = target.repetition(entry.request, known);
            }
            entry.answered = false;
            unsent.addFirst(entry);
        }
        for (Entry entry = sent.poll(); entry != null; entry = sent.poll()) {
            settle(
                    entry,
                    entry.failure instanceof MpregException known && RetryPause.isTransient(known)
                            ? overtaken(known)
                            : entry.failure);
        }
        unsent.forEach(entry -> entry.arrival = Math.min(entry.arrival, now));
        long limit = settings.maxWait().map(wait -> now - wait.toMillis()).orElse(Long.MIN_VALUE);
        for (Entry entry = unsent.peek();
                entry != null && entry.arrival <= limit;
                entry = unsent.peek()) {
            unsent.remove(entry);
            settle(entry, refusal);
        }
        if (refusal.code() == ErrorCode.LIMIT_REACHED) {
            cautiousUntil = now + CAUTION_MS;
        }
        refused = false;
        receiver.failing(ChannelWarning.describe(refusal));
        pause.failed(refusal);
    }

    private static MpregException overtaken(MpregException refusal) {
        return MpregException.of(
                refusal.code(),
                refusal.getMessage()
                        + ". It is not repeated, because the node has taken a later message of the channel; max-inflight-messages=1 prevents that",
                refusal.details(),
                refusal);
    }

    private void settle(Entry entry, @Nullable Throwable failure) {
        if (!unsettled.remove(entry)) {
            return;
        }
        try {
            if (failure == null) {
                entry.message.ack();
            } else {
                rejections.report(failure);
                entry.message.nack(failure);
            }
        } catch (RuntimeException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the settlement of a message of " + settings.description() + " has failed",
                    e);
        }
        credit.free();
        channels.settled();
    }

    void wake() {
        credit.wake();
    }

    boolean hasUnsettled() {
        return !unsettled.isEmpty();
    }

    /** Ends the channel, and rejects the messages that the node has not confirmed. */
    void close() {
        closed = true;
        credit.cancel();
        unsent.clear();
        for (Entry entry : List.copyOf(unsettled)) {
            boolean confirmed = entry.answered && entry.failure == null;
            settle(entry, confirmed ? null : Channels.stopped(settings.description()));
        }
        rejections.flush();
    }
}
