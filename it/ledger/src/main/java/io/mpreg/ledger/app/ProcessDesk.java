package io.mpreg.ledger.app;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.workflow.Signal;
import io.mpreg.ledger.app.ProcessRow.Event;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Shutdown;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.io.IOException;
import java.sql.SQLException;

/** The place where processes are started, signalled and cancelled, and their ends are noted. */
@ApplicationScoped
public class ProcessDesk {

    static final String SIGNALS = "ledger-process-signals";
    static final String ENDS = "ledger-process-ends";

    /** All waits have one name, so a signal that counted twice would end a later wait. */
    static final Signal<Integer> GO = Signal.of("go", Integer.class);

    /** The things that a user asks for. */
    public enum Order {
        START,
        SIGNAL,
        SIGNAL_IN_TRANSACTION,
        CANCEL
    }

    @Inject MpregClient mpreg;
    @Inject ProcessBook rows;
    @Inject ProcessFlows flows;
    @Inject PartnerService partners;

    /**
     * Gives an order to a desk, through the proxy that begins its transactions.
     *
     * @param stage the stage for which a signal is
     * @return false for a cancellation that is not confirmed
     */
    public static boolean give(ProcessDesk desk, Order order, long process, int stage)
            throws SQLException {
        switch (order) {
            case START -> desk.start(process);
            case SIGNAL -> desk.signal(process, stage);
            case SIGNAL_IN_TRANSACTION -> desk.signalInTransaction(process, stage);
            case CANCEL -> {
                return desk.cancel(process);
            }
        }
        return true;
    }

    @Transactional(rollbackOn = SQLException.class)
    @SuppressWarnings("try") // the request only needs closing
    public void start(long process) throws SQLException {
        try (Tenancy.Request request = Tenancy.enter(ProcessBook.tenantOf(process))) {
            rows.insert(Event.STARTED, process, 0, 0, 0);
            flows.define(process).start();
        }
    }

    public void signal(long process, int stage) throws SQLException {
        try {
            send(process, stage);
        } catch (MpregException e) {
            if (e.code() != ErrorCode.CONFLICT) {
                throw e;
            }
            rows.insert(Event.SIGNAL_REFUSED, process, stage, 0, 0);
        }
    }

    @Transactional
    public void signalInTransaction(long process, int stage) {
        send(process, stage);
    }

    @MpregConsumer(queue = SIGNALS)
    public void signalFor(ProcessStage.Task wait) {
        send(wait.process(), wait.stage());
    }

    private void send(long process, int stage) {
        mpreg.workflows().signal(ProcessStage.workflow(process), GO, stage, "stage-" + stage);
    }

    /** Cancels outside a transaction, so that the answer is a confirmation. */
    public boolean cancel(long process) {
        return mpreg.rpc().cancel(ProcessStage.workflow(process));
    }

    void stopping(@Observes @Priority(Integer.MIN_VALUE) Shutdown shutdown) throws IOException {
        partners.call(PartnerService.Request.STOPPING, Kind.STEP, Entry.of(0));
    }

    @MpregConsumer(queue = ENDS)
    public void ended(RpcResult result) throws SQLException {
        long process = Long.parseLong(result.requestId().substring(1));
        rows.insert(Event.ENDED, process, 0, 0, result.state().ordinal());
    }
}
