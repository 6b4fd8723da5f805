package io.mpreg.api.cdi.transaction;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Ulid;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.cdi.transaction.TransactionEnd.Outcome;
import io.mpreg.api.spi.Identity;
import io.mpreg.api.transaction.TransactionClient;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * The reporting of outcomes to the node that holds prepared transactions. A report that fails is
 * repeated in the background. One that is given up leaves its transaction to an operator, and the
 * log has its outcome.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class OutcomeReports {

    private static final System.Logger LOG = System.getLogger(OutcomeReports.class.getName());
    static final int MAX_WAITING = 10_000;
    private static final Duration RETRY = Duration.ofMillis(500);

    private final NodeTracker node;
    private final BlockingQueue<Report> waiting = new LinkedBlockingQueue<>(MAX_WAITING);
    private final OutcomeSearch search;
    private final Repetition retries = new Repetition(this::retry, waiting::isEmpty);
    private final Repetition searches;

    OutcomeReports(NodeTracker node) {
        this.node = node;
        this.search = new OutcomeSearch(node::application);
        this.searches = new Repetition(search::round, search::isEmpty);
    }

    /**
     * The outcome of one transaction.
     *
     * @param split whether several nodes may hold parts of it
     */
    record Report(Ulid transaction, Identity caller, Outcome outcome, boolean split) {

        /** Returns whether the node knew the transaction. */
        boolean sendTo(TransactionClient client) {
            return outcome == Outcome.COMMITTED
                    ? client.commit(transaction)
                    : client.rollback(transaction);
        }

        void giveUp(String reason) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "transaction {0} has the outcome {1}, but {2}; if ''mpreg transaction ls'' lists it, decide it with ''mpreg transaction commit'' or ''rollback''",
                    transaction,
                    outcome,
                    reason);
        }
    }

    void report(Ulid transaction, Identity caller, Outcome outcome, boolean split) {
        Report report = new Report(transaction, caller, outcome, split);
        if (outcome == Outcome.UNKNOWN) {
            report.giveUp("the server does not know whether it has committed");
        } else if (!send(report)) {
            if (waiting.offer(report)) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "transaction {0} has the outcome {1}, which the node gets when it is back",
                        transaction,
                        outcome);
                retries.schedule();
            } else {
                report.giveUp(MAX_WAITING + " outcomes already wait for the node");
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
            if (report.sendTo(client.get()) && !report.split()) {
                return true;
            }
            if (search.add(report)) {
                LOG.log(
                        System.Logger.Level.INFO,
                        "transaction {0} has the outcome {1}, which now goes to the other nodes too",
                        report.transaction(),
                        report.outcome());
                searches.schedule();
            } else if (report.outcome() == Outcome.COMMITTED) {
                report.giveUp(
                        "the node does not hold it: it was delivered before a restart, or prepared at another node");
            }
            return true;
        } catch (MpregException e) {
            boolean refused = isRefusal(e);
            if (refused) {
                report.giveUp(e.toString());
            }
            return refused;
        }
    }

    /** Returns whether a node would refuse the report again. */
    static boolean isRefusal(MpregException failure) {
        return failure instanceof MpregRequestException || failure.code() == ErrorCode.FORBIDDEN;
    }

    private void retry() {
        for (Report next = waiting.peek(); next != null && send(next); next = waiting.peek()) {
            waiting.remove();
        }
    }

    /** A background task that runs, after a pause each time, until its work is done. */
    private final class Repetition {
        private final Runnable task;
        private final BooleanSupplier done;
        private final AtomicBoolean scheduled = new AtomicBoolean();

        Repetition(Runnable task, BooleanSupplier done) {
            this.task = task;
            this.done = done;
        }

        void schedule() {
            if (!done.getAsBoolean() && scheduled.compareAndSet(false, true)) {
                node.executeLater(RETRY, this::run);
            }
        }

        private void run() {
            try {
                task.run();
            } finally {
                scheduled.set(false);
                schedule();
            }
        }
    }
}
