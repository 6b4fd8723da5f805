package io.mpreg.api.cdi.outbox;

import io.mpreg.api.cdi.outbox.OutboxRow.Head;
import io.mpreg.api.cdi.outbox.WriterRows.Waiting;
import io.mpreg.api.spi.Backoff;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The search for the next rows of a relay, past the destinations and keys that wait. The database
 * leaves out their rows, and a row comes before no other earlier one for its destination.
 *
 * <p>A query can name only some destinations, but each workflow is one. When more wait, the outbox
 * is <em>crowded</em>, and the search turns around: it names the <em>open</em> destinations, and
 * leaves out all other rows that have been tried. A destination is opened by a new row, by the end
 * of its wait, or by a sweep that goes round the table.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class DueRows {
    private static final System.Logger LOG = System.getLogger(DueRows.class.getName());
    private static final Backoff PAUSES = new Backoff(2, 500);
    private static final int MAX_WAITS = 100;

    /** The keys that wait by themselves, and their destinations. A further key stops its own. */
    private static final int MAX_KEYS = 256;

    private static final int MAX_KEY_DESTINATIONS = 32;

    /** Room for the ended waits, one batch of new rows and one of the sweep. */
    private static final int MAX_OPEN = MAX_WAITS + 2 * OutboxTable.BATCH_ROWS;

    /** The destinations that stay open without rows, which saves their next row a search. */
    private static final int IDLE_OPEN = 16;

    private static final Wait REFUSED = new Wait(-1, 0, Long.MAX_VALUE);

    private final WriterRows table;
    private final LongSupplier millis;
    private final Map<String, Wait> waits = new LinkedHashMap<>();
    private final Map<Key, Wait> keyWaits = new LinkedHashMap<>();
    private final Set<String> open = new LinkedHashSet<>();
    private long released = Long.MIN_VALUE;
    private boolean crowded;
    private boolean crowdedInSweep;

    /** The last row that the sweep has opened. */
    private long swept;

    /** The rows that the sweep may open: one batch for each release, and more while they go. */
    private int credit;

    /** The rows of one key for one destination. */
    private record Key(String destination, String origin) {}

    /** The pause of a destination, which doubles while the same row is the first to wait. */
    private record Wait(long sequence, long pauseMs, long until) {}

    DueRows(WriterRows table, LongSupplier millis) {
        this.table = table;
        this.millis = millis;
    }

    /** Returns the oldest rows that may go; no rows to ask again, and empty if nothing is due. */
    Optional<List<Head>> next(Connection connection, int limit, long now) throws SQLException {
        Waiting waiting = new Waiting(new HashSet<>(), new TreeMap<>());
        waits.forEach(
                (destination, wait) -> {
                    if (wait.until > now) {
                        waiting.destinations().add(destination);
                    } else {
                        open(destination);
                    }
                });
        keyWaits.forEach(
                (key, wait) -> {
                    if (wait.until > now) {
                        waiting.keys()
                                .computeIfAbsent(key.destination, any -> new HashSet<>())
                                .add(key.origin);
                    } else {
                        open(key.destination);
                    }
                });
        if (!crowded) {
            return Optional.of(table.due(connection, waiting, limit))
                    .filter(rows -> !rows.isEmpty());
        }
        List<Head> found = table.untriedOrFor(connection, open, waiting, limit);
        // Any other destination may have earlier rows that this search has left out.
        List<Head> rows =
                found.stream().takeWhile(row -> open.contains(row.destination())).toList();
        if (found.isEmpty()) {
            closeBeyond(IDLE_OPEN);
        } else if (rows.isEmpty()) {
            // They count as tried now, so each opens its destination only once.
            new RowChanges(table.database().dialect()).markTried(connection, found);
        }
        (rows.isEmpty() ? found : rows).forEach(row -> open(row.destination()));
        boolean sweeps =
                credit >= OutboxTable.BATCH_ROWS
                        && (found.isEmpty() || found.get(0).sequence() > swept);
        if (sweeps) {
            sweep(table.dueAfter(connection, swept, waiting));
        }
        return found.isEmpty() && !sweeps ? Optional.empty() : Optional.of(rows);
    }

    private void sweep(List<Head> rows) {
        credit -= OutboxTable.BATCH_ROWS;
        rows.forEach(row -> open(row.destination()));
        if (rows.isEmpty()) {
            crowded = crowdedInSweep;
            crowdedInSweep = false;
        }
        swept = rows.isEmpty() ? 0 : rows.get(rows.size() - 1).sequence();
    }

    private void open(String destination) {
        open.remove(destination);
        open.add(destination);
        closeBeyond(MAX_OPEN);
    }

    private void closeBeyond(int most) {
        while (open.size() > most) {
            open.remove(open.iterator().next());
        }
    }

    /** Notes that refused rows have had their try, so that a crowded search leaves them out. */
    void tried(List<Head> rows) {
        Database database = table.database();
        database.single(
                connection -> {
                    new RowChanges(database.dialect()).markTried(connection, rows);
                    return true;
                });
    }

    /** Notes that a row has left the table. */
    void finished(Head row) {
        credit += row.sequence() <= swept ? 2 : 0;
    }

    /** Returns whether the destination of a row has waited lately. */
    boolean hasWaited(Head row) {
        return waits.containsKey(row.destination()) || row.sequence() <= swept;
    }

    /** Returns whether a search may leave rows out. */
    boolean passesRows(long now) {
        return crowded || allWaits().anyMatch(wait -> wait.until > now);
    }

    private Stream<Wait> allWaits() {
        return Stream.concat(waits.values().stream(), keyWaits.values().stream());
    }

    boolean hasRefused() {
        return crowded || waits.containsValue(REFUSED);
    }

    boolean isCrowded() {
        return crowded;
    }

    /** Lets the destination of a refused row wait for the next {@link #release}. */
    void hold(Head row) {
        add(row.destination(), REFUSED);
    }

    /** Lets the destination of a row wait briefly for an earlier row with its key. */
    void pause(Head row) {
        add(row.destination(), after(waits.getOrDefault(row.destination(), REFUSED), row));
    }

    /** Lets only the key of a row wait in that way; returns false if too many keys do. */
    boolean pauseKey(Head row) {
        Key key = new Key(row.destination(), row.origin());
        long now = millis.getAsLong();
        Wait last = keyWaits.get(key);
        if (last == null && !hasRoomFor(key)) {
            keyWaits.values().removeIf(wait -> wait.until <= now);
            if (!hasRoomFor(key)) {
                return false;
            }
        }
        if (last == null || last.until <= now) {
            keyWaits.put(key, after(last == null ? REFUSED : last, row));
        }
        return true;
    }

    private boolean hasRoomFor(Key key) {
        return keyWaits.size() < MAX_KEYS
                && Stream.concat(keyWaits.keySet().stream(), Stream.of(key))
                                .map(Key::destination)
                                .distinct()
                                .count()
                        <= MAX_KEY_DESTINATIONS;
    }

    /** Returns whether the rows of an origin wait for a destination by their key alone. */
    boolean waitsForKey(String destination, String origin) {
        return keyWaits.containsKey(new Key(destination, origin));
    }

    private Wait after(Wait last, Head row) {
        long pauseMs = PAUSES.after(last.sequence == row.sequence() ? last.pauseMs : 0);
        return new Wait(row.sequence(), pauseMs, millis.getAsLong() + pauseMs);
    }

    private void add(String destination, Wait wait) {
        open.remove(destination);
        waits.put(destination, wait);
        if (waits.size() <= MAX_WAITS) {
            return;
        }
        // The kind with the most waits loses one, so that workflows do not displace a full queue.
        Map<String, List<String>> byKind =
                waits.keySet().stream()
                        .collect(
                                Collectors.groupingBy(
                                        one -> one.split(" ", 2)[0],
                                        TreeMap::new,
                                        Collectors.toList()));
        String oldest =
                Collections.max(byKind.values(), Comparator.comparingInt(List::size)).get(0);
        if (waits.getOrDefault(oldest, REFUSED).until > millis.getAsLong()) {
            if (!crowded) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "the outbox holds back rows for over {0} destinations; it tries them in turn, and names no further ones",
                        MAX_WAITS);
            }
            crowded = true;
            crowdedInSweep = true;
        }
        waits.remove(oldest);
    }

    /** Makes the rows of the refused destinations due again. */
    void release() {
        waits.values().removeIf(wait -> wait.until <= released);
        keyWaits.values().removeIf(wait -> wait.until <= released);
        released = millis.getAsLong();
        waits.replaceAll(
                (destination, wait) -> wait.equals(REFUSED) ? new Wait(-1, 0, released) : wait);
        credit = OutboxTable.BATCH_ROWS;
    }

    /** Returns the milliseconds until the next pause ends. */
    long nextMs(long now) {
        return allWaits()
                .filter(wait -> wait.until > now && !wait.equals(REFUSED))
                .mapToLong(wait -> wait.until - now)
                .min()
                .orElse(Long.MAX_VALUE);
    }
}
