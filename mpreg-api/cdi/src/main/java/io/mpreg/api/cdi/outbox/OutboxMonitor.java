package io.mpreg.api.cdi.outbox;

import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.Ulid;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.monitor.MonitorReading;
import io.mpreg.client.MonitorLoop;
import io.mpreg.wire.monitor.MonitorReport.Retry;
import io.mpreg.wire.monitor.OutboxBacklog;
import io.mpreg.wire.monitor.OutboxState;
import io.mpreg.wire.monitor.OutboxState.Origin;
import io.mpreg.wire.monitor.OutboxState.RefusedRow;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The monitor of an application's rows in the outbox, which also carries out an operator's retries.
 * A database that fails leaves the last figures in place, so that their alerts last.
 *
 * <p><b>Threads.</b> One reading at a time; the other methods are thread-safe.
 */
final class OutboxMonitor implements MonitorLoop.Source {

    private static final System.Logger LOG = System.getLogger(OutboxMonitor.class.getName());
    private static final String FURTHER_ORIGINS = "(other)";
    private final Database database;
    private final OutboxTable table;
    private final RowsInMemory memory;
    private final OutboxSearcher searcher;
    private final UnaryOperator<MonitorReading> audit;
    private final Edition edition;
    private final Supplier<Optional<MpregClient>> node;
    private final ReentrantLock sending = new ReentrantLock();
    private volatile @Nullable OutboxState state;
    private volatile @Nullable Retry wanted;
    private String retried = "";

    // Guarded by the lock.
    private boolean ended;
    private boolean warned;

    OutboxMonitor(
            Database database,
            OutboxTable table,
            RowsInMemory memory,
            OutboxSearcher searcher,
            UnaryOperator<MonitorReading> audit,
            Edition edition,
            Supplier<Optional<MpregClient>> node) {
        this.node = node;
        this.database = database;
        this.table = table;
        this.memory = memory;
        this.searcher = searcher;
        this.audit = audit;
        this.edition = edition;
    }

    @Override
    public Optional<OutboxState> outbox() {
        return Optional.ofNullable(state);
    }

    @Override
    public void retry(Retry request) {
        wanted = request;
    }

    @Override
    public MonitorReading read() {
        if (database.awaitsMigration()) {
            return MonitorReading.healthy();
        }
        Retry request = wanted;
        if (request != null && !request.id().equals(retried)) {
            release(Set.copyOf(request.rows()));
            retried = request.id();
        }
        state = database.local(open -> new OutboxState(origins(open), refusals(open), retried));
        StrandedRows stranded = database.stranded();
        if (stranded.isSearchDue()) {
            database.single(connection -> stranded.search(connection, database.dialect()));
        }
        return audit.apply(stranded.reading())
                .with("overflows", (double) memory.overflows())
                .with("missingRows", (double) memory.misses());
    }

    /**
     * Tells the node the backlog, and renews the poll for its searches. The last report waits for
     * an earlier one, and none follows it.
     */
    @Override
    public void reported(boolean last) {
        sending.lock();
        try {
            if (!ended) {
                ended = last;
                if (node.get().map(MpregClient::monitor).orElse(null)
                                instanceof OutboxBacklog.Receiver to
                        && !database.awaitsMigration()) {
                    report(to, last);
                }
            }
        } catch (MpregException e) {
            // An older node lacks the operation, and the monitor's report shows the other failures.
            boolean warns = e instanceof MpregLimitException && !warned;
            warned |= warns;
            LOG.log(
                    warns ? Level.WARNING : Level.DEBUG,
                    "the node has not got the backlog of the outbox: {0} {1}",
                    e.code().id(),
                    e.getMessage());
        } finally {
            sending.unlock();
        }
    }

    private void report(OutboxBacklog.Receiver to, boolean last) {
        to.backlog(database.local(connection -> backlog(connection, last)));
        if (!last) {
            searcher.poll(to);
        }
    }

