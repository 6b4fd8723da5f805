package io.mpreg.api.cdi.outbox;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.cdi.outbox.dialect.SqlErrors;
import io.mpreg.api.spi.RootCause;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One call of a durable method, from before its transaction until after it. If the database falls
 * silent meanwhile, its work is handed back, so that another server can do it.
 *
 * <p><b>Threads.</b> The method's thread uses it; the {@link DatabaseWatch} looks at it.
 */
public final class DatabaseCall implements AutoCloseable {

    private static final String LOCKED = "lockedRow";

    /**
     * The work of a call.
     *
     * @param receiver its class and method
     * @param description such as {@code a message of queue 'invoices'}
     * @param id the same for each try of its message or step
     * @param handBack gives it to other servers; gets the cause, and may block
     */
    public record Work(
            String receiver,
            String description,
            Object id,
            HandBack when,
            Consumer<String> handBack) {}

    /** The times at which work may be handed back. */
    public enum HandBack {
        /** No other server could get it, so it waits for the database. */
        NEVER,
        /** Nothing would keep a second try from running beside the method. */
        BEFORE_METHOD,
        /** Its row in the inbox keeps a second try out. */
        ANY_TIME
    }

    /** Writes one of MPREG's rows, and returns false if its key is taken. */
    @FunctionalInterface
    interface Row {
        boolean write(RowWriter writer) throws SQLException;
    }

    private enum State {
        BEFORE_METHOD,
        IN_METHOD,
        HANDED_BACK,
        ENDED
    }

    final Work work;
    final long begun;

    /** The id of its transaction's session; 0 if that is unknown. */
    volatile long session;

    /** The id of the transaction that has last inserted one of its rows; 0 if that is unknown. */
    long transaction;

    private final Consumer<DatabaseCall> whenClosed;
    private final LockWaits waits;
    private final AtomicReference<State> state = new AtomicReference<>(State.BEFORE_METHOD);

    DatabaseCall(Work work, long begun, LockWaits waits, Consumer<DatabaseCall> whenClosed) {
        this.work = work;
        this.begun = begun;
        this.whenClosed = whenClosed;
        this.waits = waits;
    }

    /** Returns whether a failure comes from a lock on one of MPREG's own rows. */
    public static boolean isLockedOut(Throwable failure) {
        return RootCause.chain(failure).stream()
                .anyMatch(
                        cause ->
                                cause instanceof MpregException typed
                                        && typed.details().containsKey(LOCKED));
    }

    /** Returns whether the method has lately found one of its rows locked. */
    public boolean expectsLock() {
        return waits.hasLockedRow(work);
    }

    /**
     * Writes a row in the caller's transaction.
     *
     * @param probe takes the same key in another transaction
     */
    boolean write(Database database, Row row, Row probe) {
        return database.joined(
                connection -> {
                    try {
                        return row.write(
                                new RowWriter(
                                        connection,
                                        database.dialect(),
                                        waits.hasLockedRows() ? 0 : RowWriter.WAIT_SECONDS,
                                        returning(database)));
                    } catch (SQLException e) {
                        if (!SqlErrors.isLockTimeout(e) && !SqlErrors.isCancelled(e)) {
                            throw e;
                        }
                        waits.lockedOut(this, probe);
                        throw MpregException.of(
                                ErrorCode.STORAGE,
                                "another transaction has locked MPREG's row for "
                                        + work.description()
                                        + "; if that lasts, the alert lock_wait names its session",
                                Map.of(LOCKED, true),
                                null);
                    }
                });
    }

    private RowWriter.@Nullable Returning returning(Database database) {
        String transactionId = database.transactionId().orElse("0");
        return database.dialect()
                .sessionId()
                .map(id -> new RowWriter.Returning(id + ", " + transactionId, this::readIds))
                .orElse(null);
    }

    private boolean readIds(ResultSet row) throws SQLException {
        session = row.getLong(1);
        transaction = row.getLong(2);
        return true;
    }

    /** Notes that the method begins and returns true, or throws if the work was handed back. */
    public boolean enterMethod() {
        if (state.compareAndExchange(State.BEFORE_METHOD, State.IN_METHOD) == State.HANDED_BACK) {
            throw MpregException.of(
                    ErrorCode.STORAGE,
                    "the database has answered too late, so this server has handed back "
                            + work.description());
        }
        return true;
    }

    /** Returns whether the caller is to hand the work back. That is true at most once. */
    boolean abandon() {
        return work.when() != HandBack.NEVER
                && (state.compareAndSet(State.BEFORE_METHOD, State.HANDED_BACK)
                        || (work.when() == HandBack.ANY_TIME
                                && state.compareAndSet(State.IN_METHOD, State.HANDED_BACK)));
    }

    /** Notes that its transaction has ended without a failure. */
    public void succeeded() {
        waits.succeeded(work);
    }

    /** Notes the failure of its transaction. */
    public void failed(Throwable failure) {
        if (SqlErrors.isLockTimeout(failure)) {
            waits.timedOut(this);
        }
    }

    @Override
    public void close() {
        state.set(State.ENDED);
        whenClosed.accept(this);
    }
}
