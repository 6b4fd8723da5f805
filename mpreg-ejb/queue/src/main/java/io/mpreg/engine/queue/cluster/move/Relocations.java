package io.mpreg.engine.queue.cluster.move;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.spi.Backoff;
import io.mpreg.engine.cluster.spi.ErrorCodec;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.queue.cluster.directory.OwnerContext;
import io.mpreg.engine.queue.cluster.directory.QueueDirectory;
import io.mpreg.engine.queue.definition.KnownQueue;
import io.mpreg.engine.queue.definition.QueueHome;
import io.mpreg.engine.queue.definition.ReplicaChange;
import io.mpreg.engine.queue.host.HostedQueue;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.time.SerialLoop;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;

/**
 * Relocates the queues that this node serves: each one for which the registry wants another number
 * of replicas, and in a drain or a stop all of its own store. A failed attempt is repeated after a
 * pause that grows.
 *
 * <p><b>Threads.</b> Thread-safe. One loop decides.
 */
final class Relocations {
    private static final Backoff PAUSES = new Backoff(1_000, 32_000);

    private static final Logger LOG = System.getLogger(Relocations.class.getName());

    private static final int PARALLEL = 4;

    /** The attempts at a time in a stop. Streams, whose copies are long, keep the usual number. */
    private static final int PARALLEL_IN_STOP = 16;

    /**
     * The messages that a stop copies at a time, unless one queue has more. It books no memory for
     * them.
     */
    private static final long MESSAGES_IN_STOP = 150_000;

    /** The time for which a queue that has arrived looks for repeated sends among its messages. */
    private static final long REPEATS_MS = 120_000;

    private final OwnerContext context;
    private final QueueDirectory directory;
    private final RelocationArrivals arrivals;
    private final TransitRules rules;
    private final SerialLoop.Step loop;

    private final LongAdder drained;

    /** The names with unfinished work, which each round looks at. */
    private final Set<String> watched = new ConcurrentSkipListSet<>();

    private final Set<String> due = new ConcurrentSkipListSet<>();
    private final Map<String, Running> running = new ConcurrentHashMap<>();
    private final Map<String, Failure> failures = new ConcurrentHashMap<>();
    private final Map<String, Long> arrivedAt = new HashMap<>();

    /** The names that wait for one of the running attempts to end. */
    private final NavigableSet<String> queued = new TreeSet<>();

    private volatile boolean draining;
    private volatile boolean stopping;
    private int turn;

    private record Running(long attempt, long messages, boolean stream) {}

    /** The last failure of a queue. Its turn chooses the successor in a drain. */
    private record Failure(int replicas, int count, int turn, long retryAt, String reason) {}

    /**
     * Follows the directory.
     *
     * @param drained counts the queues that have left in a drain or a stop
     */
    Relocations(OwnerContext context, QueueDirectory directory, LongAdder drained) {

        this.drained = drained;
        this.context = context;
        this.directory = directory;
        this.arrivals = new RelocationArrivals(context, directory);
        this.rules =
                new TransitRules(
                        context,
                        attempt ->
                                running.values().stream().anyMatch(one -> one.attempt == attempt)
                                        || arrivals.isActive(attempt));
        this.loop = context.workers().loop().step(this::step);
        directory.watch(this::check);
        context.host().own().all().forEach(queue -> check(queue.name()));
    }

    /** Returns whether this node is copying a queue. */
    boolean isRunning(String name) {
        return running.containsKey(name);
    }

    /** Sets whether the queues of this node's own store go to the other members. */
    void drain(boolean now) {
        draining = now;
        startAfresh();
    }

    /** Sets whether they go because the node stops, which has only seconds. */
    void hurry(boolean now) {
        stopping = now;
        startAfresh();
    }

    private boolean empties() {
        return draining || stopping;
    }

    /**
     * Returns whether a stop should wait for a queue of the own store: until its next home has
     * confirmed it, or its attempt has failed.
     */
    boolean isUnderWay(String name) {
        KnownQueue known = context.definitions().find(name);
        LiveQueue own = context.host().own().find(name);
        if (known == null || own == null || directory.oldFolder().isHeldBack(name)) {
            return false;
        }
        return isRunning(name)
                || (known.home().equals(context.here())
                        ? !failures.containsKey(name)
                        : own.definition().transit().stage() == StoredQueue.Transit.Stage.SEALED
                                && directory.locate(name).owner() != null);
    }

    private void startAfresh() {
        failures.clear();
        context.host().own().all().forEach(queue -> check(queue.name()));
    }

    /** Returns why the last attempt of a queue has failed, if it has. */
    Optional<String> obstacle(String name) {
        return Optional.ofNullable(failures.get(name)).map(Failure::reason);
    }

    /** Looks again at all that has had to wait. */
    void retry() {
        due.addAll(watched);
        if (!due.isEmpty() || !arrivals.isIdle()) {
            loop.wake();
        }
    }

    private void check(String name) {
        if (hasWork(name)) {
            watched.add(name);
            due.add(name);
            loop.wake();
        }
    }

    private boolean hasWork(String name) {
        KnownQueue known = context.definitions().find(name);
        ReplicaChange change = known == null ? ReplicaChange.NONE : known.definition().change();
        return directory.hosted(name).stream()
                .anyMatch(
                        hosted ->
                                change.wanted() != 0
                                        || change.switched() != 0
                                        || (empties() && !hosted.home().replicated())
                                        || !hosted.queue()
                                                .definition()
                                                .transit()
                                                .equals(StoredQueue.Transit.NONE));
    }

    private void step() {
        arrivals.tidy();
        for (String name : List.copyOf(due)) {
            due.remove(name);
            visit(name);
        }
        for (String name = queued.ceiling("");
                name != null && hasRoom();
                name = queued.higher(name)) {
            queued.remove(name);
            visit(name);
        }
    }

