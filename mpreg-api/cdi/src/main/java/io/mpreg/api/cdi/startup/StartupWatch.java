package io.mpreg.api.cdi.startup;

import io.mpreg.api.cdi.startup.StartupThread.Activity;
import io.mpreg.api.cdi.startup.StartupThread.Sight;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.edition.EditionOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The threads that run the code of a starting application, and the rule by which they wait for a
 * receiver. Nothing tells who will end a wait, so the rule takes the likely cause:
 *
 * <ul>
 *   <li>A thread that waits for the tasks of other threads waits for the same as they do.
 *   <li>Any wait may be for a receiver to which the application has sent something.
 *   <li>Another receiver, such as a leader, is needed only if the application stands still: it
 *       awaits a signal, and none of its threads works.
 * </ul>
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class StartupWatch {

    private static final System.Logger LOG = System.getLogger(StartupWatch.class.getName());

    private static final long WAIT_MS = 2 * StartupThread.FRESH_MS;
    private static final long STANDSTILL_MS = 1000;

    /** The packages of the beans that MPREG and its test kit add to an application. */
    private static final List<String> FOREIGN =
            List.of(
                    "io.mpreg.api.",
                    "io.mpreg.reactive.",
                    "io.mpreg.test.",
                    "com.arjuna.",
                    "io.smallrye.",
                    "org.jboss.weld.");

    /**
     * A receiver that has a call to make.
     *
     * @param addressed whether the application has sent it something
     * @param sites the places at which startup code has waited for it before
     */
    record Candidate(
            String name,
            boolean addressed,
            boolean isFunction,
            Set<List<StackTraceElement>> sites) {}

    private final Set<String> ownCode = ConcurrentHashMap.newKeySet();
    private final Set<Long> observing = ConcurrentHashMap.newKeySet();

    /** Whether a thread that polls counts as one that awaits a signal. */
    private volatile boolean pollsAwait;

    // Guarded by this.
    private final Map<Long, StartupThread> threads = new HashMap<>();
    private List<Long> found = List.of();
    private long foundAt;

    /** Takes the package of a class as the application's code. */
    void include(Class<?> type) {
        if (!isOfServer(type.getClassLoader())
                && FOREIGN.stream().noneMatch(type.getName()::startsWith)) {
            ownCode.add(type.getPackageName());
        }
    }

    private static boolean isOfServer(ClassLoader loader) {
        String kind = loader.getClass().getName();
        return kind.startsWith("org.eclipse.osgi.")
                || (kind.startsWith("org.jboss.modules.")
                        && !String.valueOf(loader.getName()).startsWith("deployment."));
    }

    private boolean isOwn(StackTraceElement frame) {
        String type = frame.getClassName();
        return ownCode.contains(type.substring(0, Math.max(0, type.lastIndexOf('.'))));
    }

    void follow(Edition edition) {
        pollsAwait = !edition.has(EditionOption.HOLD_WHILE_POLLING);
    }

    void enter() {
        observing.add(Thread.currentThread().threadId());
    }

    boolean runsHere() {
        return observing.contains(Thread.currentThread().threadId());
    }

    synchronized boolean waitsFor(Candidate receiver, long now) {
        List<Sight> observers = look(observing.stream(), now);
        // Between the observers of two modules, an EJB or a servlet's listener may hold the start
        // up.
        return (observers.isEmpty() && receiver.addressed() ? others(now) : observers)
                .stream().anyMatch(thread -> waitsThroughTasks(thread, receiver, now));
    }

    private boolean waitsThroughTasks(Sight thread, Candidate receiver, long now) {
        List<Sight> tasks =
                thread.joins()
                        ? others(now).stream()
                                .filter(task -> task.inStage() || !thread.inStage())
                                .toList()
                        : List.of();
        return tasks.isEmpty()
                ? waitsItself(thread, receiver, now)
                : tasks.stream().allMatch(task -> waitsItself(task, receiver, now));
    }

    private boolean waitsItself(Sight thread, Candidate receiver, long now) {
        if (thread.activity() == Activity.WORKS) {
            return false;
        }
        boolean waits =
                receiver.sites().contains(thread.site())
                        || (receiver.addressed()
                                ? now - thread.since() >= WAIT_MS
                                : standsStill(thread, receiver, now));
        if (waits && receiver.sites().add(thread.site())) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0} runs before the observers of Startup have ended, because startup code waits at {1}, and {2}",
                    receiver.name(),
                    thread.site().get(0),
                    receiver.addressed() ? "has sent to it" : "no thread of the application works");
        }
        return waits;
    }

    /* The function that startup code calls may call back, or belong to an application whose own startup code calls this one. */
    private boolean standsStill(Sight thread, Candidate receiver, long now) {
        return (thread.activity() == Activity.AWAITS
                        || (thread.activity() == Activity.POLLS && pollsAwait)
                        || (thread.activity() == Activity.CALLS && receiver.isFunction()))
                && now - thread.since() >= STANDSTILL_MS
                && Stream.concat(look(observing.stream(), now).stream(), others(now).stream())
                        .noneMatch(other -> other.activity() == Activity.WORKS);
    }

    /** Returns the threads that run the application's code, but not its observers. */
    private List<Sight> others(long now) {
        if (Math.abs(now - foundAt) >= StartupThread.FRESH_MS) {
            foundAt = now;
            found =
                    Thread.getAllStackTraces().entrySet().stream()
                            .filter(thread -> Stream.of(thread.getValue()).anyMatch(this::isOwn))
                            .map(thread -> thread.getKey().threadId())
                            .toList();
            threads.keySet().removeIf(id -> !found.contains(id) && !observing.contains(id));
        }
        return look(found.stream().filter(id -> !observing.contains(id)), now);
    }

    private List<Sight> look(Stream<Long> ids, long now) {
        return ids.map(
                        id ->
                                threads.computeIfAbsent(
                                                id, any -> new StartupThread(id, this::isOwn))
                                        .look(now))
                .filter(sight -> !sight.site().isEmpty())
                .toList();
    }
}
