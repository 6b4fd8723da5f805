package io.mpreg.ledger.app;

import io.mpreg.api.rpc.MpregService;
import io.mpreg.api.workflow.Stage;
import io.mpreg.ledger.app.ProcessStage.Task;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;

/** The steps of processes, their compensation and their planning step. */
@MpregService("ledger.processes")
public interface ProcessSteps {

    Integer write(Task task) throws IOException, SQLException;

    /** Writes a row with a value, and returns that. */
    Integer note(Task task, Integer value) throws IOException, SQLException;

    Integer sum(Task task, List<Integer> values) throws IOException, SQLException;

    Integer choose(Task task) throws IOException, SQLException;

    void reverse(Task task) throws IOException, SQLException;

    /**
     * Ends a stage.
     *
     * @param signal the payload of the signal just before it, or 0
     */
    Stage plan(Long process, Integer stage, Boolean refuses, Integer signal)
            throws IOException, SQLException;
}
