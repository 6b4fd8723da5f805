package io.mpreg.engine.traffic;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The meters of a node's clients, and their rates over the current interval and the one before.
 *
 * <p><b>Bounds.</b> An open session has its own counts. An interval holds {@link #MAX_SOURCES}
 * other sources; further ones are summed by user, and beyond twice that number all together.
 *
 * <p><b>Threads.</b> Thread-safe. Its lock is a leaf, and counting does not take it.
 */
public final class ClientTraffic implements AutoCloseable {
    /** The length of an interval. */
    public static final Duration INTERVAL = Duration.ofSeconds(5);

    static final int MAX_SOURCES = 10_000;

    /** The rates of one source. */
    public record Rates(TrafficSource source, Map<TrafficCount, Double> perSecond) {}

    /** The counts of one interval. */
    private static final class Interval {
        final long begun;
        final Map<TrafficMeter, long[]> ofSessions = new HashMap<>();
        final Map<TrafficSource, long[]> ofOthers = new HashMap<>();

        /** Keeps meters in use, which would else vanish with their counts between two requests. */
        final Set<TrafficMeter> kept = new HashSet<>();

        Interval(long begun) {
            this.begun = begun;
        }

        void add(TrafficSource source, long[] counts) {
            sum(
                    ofOthers,
                    ofOthers.containsKey(source) ? source : within(ofOthers.size(), source),
                    counts);
        }

        void end(TrafficMeter session) {
            long[] counts = ofSessions.remove(session);
            if (counts != null) {
                add(session.source().withoutConnection(), counts);
            }
        }

        void keep(TrafficMeter meter) {
            if (kept.size() < 3 * MAX_SOURCES) {
                kept.add(meter);
            }
        }
    }

    private final Clock clock;
    private final Timers timers;
    private final Cache<TrafficSource, TrafficMeter> shared =
            Caffeine.newBuilder().executor(Runnable::run).weakValues().build();
    private final Set<TrafficMeter> sessions = new HashSet<>();
    private Interval previous;
    private Interval current;
    private Timers.@Nullable Timer next;
    private boolean closed;

    public ClientTraffic(Clock clock, Timers timers) {
        this.clock = clock;
        this.timers = timers;
        this.previous = new Interval(clock.nanos());
        this.current = new Interval(clock.nanos());
        this.next = timers.upkeep(INTERVAL, this::turn);
    }

    /** Returns the meter of a REST caller, or a new one for a session, which has to open it. */
    public TrafficMeter ofRequests(TrafficSource source) {
        if (source.transport().equals(TrafficSource.REST)) {
            return shared(source);
        }
        return new TrafficMeter(
                this,
                source.transport().equals(TrafficSource.SERVER)
                        ? new TrafficSource(
                                TrafficSource.BRIDGE, source.application(), source.user(), "", "")
                        : source);
    }

    /** Returns the meter that the clients of one application or host share for one user. */
    public synchronized TrafficMeter shared(TrafficSource source) {
        boolean local = source.transport().equals(TrafficSource.SERVER);
        TrafficSource key = source.withoutConnection();
        TrafficMeter meter = shared.getIfPresent(key);
        if (meter == null) {
            // An application keeps its meter, so it must not get that of the others.
            meter =
                    shared.get(
                            local ? key : within(current.kept.size(), key),
                            absent -> new TrafficMeter(this, absent));
        }
        meter.present = local;
        current.keep(meter);
        return meter;
    }

    /** Stops listing an application while it has no traffic. */
    public void left(String application) {
        shared.asMap().values().stream()
                .filter(meter -> meter.source().application().equals(application))
                .forEach(meter -> meter.present = false);
    }

    private static TrafficSource within(int held, TrafficSource source) {
        return held < MAX_SOURCES
                ? source
                : new TrafficSource(
                        source.transport(),
                        "",
                        held < 2 * MAX_SOURCES ? source.user() : TrafficSource.OTHER,
                        TrafficSource.OTHER,
                        "");
    }

    synchronized void opened(TrafficMeter session) {
        sessions.add(session);
    }

    synchronized void closed(TrafficMeter session) {
        if (sessions.remove(session)) {
            collect(session);
            previous.end(session);
            current.end(session);
        }
    }

    private synchronized void turn() {
        if (!closed) {
            next = timers.upkeep(INTERVAL, this::turn);
            collect();
            previous = current;
            current = new Interval(clock.nanos());
        }
    }

    private void collect() {
        sessions.forEach(this::collect);
        for (TrafficMeter meter : shared.asMap().values()) {
            long[] counts = meter.collect();
            if (counts != null) {
                current.add(meter.source(), counts);
                current.keep(meter);
            }
        }
    }

    private void collect(TrafficMeter session) {
        long[] counts = session.collect();
        if (counts != null) {
            sum(current.ofSessions, session, counts);
        }
    }

    /** Returns the rates of open sessions, running applications and all that had traffic. */
    public List<Rates> read() {
        Map<TrafficSource, long[]> all = new HashMap<>();
        long[] none = new long[TrafficCount.ALL];
        double seconds;
        synchronized (this) {
            collect();
            seconds = Math.max(1, (clock.nanos() - previous.begun) / 1e9);
            for (TrafficMeter session : sessions) {
                TrafficSource source = session.source();
                sum(all, source, previous.ofSessions.getOrDefault(session, none));
                sum(all, source, current.ofSessions.getOrDefault(session, none));
            }
            previous.ofOthers.forEach((source, counts) -> sum(all, source, counts));
            current.ofOthers.forEach((source, counts) -> sum(all, source, counts));
        }
        shared.asMap().values().stream()
                .filter(meter -> meter.present)
                .forEach(meter -> sum(all, meter.source(), none));
        List<Rates> rates = new ArrayList<>();
        all.forEach((source, counts) -> rates.add(new Rates(source, perSecond(counts, seconds))));
        return rates;
    }

    private static Map<TrafficCount, Double> perSecond(long[] counts, double seconds) {
        Map<TrafficCount, Double> rates = new EnumMap<>(TrafficCount.class);
        for (TrafficCount count : TrafficCount.values()) {
            rates.put(count, counts[count.index()] / seconds);
        }
        return rates;
    }

    private static <K> void sum(Map<K, long[]> into, K key, long[] counts) {
        long[] sums = into.computeIfAbsent(key, absent -> new long[counts.length]);
        for (int i = 0; i < counts.length; i++) {
            sums[i] += counts[i];
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        Timers.cancel(next);
    }
}
