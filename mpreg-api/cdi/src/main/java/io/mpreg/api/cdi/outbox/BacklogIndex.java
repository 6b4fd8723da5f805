package io.mpreg.api.cdi.outbox;

import io.mpreg.api.MpregException;
import io.mpreg.api.cdi.outbox.OutboxRow.Head;
import io.mpreg.api.cdi.outbox.OutboxTable.Entry;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The destinations of an outbox's older rows, by blocks. The table has an index only on {@code
 * SEQ}, so the database would pass over all held rows in each search. With this one, it reads only
 * the blocks that can have a wanted row, and the rows after the last block.
 *
 * <p>Blocks lie before the {@link CommitHorizon}, so they only lose rows. A block that is out of
 * date therefore hides nothing, and is read again when a search has visited it in vain.
 *
 * <p><b>Bounds.</b> It grows only while rows are held, and until its blocks name 128 000
 * destinations. The database searches the rows beyond.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class BacklogIndex {

    private static final System.Logger LOG = System.getLogger(BacklogIndex.class.getName());
    private static final int BLOCK_ROWS = 2 * OutboxTable.BATCH_ROWS;
    private static final int ROWS_PER_STEP = 25 * BLOCK_ROWS;
    private static final int MAX_DESTINATIONS = 128_000;
    private static final long STEP_MS = 1000;
    private static final long AFTER_FAILURE_MS = 60_000;

    /**
     * The destinations of some consecutive rows.
     *
     * @param untried those with a row that was never locked
     * @param ofMessages those that are queues or topics
     */
    record Block(Set<String> destinations, Set<String> untried, Set<String> ofMessages) {

        static Block of(List<Entry> rows) {
            return new Block(
                    named(rows, row -> true),
                    named(rows, Entry::untried),
                    named(rows, row -> OutboxTable.isMessage(row.destination())));
        }

        private static Set<String> named(List<Entry> rows, Predicate<Entry> chosen) {
            return rows.stream()
                    .filter(chosen)
                    .map(Entry::destination)
                    .collect(Collectors.toUnmodifiableSet());
        }
    }

    /** A search within a span. */
    @FunctionalInterface
    interface Query {
        List<Head> run(Span span) throws SQLException;
    }

    private final Database database;
    private final OutboxTable table;
    private CommitHorizon horizon;

    /** The blocks by their last {@code SEQ}. Each begins after the one before it. */
    private final NavigableMap<Long, Block> blocks = new TreeMap<>();

    /** The blocks that were read since the last step. */
    private final Set<Long> fresh = new HashSet<>();

    /** The names of the application whose rows the blocks describe. */
    private Set<String> names = Set.of();

    private long checked = Long.MIN_VALUE;
    private long nextStep = Long.MIN_VALUE;

    BacklogIndex(Database database, OutboxTable table) {
        this.database = database;
        this.table = table;
        this.horizon = new CommitHorizon(database, table);
    }

    /** Does a bounded amount of upkeep, if that is due. It runs outside a transaction. */
    void keep(boolean rowsAreHeld, LongSupplier millis) {
        if (millis.getAsLong() < nextStep
                || (!rowsAreHeld && blocks.isEmpty())
                || !CommitHorizon.isKnown(database.dialect())) {
            return;
        }
        try {
            fresh.clear();
            blocks.tailMap(horizon.step(), false).clear();
            checkNext();
            if (rowsAreHeld) {
                grow();
            }
            nextStep = millis.getAsLong() + STEP_MS;
        } catch (MpregException e) {
            // The relay works without the index, and the database may return with other rows.
            LOG.log(
                    System.Logger.Level.INFO,
                    "the outbox searches all its held rows for now: {0}",
                    e.getMessage());
            blocks.clear();
            horizon = new CommitHorizon(database, table);
            nextStep = millis.getAsLong() + AFTER_FAILURE_MS;
        }
    }

    /* The blocks are read again in turn, because an operator may have edited rows. */
    private void checkNext() {
        if (!blocks.isEmpty()) {
            checked = Objects.requireNonNullElse(blocks.higherKey(checked), blocks.firstKey());
            database.local(
                    connection -> {
                        readAgain(connection, checked);
                        return true;
                    });
        }
    }

    private void grow() {
        if (blocks.values().stream().mapToInt(block -> block.destinations.size()).sum()
                < MAX_DESTINATIONS) {
            List<Entry> rows = horizon.settledAfter(before(Long.MAX_VALUE), ROWS_PER_STEP);
            for (int end = BLOCK_ROWS; end <= rows.size(); end += BLOCK_ROWS) {
                blocks.put(
                        rows.get(end - 1).sequence(),
                        Block.of(rows.subList(end - BLOCK_ROWS, end)));
            }
        }
    }

    private void readAgain(Connection connection, long block) throws SQLException {
        if (!fresh.add(block)) {
            return;
        }
        List<Entry> rows =
                table.entries(
                        connection,
                        database.dialect(),
                        new Span(before(block), block),
                        BLOCK_ROWS + 1);
        if (rows.size() > BLOCK_ROWS) {
            blocks.tailMap(block, true).clear();
        } else if (rows.isEmpty()) {
            blocks.remove(block);
        } else {
            blocks.put(block, Block.of(rows));
        }
    }

    private long before(long block) {
        return Objects.requireNonNullElse(blocks.lowerKey(block), Long.MIN_VALUE);
    }

    /**
     * Runs a query on the parts of a span that can have rows for it, oldest first.
     *
     * @param enough the number of rows after which no further part is searched
     */
    List<Head> search(
            Connection connection, Span within, Predicate<Block> wanted, int enough, Query query)
            throws SQLException {
        Set<String> current = Set.copyOf(table.names().all());
        if (!current.equals(names)) {
            names = current;
            blocks.clear();
        }
        List<Head> found = new ArrayList<>();
        for (Span part : parts(wanted)) {
            Span span =
                    new Span(
                            Math.max(part.after(), within.after()),
                            Math.min(part.through(), within.through()));
            if (span.after() < span.through()
                    && found.size() < enough
                    && !found.addAll(query.run(span))) {
                for (long block :
                        List.copyOf(
                                blocks.subMap(span.after(), false, span.through(), true)
                                        .keySet())) {
                    readAgain(connection, block);
                }
            }
        }
        return found;
    }

    /** Joins wanted neighbours in parts that double, so that many blocks need few queries. */
    private List<Span> parts(Predicate<Block> wanted) {
        List<Span> parts = new ArrayList<>();
        long previous = Long.MIN_VALUE;
        int run = 0;
        for (Map.Entry<Long, Block> entry : blocks.entrySet()) {
            Block block = entry.getValue();
            // The relay changes the destination of an unnamed call.
            run =
                    wanted.test(block) || block.destinations.contains(OutboxTable.UNNAMED_CALL)
                            ? run + 1
                            : 0;
            if (run > 0) {
                long after =
                        Integer.bitCount(run) == 1
                                ? previous
                                : parts.remove(parts.size() - 1).after();
                parts.add(new Span(after, entry.getKey()));
            }
            previous = entry.getKey();
        }
        parts.add(new Span(previous, Long.MAX_VALUE));
        return parts;
    }
}
