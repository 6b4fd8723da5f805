package io.mpreg.api.cdi.outbox;

import io.mpreg.api.cdi.outbox.OutboxRow.Head;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The rule that a row with an ordering key waits while the table has an earlier row with that key
 * which may reach the same receiver. A row leaves the table only when its queue has the message, so
 * the queue gets a key's messages in the order of {@code SEQ}, whichever servers send them.
 *
 * <p>The relay does not send the earlier row itself: only the node of the row's own server can tell
 * whether it was delivered before. Later rows for the destination of a waiting row wait too, which
 * keeps the order of this server's rows.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class KeyOrder {

    /** The most earlier rows that are examined. A row behind more of them waits. */
    private static final int MAX_EARLIER = 1000;

    private static final long BACKLOG_MS = 30_000;

    private static final int MAX_BACKLOGS = 500;

    private final Database database;
    private final OutboxTable table;
    private final SharedReceivers receivers;

    /** The keys of earlier rows, which only their bodies have. The oldest entry goes first. */
    private final Map<Head, Optional<String>> keys = new LinkedHashMap<>();

    /** The destinations that have lately filled a search for earlier rows. */
    private final Set<String> backlogs = new LinkedHashSet<>();

    private long backlogsUntil;

    KeyOrder(Database database, OutboxTable table, SharedReceivers receivers) {
        this.database = database;
        this.table = table;
        this.receivers = receivers;
    }

    /**
     * Returns the rows of a batch that may go.
     *
     * @param pause receives the first row of each destination that must wait
     */
    List<OutboxRow> ready(
            Connection connection, List<OutboxRow> batch, long now, Consumer<Head> pause)
            throws SQLException {
        List<Head> keyed =
                batch.stream()
                        .filter(row -> row.orderingKey().isPresent())
                        .map(row -> row.head)
                        .toList();
        if (keyed.isEmpty()) {
            return batch;
        }
        if (now > backlogsUntil) {
            backlogs.clear();
        }
        Set<Head> earlier = new LinkedHashSet<>();
        Set<Head> unexamined = new HashSet<>();
        for (Map.Entry<Set<String>, List<Head>> group : byUnrelatedBacklogs(keyed).entrySet()) {
            List<Head> found =
                    table.sendsBefore(
                            connection,
                            database.dialect(),
                            group.getValue(),
                            group.getKey(),
                            MAX_EARLIER);
            earlier.addAll(found);
            if (found.size() == MAX_EARLIER) {
                long last = found.get(MAX_EARLIER - 1).sequence();
                group.getValue().stream()
                        .filter(row -> row.sequence() > last)
                        .forEach(unexamined::add);
            }
        }
        Set<Long> inBatch =
                batch.stream().map(row -> row.head.sequence()).collect(Collectors.toSet());
        List<Head> ahead = new ArrayList<>(earlier);
        ahead.removeIf(head -> inBatch.contains(head.sequence()));
        if (!unexamined.isEmpty()) {
            backlogsUntil = backlogs.isEmpty() ? now + BACKLOG_MS : backlogsUntil;
            ahead.stream()
                    .takeWhile(any -> backlogs.size() < MAX_BACKLOGS)
                    .forEach(row -> backlogs.add(row.destination()));
        }
        readKeys(connection, ahead);

        List<OutboxRow> ready = new ArrayList<>();
        Set<String> waiting = new HashSet<>();
        for (OutboxRow row : batch) {
            if (waiting.contains(row.head.destination())
                    || unexamined.contains(row.head)
                    || mustWait(row, ahead)) {
                if (waiting.add(row.head.destination())) {
                    pause.accept(row.head);
                }
                ahead.add(row.head);
                remember(row);
            } else {
                ready.add(row);
            }
        }
        return ready;
    }

    /** Groups rows by the backlogs that they need not follow, so that those cannot hold them up. */
    private Map<Set<String>, List<Head>> byUnrelatedBacklogs(List<Head> rows) {
        Map<String, Set<String>> unrelated = new HashMap<>();
        return rows.stream()
                .collect(
                        Collectors.groupingBy(
                                row ->
                                        unrelated.computeIfAbsent(
                                                row.destination(), this::unrelatedBacklogs)));
    }

    private Set<String> unrelatedBacklogs(String destination) {
        return backlogs.stream()
                .filter(other -> !receivers.mayShare(other, destination))
                .collect(Collectors.toSet());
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

    private boolean mustWait(OutboxRow row, List<Head> ahead) {
        Optional<String> key = row.orderingKey();
        if (key.isEmpty()) {
            return false;
        }
        for (Head other : ahead) {
            // An unknown key may be the same.
            if (other.sequence() < row.head.sequence()
                    && keys.getOrDefault(other, key).equals(key)
                    && receivers.mayShare(other.destination(), row.head.destination())) {
                return true;
            }
        }
        return false;
    }
}
