package io.mpreg.engine.session.poll;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.spi.TakeSource;
import io.mpreg.engine.gate.OpenRights;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.queue.spi.client.ConsumerEnd;
import io.mpreg.engine.queue.spi.client.NodeDelivery;
import io.mpreg.engine.queue.spi.client.NodeQueueClient;
import io.mpreg.engine.queue.spi.client.NodeTakes;
import io.mpreg.engine.session.core.SessionHost;
import io.mpreg.engine.session.spi.PollAnswer;
import io.mpreg.engine.session.spi.PollSpec;
import io.mpreg.engine.time.Deadlines;
import io.mpreg.engine.time.Scheduler;
import io.mpreg.engine.time.SerialLoop;
import io.mpreg.engine.time.Timers;
import io.mpreg.wire.queue.ConsumerForms;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The pull consumer behind those polls of one user that have the same options. It has one take open
 * while any of them waits. When a poll's time is over it ends that take, so that "no message" is
 * always the answer of the queue's node.
 *
 * <p>Messages go to a poll whose time is over, or else to the one with the most time left, whose
 * worker is the least likely to have gone.
 *
 * <p><b>Threads.</b> Thread-safe. One loop has its state.
 */
final class SharedConsumer {
    private static final Duration LONGEST_TAKE = Duration.ofHours(1);

    /** The pause of a consumer whose quota is full. */
    private static final Duration FULL_PAUSE = Duration.ofMillis(100);

    /** The time after which a worker without a poll or a receipt has left an orphan. */
    private static final long VISIT_MS = 3_000;

    private final SessionHost host;
    private final PolledDeliveries held;
    private final Permissions user;
    private final Scheduler workers;
    private final SerialLoop loop;
    private final SerialLoop.Step step;
    private final Set<PolledDelivery> unsettled = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<MpregException> ended = new CompletableFuture<>();

    /** The monotonic time of its latest poll, in milliseconds. */
    volatile long lastPoll;

    private final AtomicBoolean untoldGap = new AtomicBoolean();
    private final AtomicInteger openPolls = new AtomicInteger();
    private volatile boolean visitsOrphan;

    /** The monotonic time of the latest sweep that has found a poll or a delivery. */
    private volatile long lastBusy;

    // Confined to the loop.
    private final NavigableSet<Poll> waiting =
            new TreeSet<>(Comparator.comparingLong(Poll::deadline).thenComparingLong(Poll::number));
    private final Deque<PolledMessages.Arrival> arrivals = new ArrayDeque<>();
    private @Nullable NodeTakes takes;
    private TakeSource.@Nullable Round round;
    private @Nullable Drain drain;
    private Timers.@Nullable Timer alarm;
    private long alarmAt = Deadlines.NEVER;
    private long polls;
    private @Nullable MpregException refusal;

    private record Poll(
            long number, long deadline, PollSpec spec, CompletableFuture<PollAnswer> answer) {}

    /** The request to end the open take. Its answer holds for the polls that were due before it. */
    private record Drain(long time, long lastPoll) {}

    SharedConsumer(SessionHost host, PolledDeliveries held, Permissions user, Scheduler workers) {
        this.host = host;
        this.held = held;
        this.user = user;
        this.workers = workers;
        this.loop = workers.loop();
        this.step = loop.step(this::step);
    }

    /** Starts the consumer, or ends it with the refusal. It blocks while the queue has no owner. */
    void attach(NodeQueueClient queues, PollSpec first) {
        visitsOrphan =
                queues.isOrphan(first.consumer().queue(), first.consumer().group().orElse(""));
        NodeTakes started;
        try {
            started =
                    queues.attachShared(
                            first.consumer(),
                            first.longRetries(),
                            PolledMessages.MAX_BYTES,
                            this::delivered);
        } catch (RuntimeException e) {
            end(clientError(e));
            return;
        }
        untoldGap.set(started.truncated());
        OpenRights.Watch block = user.watchConnection(this::end);
        started.ended()
                .whenComplete(
                        (none, failure) ->
                                end(
                                        failure == null
                                                ? MpregException.of(
                                                        ErrorCode.UNAVAILABLE,
                                                        "the node is stopping")
                                                : clientError(failure)));
        var unused =
                ended.thenRunAsync(
                        () -> {
                            block.close();
                            started.consumer().end(ConsumerEnd.LOST);
                        },
                        workers);
        loop.execute(() -> takes = started);
        step.wake();
    }

    private MpregException clientError(Throwable failure) {
        return host.clientError(failure, ConsumerForms.TAKE.name());
    }

    /** Adds a poll, which ends with its answer. Cancelling that withdraws it. */
    void add(PollSpec spec, CompletableFuture<PollAnswer> answer) {
        long deadline = Deadlines.after(held.now(), spec.waitTime());
        openPolls.incrementAndGet();
        var unusedCount = answer.whenComplete((messages, failure) -> openPolls.decrementAndGet());
        loop.execute(
                () -> {
                    Poll poll = new Poll(++polls, deadline, spec, answer);
                    waiting.add(poll);
                    var unused =
                            answer.whenComplete((messages, failure) -> withdrawIfCancelled(poll));
                    step.wake();
                });
    }

