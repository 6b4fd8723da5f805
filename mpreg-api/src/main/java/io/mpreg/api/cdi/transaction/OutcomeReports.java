package io.mpreg.api.cdi.transaction;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Ulid;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.cdi.transaction.JoinedWork.Outcome;
import io.mpreg.api.spi.Identity;
import io.mpreg.api.transaction.TransactionClient;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The reporting of outcomes to the node that holds prepared transactions. A report that fails is
 * repeated in the background. One that is given up leaves its transaction to an operator, and the
 * log has its outcome.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class OutcomeReports {

    private static final System.Logger LOG = System.getLogger(OutcomeReports.class.getName());
    private static final int MAX_WAITING = 10_000;
    private static final Duration RETRY = Duration.ofMillis(500);

    private final NodeTracker node;
    private final BlockingQueue<Report> waiting = new LinkedBlockingQueue<>(MAX_WAITING);
    private final AtomicBoolean scheduled = new AtomicBoolean();

    OutcomeReports(NodeTracker node) {
        this.node = node;
    }

    private record Report(Ulid transaction, Identity caller, Outcome outcome) {}

    void report(Ulid transaction, Identity caller, Outcome outcome) {
        Report report = new Report(transaction, caller, outcome);
        if (outcome == Outcome.UNKNOWN) {
            giveUp(report, "the server does not know whether it has committed");
        } else if (!send(report)) {
            if (waiting.offer(report)) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "transaction {0} has the outcome {1}, which the node gets when it is back",
                        transaction,
                        outcome);
                schedule();
            } else {
                giveUp(report, MAX_WAITING + " outcomes already wait for the node");
            }
        }
    }

    /** Returns false if the report must be repeated. */
    private boolean send(Report report) {
        try {
            Optional<TransactionClient> client =
                    node.connectedClient()
                            .map(own -> node.clientOf(report.caller()).transactions());
            if (client.isEmpty()) {
                return false;
            }
            if (report.outcome() == Outcome.ROLLED_BACK) {
                client.get().rollback(report.transaction());
            } else if (!client.get().commit(report.transaction())) {
                giveUp(
                        report,
                        "the node does not hold it: it was delivered before a restart, or prepared at another node");
            }
            return true;
        } catch (MpregException e) {
            boolean refused = e instanceof MpregRequestException || e.code() == ErrorCode.FORBIDDEN;
            if (refused) {
                giveUp(report, e.toString());
            }
            return refused;
        }
    }

    private void schedule() {
        if (!waiting.isEmpty() && scheduled.compareAndSet(false, true)) {
            later();
        }
    }

    private void later() {
        try {
            node.application()
                    .threads()
                    .after(
                            RETRY,
                            () -> {
                                if (!node.execute(this::retry)) {
                                    later();
                                }
                            });
        } catch (RejectedExecutionException e) {
            LOG.log(System.Logger.Level.DEBUG, "the application is stopping", e);
        }
    }

    private void retry() {
        try {
            for (Report next = waiting.peek(); next != null && send(next); next = waiting.peek()) {
                waiting.remove();
            }
        } finally {
            scheduled.set(false);
            schedule();
        }
    }

    private static void giveUp(Report report, String reason) {
        LOG.log(
                System.Logger.Level.WARNING,
                "transaction {0} has the outcome {1}, but {2}; if a node lists it as undecided, an operator must decide it",
                report.transaction(),
                report.outcome(),
                reason);
    }
}
