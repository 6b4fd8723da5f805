package io.mpreg.api.cdi.outbox;

import io.mpreg.api.cdi.outbox.OutboxRow.Head;
import io.mpreg.api.spi.Backoff;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * The rule that a row with an ordering key waits while the table has an earlier row with that key
 * which may reach the same queue. A row leaves the table only when its queue has the message, so
 * the queue gets a key's messages in the order of {@code SEQ}, whichever servers send them.
 *
 * <p>The relay does not send the earlier row itself: only the node of the row's own server can tell
 * whether it was delivered before. Later rows for the destination of a waiting row wait too, which
 * keeps the order of this server's rows.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class KeyOrder {
    private static final Backoff PAUSES = new Backoff(2, 500);

    /** The most earlier rows that are examined. A row behind more of them waits. */
    private static final int MAX_EARLIER = 1000;

    private final Database database;
    private final OutboxTable table;
    private final LongSupplier millis;

    /** The keys of earlier rows, which only their bodies have. The oldest entry goes first. */
    private final Map<Head, Optional<String>> keys = new LinkedHashMap<>();

    private final Map<String, Wait> waits = new HashMap<>();

    /** The pause of a destination, which doubles while the same row is the first to wait. */
    private record Wait(long sequence, long pauseMs, long until) {}

    KeyOrder(Database database, OutboxTable table, LongSupplier millis) {
        this.database = database;
        this.table = table;
        this.millis = millis;
    }

    /** Returns the destinations whose rows are not to be read yet. */
    Set<String> paused(long now) {
        waits.values().removeIf(wait -> now - wait.until > PAUSES.longestMs());
        return waits.entrySet().stream()
                .filter(wait -> wait.getValue().until > now)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Returns the milliseconds until the next pause ends. */
    long nextMs(long now) {
        return waits.values().stream()
                .mapToLong(wait -> wait.until - now)
                .filter(left -> left > 0)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /**
     * Returns the rows of a batch that may go, and pauses the destinations of the others.
     *
     * @param held the destinations that the node has refused, whose rows delay no others
     */
    List<OutboxRow> ready(Connection connection, List<OutboxRow> batch, Set<String> held)
            throws SQLException {
        List<Head> keyed =
                batch.stream()
                        .filter(row -> row.orderingKey().isPresent())
                        .map(row -> row.head)
                        .toList();
        if (keyed.isEmpty()) {
            return batch;
        }
        List<Head> earlier =
                table.sendsBefore(connection, database.dialect(), keyed, held, MAX_EARLIER);
        long examined =
                earlier.size() < MAX_EARLIER
                        ? Long.MAX_VALUE
                        : earlier.get(MAX_EARLIER - 1).sequence();
        Set<Long> inBatch =
                batch.stream().map(row -> row.head.sequence()).collect(Collectors.toSet());
        List<Head> ahead = new ArrayList<>(earlier);
        ahead.removeIf(head -> inBatch.contains(head.sequence()));
        readKeys(connection, ahead);

        List<OutboxRow> ready = new ArrayList<>();
        Set<String> waiting = new HashSet<>();
        for (OutboxRow row : batch) {
            if (waiting.contains(row.head.destination()) || mustWait(row, ahead, examined)) {
                if (waiting.add(row.head.destination())) {
                    pause(row.head);
                }
                ahead.add(row.head);
                remember(row);
            } else {
                ready.add(row);
            }
        }
        return ready;
    }

    /** Reads one batch of the unknown keys. */
    private void readKeys(Connection connection, List<Head> rows) throws SQLException {
        List<Head> unknown = rows.stream().filter(head -> !keys.containsKey(head)).toList();
        table.read(connection, unknown).forEach(this::remember);
    }

    private void remember(OutboxRow row) {
        keys.put(row.head, row.orderingKey());
        if (keys.size() > 2 * MAX_EARLIER) {
            keys.remove(keys.keySet().iterator().next());
        }
    }

    private boolean mustWait(OutboxRow row, List<Head> ahead, long examined) {
        Optional<String> key = row.orderingKey();
        if (key.isEmpty()) {
            return false;
        }
        for (Head other : ahead) {
            // An unknown key may be the same.
            if (other.sequence() < row.head.sequence()
                    && OutboxTable.mayShareQueue(other, row.head)
                    && keys.getOrDefault(other, key).equals(key)) {
                return true;
            }
        }
        return row.head.sequence() > examined;
    }

    private void pause(Head row) {
        Wait last = waits.get(row.destination());
        long pauseMs =
                last != null && last.sequence == row.sequence()
                        ? PAUSES.after(last.pauseMs)
                        : PAUSES.firstMs();
        waits.put(
                row.destination(), new Wait(row.sequence(), pauseMs, millis.getAsLong() + pauseMs));
    }
}
