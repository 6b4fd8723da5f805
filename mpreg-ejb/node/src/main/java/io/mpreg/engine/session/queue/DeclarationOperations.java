package io.mpreg.engine.session.queue;

import static io.mpreg.engine.gate.Action.CONSUME;
import static io.mpreg.engine.session.core.Threading.WORKER;

import io.mpreg.api.declaration.DeclarationClient;
import io.mpreg.engine.session.core.OperationRows;
import io.mpreg.wire.queue.DeclarationForms;

/** The operations that declare single receivers. The client checks the right of each kind. */
public final class DeclarationOperations {
    private DeclarationOperations() {}

    public static void operations(OperationRows<DeclarationClient> rows) {
        rows.addVoid(DeclarationForms.PUT, CONSUME, WORKER, DeclarationClient::declare);
        rows.add(DeclarationForms.REMOVE, CONSUME, WORKER, DeclarationClient::remove);
    }
}
