package io.mpreg.api.cdi.outbox;

import io.mpreg.api.cdi.node.CarriedDeclaration;
import io.mpreg.api.cdi.outbox.OutboxRow.Head;
import io.mpreg.api.spi.Identity;
import io.mpreg.api.transaction.DeferredOperation;
import java.sql.PreparedStatement;
import java.util.List;

/**
 * A row of the outbox that its open transaction can still change.
 *
 * <p><b>Threads.</b> Used by the transaction's thread.
 */
public final class ChangeableRow {
    private static final String UPDATE = "UPDATE MPREG_OUTBOX SET BODY = ? WHERE SEQ = ?";

    private final Database database;
    private final OutboxTable table;
    private final RowsInMemory memory;
    private final RowsInMemory.Writer copies;
    private final Identity caller;
    private final List<CarriedDeclaration> declarations;
    private final Head head;

    ChangeableRow(
            Database database,
            OutboxTable table,
            RowsInMemory memory,
            RowsInMemory.Writer copies,
            Identity caller,
            List<CarriedDeclaration> declarations,
            Head head) {
        this.database = database;
        this.table = table;
        this.memory = memory;
        this.copies = copies;
        this.caller = caller;
        this.declarations = declarations;
        this.head = head;
    }

    public void delete() {
        database.joined(connection -> table.delete(connection, head.sequence()));
        memory.remove(head.sequence());
    }

    /** Replaces the operation by one with the same id, destination and key. */
    public void rewrite(DeferredOperation operation) {
        byte[] body = new RowBody(operation, declarations).toBytes();
        database.joined(
                connection -> {
                    try (PreparedStatement update = connection.prepareStatement(UPDATE)) {
                        update.setBytes(1, body);
                        update.setLong(2, head.sequence());
                        return update.executeUpdate();
                    }
                });
        if (memory.remove(head.sequence())) {
            copies.add(head, caller, body);
        }
    }
}
