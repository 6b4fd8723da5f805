package io.mpreg.api.cdi.client;

import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.declaration.DeclarationClient;
import io.mpreg.api.declaration.DurableReceiver;

/** The declarations at the current node. They are the application's, as its listeners are. */
record InjectedDeclarations(NodeTracker node) implements DeclarationClient {

    @Override
    public void declare(DurableReceiver receiver) {
        node.early().declare(receiver);
    }

    @Override
    public boolean remove(DurableReceiver receiver) {
        return node.early().remove(receiver);
    }
}