    OutboxBacklog backlog(Connection connection, boolean last) throws SQLException {
        long begun = table.clock().millis();
        List<Object> values = new ArrayList<>();
        String sql =
                "SELECT DESTINATION, MIN(ID)"
                        + own(false, values)
                        + OutboxSearcher.AWAITABLE
                        + " GROUP BY DESTINATION ORDER BY 2";
        List<OutboxBacklog.Row> rows = new ArrayList<>();
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            query.setMaxRows(OutboxBacklog.MAX_ROWS);
            OutboxTable.bind(query, values);
            try (ResultSet result = query.executeQuery()) {
                while (result.next()) {
                    rows.add(
                            new OutboxBacklog.Row(
                                    result.getString(1), age(result.getString(2), begun)));
                }
            }
        }
        return new OutboxBacklog(
                table.owner().application(),
                Math.max(0, table.clock().millis() - begun),
                rows,
                last,
                true,
                edition.has(EditionOption.CANCEL_JOINS));
    }

    /** Clears the refusal of some rows, or of all, in their order and a batch at a time. */
    private void release(Set<String> ids) {
        long last = Long.MIN_VALUE;
        while (last < Long.MAX_VALUE) {
            long after = last;
            last = database.single(connection -> releaseBatch(connection, ids, after));
        }
    }

    /** Returns the last sequence number that it has examined; the largest number at the end. */
    private long releaseBatch(Connection connection, Set<String> ids, long after)
            throws SQLException {
        long last = Long.MAX_VALUE;
        List<List<Long>> chosen = new ArrayList<>();
        List<Object> values = new ArrayList<>();
        String sql = "SELECT SEQ, ID" + own(true, values) + " AND SEQ > ?";
        values.add(after);
        try (PreparedStatement query = first(connection, sql, values, OutboxTable.BATCH_ROWS)) {
            try (ResultSet result = query.executeQuery()) {
                while (result.next()) {
                    last = result.getLong(1);
                    if (ids.isEmpty() || ids.contains(result.getString(2))) {
                        chosen.add(List.of(last));
                    }
                }
            }
        }
        table.clearRefusals(connection, chosen);
        return last;
    }

    private List<Origin> origins(Connection connection) throws SQLException {
        Map<String, Origin> all = new LinkedHashMap<>();
        all.put(table.owner().origin(), new Origin(table.owner().origin(), 0, 0, 0));
        count(connection, false, all);
        count(connection, true, all);
        return List.copyOf(all.values());
    }

    private void count(Connection connection, boolean refused, Map<String, Origin> into)
            throws SQLException {
        List<Object> values = new ArrayList<>();
        String writer = database.part("ORIGIN", 1, RowOrigin.WRITER_LENGTH);
        String sql = "SELECT MIN(ORIGIN), COUNT(*), MIN(ID)" + own(refused, values);
        try (PreparedStatement query =
                connection.prepareStatement(sql + " GROUP BY " + writer + " ORDER BY 1")) {
            OutboxTable.bind(query, values);
            try (ResultSet result = query.executeQuery()) {
                while (result.next()) {
                    String origin = RowOrigin.unpack(result.getString(1));
                    if (!into.containsKey(origin) && into.size() >= OutboxState.MAX_ITEMS - 1) {
                        origin = FURTHER_ORIGINS;
                    }
                    long rows = result.getLong(2);
                    into.merge(
                            origin,
                            refused
                                    ? new Origin(origin, 0, rows, 0)
                                    : new Origin(
                                            origin,
                                            rows,
                                            0,
                                            age(result.getString(3), table.clock().millis())),
                            Origin::plus);
                }
            }
        }
    }

    /** Returns the age of a row. Only its id has the time of the send. */
    static long age(String id, long now) {
        return Ulid.isValid(id) ? Math.max(0, now - Ulid.parse(id).millis()) : 0;
    }

    private List<RefusedRow> refusals(Connection connection) throws SQLException {
        List<Object> values = new ArrayList<>();
        String sql = "SELECT ID, DESTINATION, REFUSAL" + own(true, values);
        try (PreparedStatement query = first(connection, sql, values, OutboxState.MAX_ITEMS);
                ResultSet result = query.executeQuery()) {
            List<RefusedRow> rows = new ArrayList<>();
            while (result.next()) {
                rows.add(
                        new RefusedRow(
                                result.getString(1), result.getString(2), result.getString(3)));
            }
            return rows;
        }
    }

    private String own(boolean refused, List<Object> values) {
        return " FROM MPREG_OUTBOX WHERE "
                + table.ofApplication(values)
                + " AND REFUSAL IS "
                + (refused ? "NOT NULL" : "NULL");
    }

    /** Prepares a query for the application's oldest rows. */
    private PreparedStatement first(
            Connection connection, String sql, List<Object> values, int rows) throws SQLException {
        PreparedStatement query =
                connection.prepareStatement(sql + " ORDER BY SEQ" + database.dialect().limit(rows));
        query.setMaxRows(rows);
        OutboxTable.bind(query, values);
        return query;
    }
}
