package io.mpreg.engine.queue.cluster.consume;

import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.queue.cluster.directory.OwnerContext;
import io.mpreg.engine.queue.cluster.directory.QueueDirectory;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.LocalConsumer;
import io.mpreg.engine.queue.state.QueueState;
import io.mpreg.engine.time.Deadlines;
import io.mpreg.engine.time.Scheduler;
import io.mpreg.engine.time.SerialLoop;
import io.mpreg.wire.form.FieldTypes;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/**
 * The roll calls of the queues that this node has taken over. Each member of the view is asked for
 * its consumers of such a queue, again and again, until all that it names have attached or it has
 * left the view. A queue that was on this node's disk at the start has a roll call whenever the
 * node meets another for the first time.
 *
 * <p><b>Threads.</b> Thread-safe. One loop asks and concludes.
 */
final class RollCalls {
    private static final Logger LOG = System.getLogger(RollCalls.class.getName());

    /** The time after which a question is repeated: a member that is joining discards frames. */
    private static final long REPEAT_MILLIS = 250;

    private static final int QUEUES_PER_QUESTION = 1024;

    /** The keys of a member's consumers, for each of some queues. */
    private static final MemberQuestion<List<String>, List<List<String>>> CONSUMERS =
            MemberQuestion.of(
                            FrameType.QUEUE_ROLL_CALL,
                            BodyCodec.of(FieldTypes.TEXT.list()),
                            BodyCodec.of(FieldTypes.TEXT.list().list()))
                    .in(Lane.MESSAGES);

    private final OwnerContext context;
    private final Cluster cluster;
    private final QueueDirectory directory;
    private final BiFunction<String, Member, List<String>> seats;
    private final SerialLoop.Step loop;
    private final Queue<Call> open = new ConcurrentLinkedQueue<>();
    private final Queue<LiveQueue> recovered;
    private final Set<String> met = ConcurrentHashMap.newKeySet();
    private final LongAdder unanswered = new LongAdder();

    /** The roll call of one queue. */
    private static final class Call {
        final LiveQueue queue;

        /** The keys of the consumers that each member has named last. */
        final Map<Member, List<String>> named = new ConcurrentHashMap<>();

        // Used by the loop.
        final Map<Member, Long> askedAt = new HashMap<>();
        final Set<Member> complete = new HashSet<>();
        long deadline = Deadlines.NEVER;

        Call(LiveQueue queue) {
            this.queue = queue;
        }
    }

    /**
     * Registers the handlers.
     *
     * @param seats returns the keys of this node's consumers that a queue's new owner has to expect
     */
    RollCalls(
            OwnerContext context,
            QueueDirectory directory,
            BiFunction<String, Member, List<String>> seats) {
        this.context = context;
        this.cluster = context.cluster();
        this.directory = directory;
        this.seats = seats;
        this.loop = context.workers().loop().step(this::step);
        this.recovered = new ConcurrentLinkedQueue<>(context.host().own().all());
        met.add(cluster.self().node());
        cluster.questions().answerLater(CONSUMERS, this::answer);
        cluster.onFirstPeers(this::meet);
        cluster.onJoined(member -> meet());
        context.shared().watchTakeOvers(this::begin);
        directory.watch(name -> wake());
    }

    /** Returns the number of roll calls that have ended without all answers. */
    long unanswered() {
        return unanswered.sum();
    }

    /** Forgets the queues that are closed. */
    void tidy() {
        recovered.removeIf(LiveQueue::isClosed);
    }

    private void meet() {
        if (met.addAll(cluster.members().stream().map(Member::node).toList())) {
            recovered.stream()
                    .filter(queue -> directory.isShared(queue.name()))
                    .forEach(this::begin);
        }
    }

    private void begin(LiveQueue queue) {
        queue.run(QueueState::beginRollCall);
        open.add(new Call(queue));
        loop.wake();
    }

    private void wake() {
        if (!open.isEmpty()) {
            loop.wake();
        }
    }

    private void step() {
        Map<Member, List<Call>> questions = new LinkedHashMap<>();
        open.removeIf(
                call -> call.queue.isClosed() || (isServed(call) && advance(call, questions)));
        questions.forEach(
                (member, calls) -> {
                    for (int i = 0; i < calls.size(); i += QUEUES_PER_QUESTION) {
                        ask(
                                member,
                                calls.subList(i, Math.min(calls.size(), i + QUEUES_PER_QUESTION)));
                    }
                });
        if (!open.isEmpty()) {
            loop.wakeAfter(Scheduler.POLL);
        }
    }

    private boolean isServed(Call call) {
        return directory.served(call.queue.name()) == call.queue;
    }

    /** Adds the questions that are due; returns true if the roll call has ended instead. */
    private boolean advance(Call call, Map<Member, List<Call>> questions) {
        long now = context.now();
        call.deadline =
                Math.min(call.deadline, Deadlines.after(now, context.settings().ownerWait()));
        List<Member> missing = missing(call);
        if (!missing.isEmpty() && now < call.deadline) {
            for (Member member : missing) {
                Long asked = call.askedAt.get(member);
                if (!context.isSelf(member) && (asked == null || now - asked >= REPEAT_MILLIS)) {
                    call.askedAt.put(member, now);
                    questions.computeIfAbsent(member, key -> new ArrayList<>()).add(call);
                }
            }
            return false;
        }
        if (!missing.isEmpty()) {
            unanswered.increment();
            LOG.log(
                    Logger.Level.WARNING,
                    "MPREG-1503: queue ''{0}'' goes on without the consumers of the nodes {1}, which have not followed it within mpreg.queue.owner-wait; they may miss broadcasts. Check those nodes",
                    LogText.of(call.queue.name()),
                    LogText.of(missing.stream().map(Member::node).toList().toString()));
        }
        call.queue.run(QueueState::endRollCall);
        return true;
    }

    /** Returns the members that have not answered, or have a consumer that is not back. */
    private List<Member> missing(Call call) {
        call.named.put(cluster.self(), seats.apply(call.queue.name(), cluster.self()));
        Set<String> back =
                call.queue.consumers().stream().map(LocalConsumer::key).collect(Collectors.toSet());
        call.named.forEach(
                (member, keys) -> {
                    if (back.containsAll(keys)) {
                        call.complete.add(member);
                    }
                });
        return cluster.members().stream()
                .filter(member -> !call.complete.contains(member))
                .toList();
    }

    private void ask(Member member, List<Call> calls) {
        List<String> queues = calls.stream().map(call -> call.queue.name()).toList();
        Duration limit = context.settings().ownerWait();
        // A failure needs no handling, because the question is repeated.
        var unused =
                cluster.questions()
                        .ask(member, CONSUMERS.within(limit), queues)
                        .thenAccept(
                                answer -> {
                                    for (int i = 0; i < calls.size(); i++) {
                                        calls.get(i).named.put(member, answer.get(i));
                                    }
                                    loop.wake();
                                });
    }

    private CompletableFuture<List<List<String>>> answer(Member owner, List<String> queues) {
        return CompletableFuture.completedFuture(
                queues.stream().map(queue -> seats.apply(queue, owner)).toList());
    }
}
