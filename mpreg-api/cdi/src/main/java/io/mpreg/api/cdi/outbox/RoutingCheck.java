package io.mpreg.api.cdi.outbox;

import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.wire.JdbcUrls;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The check that a sender writes to the database which the relay reads. A data source or a proxy
 * may choose the database by the thread's tenant, and nobody would relay the rows there.
 *
 * <p>A sender is in doubt if its connection has a new URL, or if the relay has lately missed a
 * committed row. Both may be harmless, as after a failover, a savepoint or a takeover. So a thread
 * of the relay commits a <em>sentinel</em> to the inbox, for which such a sender looks. Without a
 * doubt, the check costs no statement.
 *
 * <pre>
 * a sender that does not see it has   and
 * a new URL                           waits briefly for it, looks again, and is refused
 * a new URL, and the relay is stuck   passes; a later refusal raises the alert
 * a known URL                         passes; if the relay still sees it, that raises the alert,
 *                                     and further such senders are refused
 * </pre>
 *
 * <p><b>Threads.</b> Thread-safe. One thread of the relay calls {@link #step}.
 */
final class RoutingCheck {
    private static final System.Logger LOG = System.getLogger(OutboxRelay.class.getName());
    private static final long DOUBT_MS = Duration.ofHours(1).toMillis();
    private static final long PATIENCE_MS = 2000;
    private static final int MAX_URLS = 64;

    /** The age of the sentinel from which a transaction's snapshot is taken to have it. */
    private static final long SNAPSHOT_MS = 60_000;

    private final Database database;
    private final InboxTable inbox;
    private final RowsInMemory memory;
    private final LongSupplier millis;
    private final Runnable wake;
    private final InboxKey sentinel;
    private final Set<String> proven = ConcurrentHashMap.newKeySet();

    /**
     * Whether the relay has made sure of the sentinel in time. It stays until the relay has tried.
     */
    private final AtomicReference<@Nullable CompletableFuture<Boolean>> request =
            new AtomicReference<>();

    /** The insertion that a sender with a known URL has not seen. */
    private final AtomicReference<@Nullable Insertion> unseen = new AtomicReference<>();

    /** Whether a sender with a new URL has passed without a check. */
    private volatile boolean unchecked;

    private volatile @Nullable Insertion inserted;
    private volatile long doubtsUntil = Long.MIN_VALUE;
    private volatile boolean routes;
    private long missesSeen;

    /** One insertion of the sentinel, which a purge, a restore or an operator may remove. */
    private record Insertion(int number, long time) {}

    /**
     * Creates the check.
     *
     * @param wake has {@link #step} called soon. A new thread could inherit the sender's tenant
     */
    RoutingCheck(
            Database database,
            InboxTable inbox,
            RowsInMemory memory,
            LongSupplier millis,
            Runnable wake) {
        this.database = database;
        this.inbox = inbox;
        this.memory = memory;
        this.millis = millis;
        this.wake = wake;
        UUID random = UUID.randomUUID();
        Ulid id = new Ulid(random.getMostSignificantBits(), random.getLeastSignificantBits());
        // No queue's name begins with this sign.
        this.sentinel = new InboxKey("#sentinel", "", id);
    }

    /** Throws if the connection of a sender's transaction is known to lead to another database. */
    void verify(Connection connection) throws SQLException {
        String url = String.valueOf(connection.getMetaData().getURL());
        if (!isKnown(url)) {
            verifyNew(connection, url);
        } else if (millis.getAsLong() < doubtsUntil) {
            verifyKnown(connection, url);
        }
    }

    private void verifyNew(Connection connection, String url) throws SQLException {
        try {
            // At SERIALIZABLE, a look for a missing sentinel would block its insertion.
            if (inserted != null && seesSentinel(connection)) {
                prove(url);
            } else if (!awaitSentinel()) {
                unchecked = true;
            } else if (isKnown(url) || seesSentinel(connection)) {
                prove(url);
            } else {
                throw refusal(url, null);
            }
        } catch (SQLException e) {
            if (database.dialect().isSchemaError(e)) {
                throw refusal(url, e);
            }
            throw e;
        }
    }

    private void verifyKnown(Connection connection, String url) throws SQLException {
        Insertion latest = Objects.requireNonNull(inserted);
        if (seesSentinel(connection)
                || (millis.getAsLong() - latest.time < SNAPSHOT_MS
                        && connection.getTransactionIsolation()
                                > Connection.TRANSACTION_READ_COMMITTED)) {
            return;
        }
        unseen.set(latest);
        if (routes) {
            throw refusal(url, null);
        }
    }

    private boolean isKnown(String url) {
        return database.home().isAt(url) || proven.contains(url);
    }

    private void prove(String url) {
        if (proven.size() >= MAX_URLS) {
            proven.clear();
        }
        proven.add(url);
    }

    private boolean seesSentinel(Connection connection) throws SQLException {
        return inbox.contains(connection, database.dialect(), sentinel);
    }

    /* Senders may have the whole pool. Once one has given up, the others do not wait. */
    private boolean awaitSentinel() {
        CompletableFuture<Boolean> open =
                request.updateAndGet(one -> one != null ? one : new CompletableFuture<>());
        wake.run();
        return open.completeOnTimeout(false, PATIENCE_MS, TimeUnit.MILLISECONDS).join();
    }

    /** Notes the relay's misses, and makes sure of the sentinel if a sender needs that. */
    void step() {
        long misses = memory.misses();
        CompletableFuture<Boolean> open = request.get();
        Insertion missed = unseen.getAndSet(null);
        try {
            if (open != null || missed != null || (misses != missesSeen && inserted == null)) {
                Insertion present = database.single(this::ensureSentinel);
                inserted = present;
                if (present.equals(missed)) {
                    routes = true;
                    database.stranded().areInOtherDatabases();
                }
            }
            if (misses != missesSeen && millis.getAsLong() >= doubtsUntil) {
                LOG.log(
                        Level.INFO,
                        "the outbox lacks the row of a committed transaction, {0}. That is right after a rollback to a savepoint, or if another server has relayed it. Otherwise the data source has led that transaction to another database, where the message stays",
                        LogText.of(memory.lastMiss()));
            }
            if (misses != missesSeen || routes) {
                missesSeen = misses;
                doubtsUntil = millis.getAsLong() + DOUBT_MS;
            }
            answer(open, true);
        } catch (MpregException e) {
            LOG.log(Level.DEBUG, "the database of the senders goes unchecked", e);
            answer(open, false);
        }
    }

    private void answer(@Nullable CompletableFuture<Boolean> open, boolean present) {
        if (open != null) {
            request.set(null);
            open.complete(present);
        }
    }

    private Insertion ensureSentinel(Connection connection) throws SQLException {
        Insertion last = inserted;
        if (last == null || !seesSentinel(connection)) {
            inbox.insert(new RowWriter(connection, database.dialect()), sentinel);
            last = new Insertion(last == null ? 1 : last.number + 1, millis.getAsLong());
        }
        prove(String.valueOf(connection.getMetaData().getURL()));
        return last;
    }

    private MpregException refusal(String url, @Nullable SQLException cause) {
        if (unchecked) {
            database.stranded().areInOtherDatabases();
        }
        String address = JdbcUrls.address(url);
        return database.failures()
                .misconfigured(
                        "leads this transaction to another database than the relay reads"
                                + (address.isEmpty() ? "" : " (" + address + ")")
                                + ", where the message would stay; give tenants schemas of one database, or each database its own application. If both are copies in one cluster, repeat the transaction",
                        cause);
    }
}
