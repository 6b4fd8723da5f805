package io.mpreg.api.cdi.outbox;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The rows of one application's steps, in the caller's transaction. Their table is checked or
 * created when the first step comes.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class StepRows {

    private final Database database;
    private final StepTable table;
    private volatile boolean used;

    StepRows(Database database, StepTable table) {
        this.database = database.withSteps();
        this.table = table;
    }

    Database database() {
        return database;
    }

    /** Returns whether a step has found the table. */
    boolean isUsed() {
        return used;
    }

    public Optional<StepOutcome> find(StepKey key) {
        Optional<StepOutcome> found = database.joined(connection -> find(connection, key));
        used = true;
        return found;
    }

    private Optional<StepOutcome> find(Connection connection, StepKey key) throws SQLException {
        Optional<StepOutcome> found =
                table.find(connection, database.dialect(), TableSetup.STEP, key);
        for (String former : database.stranded().stepTables()) {
            found =
                    found.isPresent()
                            ? found
                            : table.find(connection, database.dialect(), former, key);
        }
        return found;
    }

    /**
     * Stores an outcome. If it returns false, the step has one, and the transaction must roll back.
     */
    public boolean insert(DatabaseCall call, StepKey key, StepOutcome outcome) {
        return call.write(database, writer -> table.insert(writer, key, outcome), probe(key));
    }

    private DatabaseCall.Row probe(StepKey key) {
        return writer -> table.insert(writer, key, StepOutcome.VOID);
    }

    /**
     * Begins the row of a try, under a key of its own. With the step's key, a try that hangs would
     * block all other tries and any verdict, and would win when it wakes.
     *
     * @return the action that ends the row just before the commit, like {@link #insert}. It also
     *     returns false if the database has rolled back at a deadlock and gone on without the row
     */
    public Predicate<StepOutcome> begin(DatabaseCall call, StepKey key) {
        StepKey own = key.provisional();
        insert(call, own, StepOutcome.VOID);
        return end(call, own, key);
    }

    /** Returns whether {@link #beginFirst} can stand for {@link #find} and {@link #begin}. */
    public boolean looksWhileBeginning() {
        return used && database.looksWhileInserting() && database.stranded().stepTables().isEmpty();
    }

    /** Works like {@link #begin}, but does nothing if the step has a row. */
    public Optional<Predicate<StepOutcome>> beginFirst(DatabaseCall call, StepKey key) {
        StepKey own = key.provisional();
        return call.write(database, writer -> table.insertUnless(writer, own, key), probe(own))
                ? Optional.of(end(call, own, key))
                : Optional.empty();
    }

    private Predicate<StepOutcome> end(DatabaseCall call, StepKey own, StepKey key) {
        return outcome ->
                call.write(database, writer -> table.rekey(writer, own, key, outcome), probe(key));
    }
}