    private void withdrawIfCancelled(Poll poll) {
        if (poll.answer.isCancelled()) {
            loop.execute(() -> waiting.remove(poll));
            step.wake();
        }
    }

    private void delivered(NodeDelivery delivery) {
        PolledDelivery one = held.add(delivery, user, unsettled);
        PolledMessages.Arrival arrival =
                new PolledMessages.Arrival(one, one.describe(host.timestamps()));
        delivery.discardPayload();
        loop.execute(
                () -> {
                    arrivals.add(arrival);
                    if (round == null) {
                        handOut();
                    }
                });
    }

    private void step() {
        if (refusal != null) {
            MpregException why = refusal;
            endDue(
                    new Drain(Deadlines.NEVER, polls),
                    poll -> poll.answer.completeExceptionally(why));
        }
        long now = held.now();
        if (round == null && takes != null && !waiting.isEmpty()) {
            take(takes, now);
        }
        if (round == null || drain != null) {
            return;
        }
        if (waiting.isEmpty() || waiting.first().deadline <= now) {
            drain = new Drain(now, polls);
            round.withdrawal().run();
        } else {
            wakeAt(waiting.first().deadline, now);
        }
    }

    private void take(NodeTakes from, long now) {
        Optional<MpregException> full = held.quota.refusal(user);
        if (full.isPresent()) {
            endDue(new Drain(now, polls), poll -> poll.answer.completeExceptionally(full.get()));
            step.wakeAfter(FULL_PAUSE);
            return;
        }
        TakeSource.Round asked = from.ask(next(now).spec.max(), LONGEST_TAKE);
        round = asked;
        asked.answered().whenComplete((answered, failure) -> loop.execute(() -> taken(failure)));
    }

    private void wakeAt(long deadline, long now) {
        if (deadline < alarmAt || alarmAt <= now) {
            Timers.cancel(alarm);
            alarmAt = deadline;
            alarm = workers.after(Duration.ofMillis(deadline - now), this::rang);
        }
    }

    private void rang() {
        loop.execute(() -> alarmAt = Deadlines.NEVER);
        step.wake();
    }

    private Poll next(long now) {
        return waiting.first().deadline <= now ? waiting.first() : waiting.last();
    }

    private void taken(@Nullable Throwable failure) {
        Drain answered = drain;
        round = null;
        drain = null;
        if (!arrivals.isEmpty()) {
            handOut();
        } else if (answered != null) {
            endDue(
                    answered,
                    failure == null
                            ? this::answer
                            : poll -> poll.answer.completeExceptionally(clientError(failure)));
        }
        if (failure == null) {
            step.wake();
        } else {
            step.wakeAfter(Scheduler.POLL);
        }
    }

    private void handOut() {
        long now = held.now();
        while (!arrivals.isEmpty() && !waiting.isEmpty() && refusal == null) {
            Poll poll = next(now);
            waiting.remove(poll);
            answer(poll);
        }
        while (!arrivals.isEmpty()) {
            held.giveBack(arrivals.remove().held(), Refusal.release());
        }
    }

    private void answer(Poll poll) {
        PolledMessages messages = new PolledMessages(held, user, poll.spec, arrivals, untoldGap);
        if (!poll.answer.complete(messages)) {
            messages.unseen();
        }
    }

    private void endDue(Drain by, Consumer<Poll> end) {
        List<Poll> due =
                waiting.stream()
                        .takeWhile(poll -> poll.deadline <= by.time)
                        .filter(poll -> poll.number <= by.lastPoll)
                        .toList();
        due.forEach(waiting::remove);
        due.forEach(end);
    }

    /** Forgets the deliveries that have timed out, and returns whether it has none left. */
    boolean sweep() {
        held.sweep(unsettled);
        if (openPolls.get() > 0 || !unsettled.isEmpty()) {
            lastBusy = held.now();
        }
        return unsettled.isEmpty();
    }

    /**
     * Returns whether it has begun on an orphan, and its workers have left. It must not linger,
     * because a full orphan refuses senders for as long as it has a consumer.
     */
    boolean isVisitOver() {
        return visitsOrphan && held.now() - Math.max(lastPoll, lastBusy) >= VISIT_MS;
    }

    /** Fails its present and future polls. Its deliveries can still be settled. */
    void refusePolls(MpregException why) {
        loop.execute(() -> refusal = why);
        step.wake();
    }

    /** Fails its polls, and returns its deliveries without costing an attempt. */
    void end(MpregException why) {
        // A worker that polls again at once must find this consumer gone.
        if (ended.complete(why)) {
            refusePolls(why);
            loop.execute(() -> unsettled.forEach(held::forget));
        }
    }

    CompletionStage<MpregException> ended() {
        return ended;
    }
}
