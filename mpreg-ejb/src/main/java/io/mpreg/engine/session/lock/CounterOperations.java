package io.mpreg.engine.session.lock;

import static io.mpreg.engine.gate.Action.ADMINISTER;
import static io.mpreg.engine.gate.Action.COUNT;
import static io.mpreg.engine.session.core.Threading.READER;

import io.mpreg.engine.lock.NodeCounters;
import io.mpreg.engine.session.core.OperationRows;
import io.mpreg.wire.lock.CounterForms;

/** The operations of counters. */
public final class CounterOperations {

    private CounterOperations() {}

    public static void operations(OperationRows<NodeCounters> rows) {
        rows.addAsync(
                CounterForms.ADD, COUNT, READER, (on, add) -> on.adding(add.counter(), add.by()));
        rows.addAsync(CounterForms.GET, COUNT, READER, NodeCounters::getting);
        rows.addAsync(CounterForms.LIST, COUNT, READER, (on, none) -> on.listing());
        rows.addAsync(CounterForms.REMOVE, ADMINISTER, READER, NodeCounters::removing);
    }
}
