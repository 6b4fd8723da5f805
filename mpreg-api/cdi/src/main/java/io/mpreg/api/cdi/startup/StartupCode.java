package io.mpreg.api.cdi.startup;

import io.mpreg.api.edition.Edition;
import io.mpreg.api.spi.StartingApplications;
import io.mpreg.api.spi.StartupHold;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * The startup code of an application that observes {@code Startup}, with the addresses to which it
 * has sent. It holds a receiver unless it is calling that function, or {@link StartupWatch} sees it
 * wait.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class StartupCode implements StartingApplications.Start {

    private static final System.Logger LOG = System.getLogger(StartupCode.class.getName());

    /** It ends a wait that no stack shows, before WildFly gives a deployment up. */
    private static final Duration LONGEST_HOLD = Duration.ofMinutes(4);

    private static final long LONGEST_PAUSE_MS = 32;

    /** Beyond this number of addresses, every receiver counts as addressed. */
    private static final int MAX_ADDRESSES = 10_000;

    private static final String BOUND = "bound ";

    private final InstantSource clock;
    private final StartupWatch watch = new StartupWatch();
    private final Set<ClassLoader> loaders = ConcurrentHashMap.newKeySet();
    private final Set<String> sent = ConcurrentHashMap.newKeySet();

    /** The functions for whose results a thread is blocked now, once for each thread. */
    private final Queue<String> called = new ConcurrentLinkedQueue<>();

    private final AtomicBoolean running = new AtomicBoolean();
    private final AtomicBoolean toldOfCalls = new AtomicBoolean();
    private volatile long overdueAt;

    /** Creates one that holds nothing until it begins. The clock has real time, as threads do. */
    public StartupCode(InstantSource clock) {
        this.clock = clock;
    }

    /** Notes a class of the application. */
    public void include(Class<?> type) {
        if (type.getClassLoader() != null) {
            watch.include(type);
            loaders.add(type.getClassLoader());
        }
    }

    @Override
    public boolean owns(Class<?> type) {
        return loaders.contains(type.getClassLoader());
    }

    /** Applies the application's options, before it has receivers. */
    public void follow(Edition edition) {
        watch.follow(edition);
    }

    /** Holds the receivers from now on. */
    public void begin() {
        overdueAt = clock.millis() + LONGEST_HOLD.toMillis();
        if (!running.getAndSet(true)) {
            StartingApplications.add(this);
        }
    }

    /** Notes that the calling thread runs observers. */
    public void enter() {
        watch.enter();
    }

    @Override
    public boolean runsHere() {
        return watch.runsHere();
    }

    /** Releases all receivers. */
    public void end() {
        running.set(false);
        StartingApplications.remove(this);
        sent.clear();
    }

    /** Returns whether it may still be preparing what the receivers need. */
    public boolean isRunning() {
        if (running.get() && clock.millis() >= overdueAt && running.getAndSet(false)) {
            end();
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the observers of Startup have not ended within {0} minutes, so the receivers of their application run now. An observer that needs a receiver should wait on a latch or future",
                    LONGEST_HOLD.toMinutes());
        }
        return running.get();
    }

    @Override
    public void sends(String address) {
        if (running.get() && sent.size() < MAX_ADDRESSES) {
            sent.add(address);
        }
    }

    /** Notes a send to a queue. After the start that allocates nothing. */
    public void sendsTo(String queue) {
        if (running.get()) {
            sends(StartupHold.queue(queue));
        }
    }

    /** Notes that a queue gets messages by topic. */
    public void binds(String queue) {
        sends(BOUND + StartupHold.queue(queue));
    }

    /** Makes a blocking call, during which the functions at some addresses are not held. */
    public <T> T calling(List<String> addresses, Supplier<T> call) {
        if (!toldOfCalls.getAndSet(true)) {
            LOG.log(
                    System.Logger.Level.INFO,
                    "startup code calls {0}; the functions that it calls do not wait for the observers of Startup",
                    addresses);
        }
        called.addAll(addresses);
        try {
            return call.get();
        } finally {
            addresses.forEach(called::remove);
        }
    }

    @Override
    public StartupHold hold(Set<String> addresses) {
        Set<List<StackTraceElement>> sites = new HashSet<>();
        return wanted -> {
            for (long pause = 1;
                    isRunning() && !waitsFor(addresses, sites);
                    pause = Math.min(2 * pause, LONGEST_PAUSE_MS)) {
                if (!wanted.getAsBoolean() || Thread.currentThread().isInterrupted()) {
                    return false;
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(pause));
            }
            return true;
        };
    }

    private boolean hasSentTo(String address) {
        return sent.contains(address)
                || (sent.contains(StartupHold.TOPICS) && sent.contains(BOUND + address));
    }

    private boolean waitsFor(Set<String> addresses, Set<List<StackTraceElement>> sites) {
        if (runsHere() || addresses.stream().anyMatch(called::contains)) {
            return true;
        }
        boolean addressed =
                sent.size() >= MAX_ADDRESSES || addresses.stream().anyMatch(this::hasSentTo);
        boolean isFunction =
                addresses.stream().anyMatch(one -> one.startsWith(StartupHold.function("")));
        return watch.waitsFor(
                new StartupWatch.Candidate(
                        addresses.isEmpty() ? "a leader" : "the receiver of " + addresses,
                        addressed,
                        isFunction,
                        sites),
                clock.millis());
    }
}
