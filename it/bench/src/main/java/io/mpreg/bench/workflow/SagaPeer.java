package io.mpreg.bench.workflow;

import io.mpreg.bench.rpc.Callers;

/** A third-party engine of workflows. Each call runs one saga of three steps to its end. */
public interface SagaPeer extends Callers.Callee, AutoCloseable {

    @Override
    void close();
}
