package io.mpreg.engine.rpc.workflow;

/** Workflows move to the replicated store. */
class WorkflowReplicationTest extends WorkflowMoveCases {

    WorkflowReplicationTest() {
        super("auto");
    }
}
