package io.mpreg.api.cdi.outbox;

import io.mpreg.wire.monitor.OutboxBacklog;
import io.mpreg.wire.monitor.OutboxSearch;
import io.mpreg.wire.monitor.OutboxSearch.Poll;
import io.mpreg.wire.monitor.OutboxSearch.Result;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

/**
 * The answers to the node's searches in the application's rows. The node hands each search over in
 * its reply to a poll. After a failure, the next report of the {@link OutboxMonitor} polls again.
 *
 * <p><b>Threads.</b> Thread-safe. One search runs at a time, and no thread waits for a poll.
 */
final class OutboxSearcher {

    private static final System.Logger LOG = System.getLogger(OutboxMonitor.class.getName());

    static final String AWAITABLE =
            " AND (DESTINATION LIKE 'CALL%' OR DESTINATION LIKE 'PUBLISH %')";

    static final int PAGE_ROWS = 1000;

    private final Database database;
    private final OutboxTable table;
    private final Executor apart;
    private final AtomicBoolean busy = new AtomicBoolean();

    /**
     * Creates the searcher.
     *
     * @param apart runs a search on another thread, in the application's context
     */
    OutboxSearcher(Database database, OutboxTable table, Executor apart) {
        this.database = database;
        this.table = table;
        this.apart = apart;
    }

    /** Asks the node for the next search, unless one is running. */
    void poll(OutboxBacklog.Receiver node) {
        if (!busy.get()) {
            poll(node, Optional.empty());
        }
    }

    private void poll(OutboxBacklog.Receiver node, Optional<Result> found) {
        var unused =
                node.nextSearch(new Poll(table.owner().application(), found))
                        .thenAccept(
                                next ->
                                        next.ifPresent(
                                                one -> apart.execute(() -> answer(node, one))))
                        .exceptionally(
                                failure -> {
                                    LOG.log(Level.DEBUG, "a poll for searches has failed", failure);
                                    return null;
                                });
    }

    /* The node keeps a search that finds this searcher busy. */
    private void answer(OutboxBacklog.Receiver node, OutboxSearch search) {
        if (busy.compareAndSet(false, true)) {
            try {
                Result found;
                try {
                    found = search(search);
                } finally {
                    busy.set(false);
                }
                poll(node, Optional.of(found));
            } catch (RuntimeException e) {
                LOG.log(Level.DEBUG, "a search in the outbox stays unanswered", e);
            }
        }
    }

    /** Looks starts up, or reads the destinations of all waiting rows, a page at a time. */
    Result search(OutboxSearch search) {
        List<String> starts =
                search.waits().stream().flatMap(wait -> wait.start().stream()).toList();
        if (!starts.isEmpty()) {
            Set<String> found =
                    database.local(
                            open -> CommittedStarts.among(open, database.dialect(), table, starts));
            return new Result(
                    search.id(),
                    IntStream.range(0, starts.size())
                            .filter(i -> found.contains(starts.get(i)))
                            .boxed()
                            .toList());
        }
        long begun = table.clock().millis();
        AwaitedRows awaited = new AwaitedRows(search);
        long last = Long.MIN_VALUE;
        while (last < Long.MAX_VALUE) {
            long after = last;
            last = database.local(connection -> searchPage(connection, awaited, begun, after));
        }
        return awaited.result();
    }

    private record Row(long sequence, String id, String destination) {}

    /** Returns the last sequence number that it has examined; the largest number at the end. */
    private long searchPage(Connection connection, AwaitedRows awaited, long begun, long after)
            throws SQLException {
        List<Row> rows =
                new Sql(database.dialect(), "SELECT SEQ, ID, DESTINATION FROM MPREG_OUTBOX")
                        .in(" WHERE REFUSAL IS NULL AND APPLICATION", table.names().all())
                        .add(AWAITABLE + " AND SEQ > ? ORDER BY SEQ", after)
                        .list(
                                connection,
                                PAGE_ROWS,
                                row -> new Row(row.getLong(1), row.getString(2), row.getString(3)));
        rows.forEach(row -> awaited.add(row.destination, OutboxMonitor.age(row.id, begun)));
        return rows.size() < PAGE_ROWS ? Long.MAX_VALUE : rows.get(PAGE_ROWS - 1).sequence;
    }
}
