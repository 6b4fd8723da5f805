package io.mpreg.api.cdi.outbox;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.cdi.node.ApplicationHost;
import io.mpreg.api.cdi.outbox.dialect.Dialect;
import io.mpreg.wire.JdbcUrls;
import io.mpreg.wire.jdbc.HomeSchema;
import io.mpreg.wire.monitor.ApplicationSetup.OutboxDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import javax.naming.NamingException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * The application's data source, with MPREG's tables in it. On the connections that it gives to
 * work, a prepared statement means those tables by their plain names, whatever the current schema.
 *
 * <p><b>Threads.</b> Thread-safe. Tables are checked and created on another thread, because DDL
 * commits the caller's transaction in some databases, and a failed query aborts it in others.
 */
final class Database {

    private static final long SETUP_TIMEOUT_S = 30;
    private static final long SILENCE_MS = 2000;

    private final String name;
    private final ApplicationHost host;
    private final TableSetup tables;
    private final Executor background;
    private final Predicate<DataSource> isOutsideJta;
    private final SqlFailures failures;
    private final LongAdder answers;
    private final AtomicReference<@Nullable CompletableFuture<DataSource>> setup =
            new AtomicReference<>();
    private volatile @Nullable DataSource found;
    private volatile Dialect dialect = Dialect.unknown();
    private volatile String product = "";
    private volatile String address = "";
    private volatile String substring = "";
    private volatile Optional<String> transactionId = Optional.empty();
    private volatile boolean outsideJta;
    private volatile boolean checked;
    private volatile boolean embedded;
    private volatile int isolation;

    /** At a higher level, reads keep their locks, so that relays wait for senders and deadlock. */
    private volatile boolean lowersIsolation;

    Database(
            String name,
            ApplicationHost host,
            TableSetup tables,
            Executor background,
            Predicate<DataSource> isOutsideJta) {
        this(
                new SqlFailures(name, false, tables.home()),
                new LongAdder(),
                host,
                tables,
                background,
                isOutsideJta);
    }

    private Database(
            SqlFailures failures,
            LongAdder answers,
            ApplicationHost host,
            TableSetup tables,
            Executor background,
            Predicate<DataSource> isOutsideJta) {
        this.name = failures.name();
        this.host = host;
        this.tables = tables;
        this.background = background;
        this.isOutsideJta = isOutsideJta;
        this.failures = failures;
        this.answers = answers;
    }

    /**
     * Returns this database with the table of steps too. Other work goes on while that is missing.
     */
    Database withSteps() {
        return new Database(
                new SqlFailures(name, true, tables.home()),
                answers,
                host,
                tables,
                background,
                isOutsideJta);
    }

    /** Work with a connection. */
    @FunctionalInterface
    interface Work<T> {
        T run(Connection connection) throws SQLException;
    }

    /** Returns the data source of the last look-up; empty if it does not exist. */
    Optional<Object> known() {
        try {
            DataSource last = found;
            return Optional.of(last != null ? last : lookUp());
        } catch (MpregException missing) {
            // The work that needs it reports that.
            return Optional.empty();
        }
    }

    /** Returns what the last check of the tables has found. */
    OutboxDatabase kind() {
        if (!checked) {
            return OutboxDatabase.UNUSABLE;
        }
        return embedded ? OutboxDatabase.EMBEDDED : OutboxDatabase.SERVER;
    }

    Dialect dialect() {
        return dialect;
    }

    HomeSchema home() {
        return tables.home();
    }

    StrandedRows stranded() {
        return tables.stranded();
    }

    SqlFailures failures() {
        return failures;
    }

    String product() {
        return product;
    }

    /** Returns its host, port and name; empty if they are unknown. */
    String address() {
        return address;
    }

    /** Returns the address, unless it may mean another database on another server. */
    String sharedAddress() {
        return JdbcUrls.isLoopback(address) ? "" : address;
    }

    boolean isEmbedded() {
        return embedded;
    }

    /** Returns the expression of {@link Dialect#transactionId}. */
    Optional<String> transactionId() {
        return transactionId;
    }

    /** Returns a number that rises whenever the database has answered. */
    long answers() {
        return answers.sum();
    }

    void answered() {
        answers.increment();
    }

    private <T> T answered(T result) {
        answered();
        return result;
    }

    /** Returns the expression for some characters of a column, of which the first is 1. */
    String part(String column, int first, int length) {
        return substring.formatted(column, first, length);
    }

    /**
     * Returns whether a transaction can update a row from an old snapshot without an error, as far
     * as the first connection has shown.
     */
    boolean overwritesFromSnapshots() {
        return dialect.overwritesFromSnapshots(isolation);
    }

    /** Returns {@link Dialect#looksWhileInserting} for the level of the first connection. */
    boolean looksWhileInserting() {
        return dialect.looksWhileInserting(isolation);
    }

    /**
     * Returns whether the tables are missing, and are left to the application's migration for now.
     * All work but {@link #joined} then fails.
     */
    boolean awaitsMigration() {
        try {
            if (!checked && !tables.isDue()) {
                source();
            }
            return false;
        } catch (MpregException e) {
            if (TableSetup.isPostponement(e)) {
                return true;
            }
            throw e;
        }
    }

    /** Runs work in the caller's JTA transaction. */
    <T> T joined(Work<T> work) {
        tables.use();
        try (Connection connection = connect()) {
            if (outsideJta) {
                throw failures.misconfigured(
                        "does not take part in JTA transactions; name the application's JTA data source",
                        null);
            }
            return answered(work.run(connection));
        } catch (SQLException e) {
            throw failed(e);
        }
    }

