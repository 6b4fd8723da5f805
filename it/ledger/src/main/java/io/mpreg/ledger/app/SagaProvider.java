package io.mpreg.ledger.app;

import io.mpreg.api.MpregRefusalException;
import io.mpreg.api.lock.MpregLocked;
import io.mpreg.api.rpc.MpregProvider;
import io.mpreg.api.rpc.MpregTouches;
import io.mpreg.ledger.app.PartnerService.Request;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.sql.SQLException;

/** The steps, as plain code without a transaction of their own. */
@MpregProvider
@ApplicationScoped
public class SagaProvider implements SagaSteps {

    @Inject Bookkeeper books;

    @Override
    public Entry write(Saga.Part part) throws IOException, SQLException {
        books.bookAndSend(Kind.STEP, part.entry());
        return unlessRefused(part);
    }

    @Override
    @MpregLocked("ledger.partner.{partner}")
    public Entry writeLocked(Saga.Part part, int partner) throws IOException, SQLException {
        return write(part);
    }

    @Override
    @MpregTouches(MpregTouches.Scope.DATABASE)
    public Entry writeDeclared(Saga.Part part) throws IOException, SQLException {
        return write(part);
    }

    @Override
    public void reverse(Entry entry) throws IOException, SQLException {
        books.bookAndSend(Kind.UNDO, entry);
    }

    @Override
    public Entry order(Saga.Part part) throws IOException {
        Entry entry = read(part);
        books.call(Request.NOTIFY, Kind.STEP, entry);
        return entry;
    }

    @Override
    public void withdraw(Entry entry) throws IOException {
        books.call(Request.CHECK, Kind.UNDO, entry);
        books.call(Request.NOTIFY, Kind.UNDO, entry);
    }

    @Override
    @MpregTouches(MpregTouches.Scope.NOTHING)
    public Entry read(Saga.Part part) throws IOException {
        books.call(Request.CHECK, Kind.STEP, part.entry());
        return unlessRefused(part);
    }

    private static Entry unlessRefused(Saga.Part part) {
        if (part.refuses()) {
            throw new MpregRefusalException("declined", part.entry() + " is declined");
        }
        return part.entry();
    }
}
