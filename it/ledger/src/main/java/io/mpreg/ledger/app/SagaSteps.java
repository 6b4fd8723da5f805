package io.mpreg.ledger.app;

import io.mpreg.api.rpc.MpregService;
import java.io.IOException;
import java.sql.SQLException;

/** The steps of sagas and their compensations. A step returns its entry. */
@MpregService("ledger.steps")
public interface SagaSteps {

    Entry write(Saga.Part part) throws IOException, SQLException;

    Entry writeLocked(Saga.Part part, int partner) throws IOException, SQLException;

    /** Declares that only its row counts, so it never needs a verdict. */
    Entry writeDeclared(Saga.Part part) throws IOException, SQLException;

    void reverse(Entry entry) throws IOException, SQLException;

    /** Has its effect at the partner, who recognises a repetition. */
    Entry order(Saga.Part part) throws IOException;

    void withdraw(Entry entry) throws IOException;

    Entry read(Saga.Part part) throws IOException;
}
