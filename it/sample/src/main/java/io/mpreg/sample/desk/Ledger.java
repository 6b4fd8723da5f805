package io.mpreg.sample.desk;

import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The earthquakes and alerts processed so far. A rebuild forgets the earthquakes but not the
 * alerts, which must not be raised again.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
@ApplicationScoped
public class Ledger {

    private final Map<String, Entry> quakes = new ConcurrentHashMap<>();
    private final Set<String> alertsSent = ConcurrentHashMap.newKeySet();
    private final Set<String> alertsAcknowledged = ConcurrentHashMap.newKeySet();
    private final Set<Long> epochs = new HashSet<>();

    /** An earthquake and the id of its timeline. */
    record Entry(EnrichedQuake enriched, String correlationId) {}

    /** Forgets the earthquakes if an epoch of the desk's group is new. A redriven one has none. */
    synchronized void turnTo(long epoch) {
        if (epoch != 0 && epochs.add(epoch)) {
            quakes.clear();
            notifyAll();
        }
    }

    /** Returns the number of times that the ledger has begun again. */
    synchronized int rebuilds() {
        return Math.max(0, epochs.size() - 1);
    }

    synchronized void enter(EnrichedQuake enriched, String correlationId) {
        quakes.put(enriched.quake().id(), new Entry(enriched, correlationId));
        notifyAll();
    }

    /** Waits until the ledger has that many earthquakes; returns false if the time runs out. */
    boolean awaitSize(int size, Duration patience) throws InterruptedException {
        return await(() -> quakes.size() >= size, patience);
    }

    /** Waits until that many rebuilds have begun; returns false if the time runs out. */
    boolean awaitRebuilds(int count, Duration patience) throws InterruptedException {
        return await(() -> rebuilds() >= count, patience);
    }

    private synchronized boolean await(BooleanSupplier reached, Duration patience)
            throws InterruptedException {
        long end = System.nanoTime() + patience.toNanos();
        while (!reached.getAsBoolean() && end - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
        }
        return reached.getAsBoolean();
    }

    boolean has(String quakeId) {
        return quakes.containsKey(quakeId);
    }

    boolean hasAlerted(String quakeId) {
        return alertsSent.contains(quakeId);
    }

    void alertSent(String quakeId) {
        alertsSent.add(quakeId);
    }

    void alertAcknowledged(String quakeId) {
        alertsAcknowledged.add(quakeId);
    }

    int size() {
        return quakes.size();
    }

    int alertsSent() {
        return alertsSent.size();
    }

    int alertsAcknowledged() {
        return alertsAcknowledged.size();
    }

    Map<String, Long> byNetwork() {
        return count(entry -> entry.enriched().quake().network());
    }

    Map<String, Long> byClass() {
        return count(entry -> MagnitudeClass.of(entry.enriched().quake().magnitude()).label());
    }

    /** Returns the strongest earthquakes, the latest first among equals. */
    List<Entry> strongest(int limit) {
        Comparator<Entry> byMagnitude =
                Comparator.comparingDouble(entry -> entry.enriched().quake().magnitude());
        Comparator<Entry> byTime =
                Comparator.comparingLong(entry -> entry.enriched().quake().time());
        return quakes.values().stream()
                .sorted(byMagnitude.thenComparing(byTime).reversed())
                .limit(limit)
                .collect(Collectors.toList());
    }

    private Map<String, Long> count(Function<Entry, String> by) {
        return quakes.values().stream()
                .collect(Collectors.groupingBy(by, TreeMap::new, Collectors.counting()));
    }
}
