package io.mpreg.engine.queue.cluster.move;

import io.mpreg.api.MpregException;
import io.mpreg.engine.cluster.spi.ErrorCodec;
import io.mpreg.engine.queue.cluster.directory.OwnerContext;
import io.mpreg.engine.queue.cluster.directory.QueueDirectory;
import io.mpreg.engine.queue.definition.KnownQueue;
import io.mpreg.engine.queue.definition.ReplicaChange;
import io.mpreg.engine.queue.host.HeldQueue;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.time.SerialLoop;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * Carries out the changes of the number of replicas that the registry asks for, at the node that
 * serves each queue. A failed attempt is repeated after a pause that grows.
 *
 * <p><b>Threads.</b> Thread-safe. One loop decides.
 */
final class ReplicaChanges {

    private static final Logger LOG = System.getLogger(ReplicaChanges.class.getName());

    private static final int PARALLEL = 4;
    private static final long FIRST_PAUSE_MS = 1_000;
    private static final int MAX_DOUBLINGS = 5;

    /** The time for which a queue that has arrived looks for repeated sends among its messages. */
    private static final long REPEATS_MS = 120_000;

    private final OwnerContext context;
    private final QueueDirectory directory;
    private final CopyArrivals arrivals;
    private final TransitRules rules;
    private final SerialLoop.Step loop;

    /** The names with unfinished work, which each round looks at. */
    private final Set<String> watched = new ConcurrentSkipListSet<>();

    private final Set<String> due = new ConcurrentSkipListSet<>();
    private final Map<String, Long> running = new ConcurrentHashMap<>();
    private final Map<String, Failure> failures = new ConcurrentHashMap<>();
    private final Map<String, Long> arrivedAt = new HashMap<>();

    private record Failure(int replicas, int count, long retryAt, String reason) {}

    ReplicaChanges(OwnerContext context, QueueDirectory directory) {
        this.context = context;
        this.directory = directory;
        this.arrivals = new CopyArrivals(context, directory);
        this.rules =
                new TransitRules(
                        context,
                        attempt -> running.containsValue(attempt) || arrivals.isActive(attempt));
        this.loop = context.workers().loop().step(this::step);
        directory.watch(this::check);
        context.host().own().all().forEach(queue -> check(queue.name()));
    }

    /** Returns whether this node is copying a queue. */
    boolean isRunning(String name) {
        return running.containsKey(name);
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
        return directory.held(name).stream()
                .anyMatch(
                        held ->
                                change.wanted() != 0
                                        || change.switched() != 0
                                        || !held.queue()
                                                .definition()
                                                .transit()
                                                .equals(StoredQueue.Transit.NONE));
    }

    private void step() {
        arrivals.tidy();
        for (String name : List.copyOf(due)) {
            due.remove(name);
            try {
                look(name);
            } catch (MpregException e) {
                LOG.log(Logger.Level.DEBUG, "the change of a queue's replicas is put off", e);
            }
            if (!hasWork(name)) {
                watched.remove(name);
                failures.remove(name);
                arrivedAt.remove(name);
                // It may have got work meanwhile.
                check(name);
            }
        }
    }

    private void look(String name) {
        for (HeldQueue held : directory.held(name)) {
            if (held.queue().definition().isInTransit() && !held.queue().isClosed()) {
                rules.apply(held);
            }
        }
        KnownQueue known = context.definitions().find(name);
        LiveQueue queue = directory.served(name);
        if (known == null
                || queue == null
                || queue.isLeaving()
                || isRunning(name)
                || !context.registry().isWritable()
                || !directory.held(name).contains(new HeldQueue(known.home(), queue))) {
            return;
        }
        ReplicaChange change = known.definition().change();
        if (change.switched() != 0) {
            rules.finish(known, queue);
        } else if (change.wanted() != 0) {
            beginIfDue(known, queue);
        } else if (queue.definition().transit().stage() == StoredQueue.Transit.Stage.ARRIVED
                && context.now() - arrivedAt.computeIfAbsent(name, any -> context.now())
                        >= REPEATS_MS) {
            queue.changes().mark(StoredQueue.Transit.NONE);
        }
    }

    private void beginIfDue(KnownQueue known, LiveQueue queue) {
        String name = known.name();
        int replicas = known.definition().change().wanted();
        Optional<Failure> last =
                Optional.ofNullable(failures.get(name)).filter(one -> one.replicas == replicas);
        if (running.size() >= PARALLEL
                || directory.hosts().isLeaving()
                || last.filter(one -> context.now() < one.retryAt).isPresent()) {
            return;
        }
        ReplicaAttempt attempt =
                new ReplicaAttempt(
                        context, directory, known, queue, context.shared().random.nextLong() | 1);
        running.put(name, attempt.number);
        arrivedAt.remove(name);
        var unused =
                attempt.run()
                        .whenComplete(
                                (done, failure) -> {
                                    if (failure == null) {
                                        failures.remove(name);
                                        LOG.log(
                                                Logger.Level.INFO,
                                                "queue ''{0}'' has {1} replicas now",
                                                LogText.of(name),
                                                replicas);
                                    } else {
                                        failed(
                                                name,
                                                replicas,
                                                last,
                                                String.valueOf(
                                                        ErrorCodec.typed(failure).getMessage()));
                                    }
                                    running.remove(name);
                                    retry();
                                });
    }

    private void failed(String name, int replicas, Optional<Failure> last, String reason) {
        int count = last.map(Failure::count).orElse(0);
        failures.put(
                name,
                new Failure(
                        replicas,
                        count + 1,
                        context.now() + (FIRST_PAUSE_MS << Math.min(count, MAX_DOUBLINGS)),
                        reason));
        if (last.filter(one -> one.reason.equals(reason)).isEmpty()) {
            LOG.log(
                    Logger.Level.WARNING,
                    "queue ''{0}'' does not have {1} replicas yet, and the node tries again while they are wanted: {2}",
                    LogText.of(name),
                    replicas,
                    LogText.of(reason));
        }
    }
}