    private boolean hasRoom() {
        return running.size() < (stopping ? PARALLEL_IN_STOP : PARALLEL);
    }

    private boolean hasRoomFor(LiveQueue queue) {
        if (!hasRoom() || !stopping) {
            return hasRoom();
        }
        long messages = running.values().stream().mapToLong(Running::messages).sum();
        return (messages == 0 || messages + queue.load() <= MESSAGES_IN_STOP)
                && (queue.stream().isEmpty()
                        || running.values().stream().filter(Running::stream).count() < PARALLEL);
    }

    private void visit(String name) {
        try {
            look(name);
        } catch (MpregException e) {
            LOG.log(Logger.Level.DEBUG, "the relocation of a queue is put off", e);
        }
        if (!hasWork(name)) {
            watched.remove(name);
            failures.remove(name);
            arrivedAt.remove(name);
            // Another thread may have registered new work for this queue between hasWork() and the
            // removals above. Check once more, so that the queue is watched again in that case.
            check(name);
        }
    }

    private void look(String name) {
        for (HostedQueue hosted : directory.hosted(name)) {
            if (hosted.queue().definition().isInTransit() && !hosted.queue().isClosed()) {
                rules.apply(hosted);
            }
        }
        KnownQueue known = context.definitions().find(name);
        LiveQueue queue = directory.served(name);
        if (known == null
                || queue == null
                || queue.isLeaving()
                || isRunning(name)
                || !context.registry().isWritable()
                || !directory.hosted(name).contains(new HostedQueue(known.home(), queue))) {
            return;
        }
        ReplicaChange change = known.definition().change();
        if (change.switched() != 0) {
            rules.finish(known, queue);
        } else if (empties() && !known.home().replicated()) {
            beginIfDue(known, queue, true);
        } else if (change.wanted() != 0) {
            beginIfDue(known, queue, false);
        } else if (queue.definition().transit().stage() == StoredQueue.Transit.Stage.ARRIVED
                && context.now() - arrivedAt.computeIfAbsent(name, any -> context.now())
                        >= REPEATS_MS) {
            queue.changes().storeTransit(StoredQueue.Transit.NONE);
        }
    }

    private void beginIfDue(KnownQueue known, LiveQueue queue, boolean drains) {
        String name = known.name();
        int replicas = drains ? 1 : known.definition().change().wanted();
        BooleanSupplier wanted = drains ? this::empties : () -> !directory.hosts().isLeaving();
        Optional<Failure> last =
                Optional.ofNullable(failures.get(name)).filter(one -> one.replicas == replicas);
        if (!wanted.getAsBoolean() || last.filter(one -> context.now() < one.retryAt).isPresent()) {
            return;
        }
        if (!hasRoomFor(queue)) {
            queued.add(name);
            return;
        }
        int next = last.isPresent() ? last.get().turn + 1 : turn++;
        RelocationAttempt attempt =
                new RelocationAttempt(context, known, queue, replicas, wanted, () -> stopping);
        List<Member> successors = directory.hosts().successors();
        running.put(name, new Running(attempt.number, queue.load(), queue.stream().isPresent()));
        arrivedAt.remove(name);
        var unused =
                attempt.run(() -> drains ? successor(successors, next) : homeFor(name, replicas))
                        .whenComplete(
                                (home, failure) -> {
                                    if (failure == null) {
                                        arrived(name, home, drains);
                                    } else if (!repeatsAtOnce(drains, successors)) {
                                        failed(name, replicas, next, last, failure);
                                    }

                                    running.remove(name);
                                    due.add(name);
                                    loop.wake();
                                });
    }

    /*
     * Returns whether a failed move is repeated without a backoff, for which a stopping node has no
     * time. That is so if the stop may have caused the failure: the attempt was a change of
     * replicas and not a move off this node (drains is false), or one of the candidate nodes
     * (successors) no longer takes queues.
     */
    private boolean repeatsAtOnce(boolean drains, List<Member> successors) {
        return stopping && !(drains && directory.hosts().successors().containsAll(successors));
    }

    private static QueueHome successor(List<Member> all, int index) {
        if (all.isEmpty()) {
            throw MpregException.of(ErrorCode.UNAVAILABLE, "no other node takes queues");
        }
        return QueueHome.node(all.get(Math.floorMod(index, all.size())).node());
    }

    private QueueHome homeFor(String name, int replicas) {
        return replicas == 1
                ? context.here()
                : QueueHome.group(context.host().replication().chooseGroup(name, replicas));
    }

    private void arrived(String name, QueueHome home, boolean drains) {
        failures.remove(name);
        if (drains) {
            drained.increment();
        }
        LOG.log(
                Logger.Level.INFO,
                "queue ''{0}'' has moved to {1} ''{2}''",
                LogText.of(name),
                home.replicated() ? "replica group" : "node",
                LogText.of(home.id()));
    }

    private void failed(
            String name, int replicas, int tried, Optional<Failure> last, Throwable failure) {
        String reason = String.valueOf(ErrorCodec.typed(failure).getMessage());
        int count = last.map(Failure::count).orElse(0);
        long retryAt = context.now() + PAUSES.millis(count);
        failures.put(name, new Failure(replicas, count + 1, tried, retryAt, reason));
        if (last.filter(one -> one.reason.equals(reason)).isEmpty()) {
            LOG.log(
                    Logger.Level.WARNING,
                    "queue ''{0}'' has not moved, and the node tries again while its drain, its stop or the change of replicas lasts: {1}",
                    LogText.of(name),
                    LogText.of(reason));
        }
    }
}
