package io.mpreg.engine.session.cache;

import io.mpreg.api.cache.CacheReservation;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.engine.session.core.SessionHost;
import io.mpreg.engine.time.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The cache reservations for values that a client is computing. A reservation ends with the session
 * or on timeout; the oldest are evicted when there are too many.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class SessionReservations implements AutoCloseable {

    private static final int MAX_RESERVATIONS = 1024;
    private static final long MAX_CHARACTERS = 1 << 20;
    private static final Duration LIFETIME = Duration.ofMinutes(10);

    private final SessionHost host;
    private final Map<String, Held> open = new LinkedHashMap<>();
    private long characters;
    private boolean closed;
    private Timers.@Nullable Timer timer;

    private record Held(
            String region, String key, CacheReservation reservation, long characters, long since) {}

    SessionReservations(SessionHost host) {
        this.host = host;
    }

    /** Registers a reservation and returns its id for the client. */
    String add(String region, String key, PutOptions options, CacheReservation reservation) {
        String id = host.ulids().next().toString();
        long size = key.length();
        for (String tag : options.tags()) {
            size += tag.length();
        }
        for (String input : options.dependsOn()) {
            size += input.length();
        }
        List<Held> ended = new ArrayList<>();
        synchronized (this) {
            Held held = new Held(region, key, reservation, size, host.platform().clock().nanos());
            open.put(id, held);
            characters += size;
            removeEldest(ended);
            if (closed) {
                ended.add(held);
            } else if (timer == null) {
                timer = host.platform().timers().schedule(LIFETIME, this::expire);
            }
        }
        ended.forEach(held -> held.reservation().close());
        return id;
    }

    private void removeEldest(List<Held> ended) {
        Iterator<Held> eldest = open.values().iterator();
        while (open.size() > MAX_RESERVATIONS || (characters > MAX_CHARACTERS && open.size() > 1)) {
            Held held = eldest.next();
            eldest.remove();
            characters -= held.characters();
            ended.add(held);
        }
    }

    /** Removes and returns a reservation, or null if it has ended or belongs to another key. */
    synchronized @Nullable CacheReservation take(String id, String region, String key) {
        CacheReservation found = find(id, region, key);
        if (found != null) {
            characters -= Objects.requireNonNull(open.remove(id)).characters();
        }
        return found;
    }

    /** Like {@link #take}, but the reservation stays. */
    synchronized @Nullable CacheReservation find(String id, String region, String key) {
        Held held = open.get(id);
        return held != null && held.key().equals(key) && held.region().equals(region)
                ? held.reservation()
                : null;
    }

    private void expire() {
        List<Held> ended = new ArrayList<>();
        synchronized (this) {
            long now = host.platform().clock().nanos();
            Iterator<Held> eldest = open.values().iterator();
            long left = 0;
            while (left == 0 && eldest.hasNext()) {
                Held held = eldest.next();
                left = Math.max(0, held.since() + LIFETIME.toNanos() - now);
                if (left == 0) {
                    eldest.remove();
                    characters -= held.characters();
                    ended.add(held);
                }
            }
            timer =
                    left == 0
                            ? null
                            : host.platform()
                                    .timers()
                                    .schedule(Duration.ofNanos(left), this::expire);
        }
        ended.forEach(held -> held.reservation().close());
    }

    @Override
    public void close() {
        List<Held> ended;
        synchronized (this) {
            closed = true;
            ended = List.copyOf(open.values());
            open.clear();
            Timers.cancel(timer);
        }
        ended.forEach(held -> held.reservation().close());
    }
}