    /** Runs work in a local transaction. The calling thread must have no JTA transaction. */
    <T> T local(Work<T> work) {
        try (Connection connection = connect()) {
            if (changesSession()) {
                connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
            }
            connection.setAutoCommit(false);
            try {
                if (lowersIsolation
                        && dialect.isolatesByTransaction()
                        && !dialect.lowerIsolation(connection)) {
                    lowersIsolation = false;
                }
                T result = work.run(connection);
                connection.commit();
                restore(connection);
                return answered(result);
            } catch (SQLException | RuntimeException | Error e) {
                rollBack(connection, e);
                throw e;
            }
        } catch (SQLException e) {
            throw failed(e);
        }
    }

    /**
     * Runs statements that commit one by one, so that this server leaves no lock behind if it falls
     * silent. The calling thread must have no JTA transaction.
     */
    <T> T single(Work<T> work) {
        try (Connection connection = connect()) {
            if (!lowersIsolation || !dialect.isolatesByTransaction()) {
                return answered(committingEach(connection, work));
            }
        } catch (SQLException e) {
            throw failed(e);
        }
        // Only a transaction can have a lower level there. The database ends it after a silence.
        return local(
                connection -> {
                    dialect.limitSilence(connection, SILENCE_MS);
                    return work.run(connection);
                });
    }

    private <T> T committingEach(Connection connection, Work<T> work) throws SQLException {
        if (!connection.getAutoCommit()) {
            connection.setAutoCommit(true);
        }
        if (!changesSession()) {
            return work.run(connection);
        }
        connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
        try {
            return work.run(connection);
        } finally {
            connection.setTransactionIsolation(isolation);
        }
    }

    private boolean changesSession() {
        return lowersIsolation && !dialect.isolatesByTransaction();
    }

    private Connection connect() {
        try {
            return home().qualifying(source().getConnection());
        } catch (SQLException e) {
            // The server may have replaced the data source.
            setup.set(null);
            throw failures.unusable(e, dialect);
        }
    }

    private void restore(Connection connection) throws SQLException {
        connection.setAutoCommit(true);
        if (changesSession()) {
            connection.setTransactionIsolation(isolation);
        }
    }

    private void rollBack(Connection connection, Throwable cause) {
        try {
            connection.rollback();
            restore(connection);
        } catch (SQLException e) {
            cause.addSuppressed(e);
        }
    }

    private MpregException failed(SQLException failure) {
        // Only a schema error repeats the checks, for which an exhausted pool has no connection.
        if (dialect.isSchemaError(failure)) {
            checked = false;
        }
        setup.set(null);
        return failures.translate(failure, dialect);
    }

    /** Returns the data source once it has the tables. */
    private DataSource source() {
        try {
            return currentSetup();
        } catch (MpregException e) {
            // The first use may have waited for a set-up that had begun before it.
            if (TableSetup.isPostponement(e) && tables.isDue()) {
                return currentSetup();
            }
            throw e;
        }
    }

    private DataSource currentSetup() {
        CompletableFuture<DataSource> ready = setup.get();
        while (ready == null || ready.isCompletedExceptionally()) {
            DataSource source = lookUp();
            CompletableFuture<DataSource> next = new CompletableFuture<>();
            if (setup.compareAndSet(ready, next)) {
                try {
                    return await(next.completeAsync(() -> setUp(source), background));
                } catch (RejectedExecutionException e) {
                    next.completeExceptionally(e);
                    return await(next);
                }
            }
            ready = setup.get();
        }
        return await(ready);
    }

    private DataSource await(CompletableFuture<DataSource> ready) {
        try {
            return ready.get(SETUP_TIMEOUT_S, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof MpregException known
                    ? MpregException.of(
                            known.code(),
                            String.valueOf(known.getMessage()),
                            known.details(),
                            known.getCause())
                    : failures.error(ErrorCode.STORAGE, "has failed: " + e.getCause(), e);
        } catch (TimeoutException e) {
            throw failures.error(
                    ErrorCode.TIMED_OUT,
                    "has not answered within "
                            + SETUP_TIMEOUT_S
                            + " s; its pool needs a spare connection for checking the tables",
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failures.error(
                    ErrorCode.CANCELLED, "was not ready when the thread was interrupted", e);
        }
    }

    private DataSource lookUp() {
        Object bound;
        try {
            bound = host.dataSource(name);
        } catch (NamingException e) {
            // A name below java:comp may be visible only to the component that sends.
            bound = found;
            if (bound == null) {
                throw failures.misconfigured(
                        "does not exist ("
                                + e
                                + "); give the JNDI name of the application's data source",
                        e);
            }
        }
        if (bound instanceof DataSource source) {
            found = source;
            return source;
        }
        throw failures.misconfigured(
                "is not a javax.sql.DataSource; give the JNDI name of the application's data source",
                null);
    }

    private DataSource setUp(DataSource source) {
        if (!checked) {
            ensureTables(source);
            outsideJta = isOutsideJta.test(source);
            checked = !outsideJta;
        }
        return source;
    }

    private void ensureTables(DataSource source) {
        try (Connection connection = source.getConnection()) {
            connection.setAutoCommit(true);
            dialect = Dialect.of(connection);
            product = connection.getMetaData().getDatabaseProductName();
            String url = connection.getMetaData().getURL();
            embedded = JdbcUrls.isEmbedded(url);
            address = JdbcUrls.address(url);
            isolation = connection.getTransactionIsolation();
            lowersIsolation =
                    isolation > Connection.TRANSACTION_READ_COMMITTED
                            && dialect.needsReadCommitted();
            tables.ensure(connection, dialect, failures);
            transactionId = dialect.transactionId(connection);
            substring = dialect.substring(connection, tables.nameOf(TableSetup.OUTBOX));
        } catch (SQLException e) {
            throw failures.unusable(e, dialect);
        }
    }
}
