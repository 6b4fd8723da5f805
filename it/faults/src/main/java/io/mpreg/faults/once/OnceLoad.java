package io.mpreg.faults.once;

import io.mpreg.bench.Await;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import io.mpreg.faults.rig.Rig;
import io.mpreg.faults.rig.RigNode;
import io.mpreg.history.AuditResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Callers of locks, counters and atomic cache operations, and consumers of schedules, at every node
 * of a rig. After each fault every one of them has to succeed again, and so has every name in use.
 *
 * <p><b>Threads.</b> The thread that drives the rig drives the load.
 */
public final class OnceLoad implements AutoCloseable {
    private static final int FAULTS_PER_YOUNG_NAME = 4;
    private static final int EXAMPLES = 20;

    /** The time in which a node that has become current gets the entries of the cache. */
    private static final Duration SETTLING = Duration.ofSeconds(1);

    private final Rig rig;
    private final Random seeds;
    private final Optional<String> obstacle;
    private final List<OnceFlow> flows;
    private final List<PacedCaller> callers = new ArrayList<>();
    private int faults;

    /** Prepares a load for a running rig. It is empty if the rig cannot carry it. */
    public OnceLoad(Rig rig, long seed) {
        this.rig = rig;
        seeds = new Random(seed);
        int replicas = rig.plan().replicas();
        obstacle = replicas == 1 ? Optional.of("they need three nodes") : Optional.empty();
        flows =
                obstacle.isPresent()
                        ? List.of()
                        : List.of(
                                new LockFlow(rig),
                                new LeaderFlow(),
                                new CounterFlow(),
                                new AtomicFlow(),
                                new ScheduleFlow("queue", replicas),
                                new ScheduleFlow("topic", replicas));
    }

    /** Returns why the load is empty, if it is. */
    public Optional<String> obstacle() {
        return obstacle;
    }

    /** Starts the callers on a whole cluster, and waits until each has succeeded. */
    public void start() throws InterruptedException {
        for (OnceFlow flow : flows) {
            flow.create(rig.nodes().get(0));
            for (RigNode node : rig.nodes()) {
                for (PacedCaller.Step step : flow.callersAt(node)) {
                    callers.add(new PacedCaller(flow.name(), node, seeds.nextLong(), step));
                }
            }
        }
        long now = System.nanoTime();
        callers.forEach(PacedCaller::start);
        awaitSuccessSince(now);
    }

    /** Tells that a fault is about to begin. */
    public void disturb() {
        flows.forEach(OnceFlow::disturbed);
    }

    /** Tells that all nodes are about to stop, which ends the cache. */
    public void allStopping() {
        flows.forEach(OnceFlow::allStopping);
    }

    /** Tells that all nodes have started again, and are a whole cluster. */
    public void allStarted() {
        flows.forEach(OnceFlow::allStarted);
    }

    /** Waits until each caller has succeeded on a cluster that has been whole since a time. */
    public void recover(long wholeNanos) throws InterruptedException {
        awaitSuccessSince(wholeNanos + SETTLING.toNanos());
        flows.forEach(OnceFlow::recovered);
        if (++faults % FAULTS_PER_YOUNG_NAME == 0) {
            flows.forEach(OnceFlow::renew);
            awaitSuccessSince(System.nanoTime());
        }
    }

    private void awaitSuccessSince(long nanoTime) throws InterruptedException {
        Await.until(() -> "a success of " + stalled(nanoTime), () -> stalled(nanoTime).isEmpty());
    }

    private List<String> stalled(long since) {
        return Stream.concat(
                        callers.stream().flatMap(caller -> caller.stalledSince(since).stream()),
                        flows.stream().flatMap(flow -> flow.stalledSince(since).stream()))
                .toList();
    }

    /** Waits for the last messages of the schedules, and ends the callers. */
    public void finish() throws InterruptedException {
        for (OnceFlow flow : flows) {
            flow.finish(rig.nodes().get(0));
        }
        callers.forEach(PacedCaller::stop);
        Await.until(
                () -> "the end of the callers",
                () -> callers.stream().allMatch(PacedCaller::hasEnded));
    }

    /** Returns the violations so far, each after the name of its lock, counter, key or schedule. */
    public List<String> violations() {
        return flows.stream().flatMap(flow -> violations(flow.check()).stream()).toList();
    }

    private static List<String> violations(Map<String, AuditResult> results) {
        List<String> all = new ArrayList<>();
        results.forEach(
                (name, result) -> result.violations().forEach(text -> all.add(name + " " + text)));
        return all;
    }

    /** Prints the counts and the first violations of each flow. */
    public void print(Lines lines, Map<String, ?> settings) {
        for (OnceFlow flow : flows) {
            Map<String, AuditResult> byName = flow.check();
            Collection<AuditResult> results = byName.values();
            List<String> violations = violations(byName);
            Map<String, Integer> counts = new TreeMap<>(flow.counts());
            counts.put("succeeded", results.stream().mapToInt(AuditResult::succeeded).sum());
            counts.put("uncertain", results.stream().mapToInt(AuditResult::uncertain).sum());
            counts.put("violations", violations.size());
            counts.forEach(
                    (suffix, count) ->
                            lines.result(flow.name() + "_" + suffix, Series.of(count), settings));
            violations.stream().limit(EXAMPLES).forEach(lines::progress);
        }
    }

    @Override
    public void close() {
        callers.forEach(PacedCaller::stop);
        flows.forEach(OnceFlow::close);
    }
}
