package io.mpreg.client.queue;

import io.mpreg.api.MpregException;
import io.mpreg.api.declaration.DeclarationClient;
import io.mpreg.api.declaration.DurableReceiver;
import io.mpreg.client.connection.Connection;
import io.mpreg.client.request.ClientFailures;
import io.mpreg.wire.form.Operation;
import io.mpreg.wire.queue.DeclarationForms;

/** The declarations of receivers over a connection. */
public record RemoteDeclarations(Connection connection) implements DeclarationClient {

    @Override
    public void declare(DurableReceiver receiver) {
        call(DeclarationForms.PUT, receiver);
    }

    @Override
    public boolean remove(DurableReceiver receiver) {
        return call(DeclarationForms.REMOVE, receiver);
    }

    private <R> R call(Operation<DurableReceiver, R> operation, DurableReceiver receiver) {
        try {
            return connection.call(operation, receiver);
        } catch (MpregException e) {
            throw ClientFailures.ofNewOperation(operation.name(), e);
        }
    }
}
