package io.mpreg.engine.declaration;

import io.mpreg.engine.cluster.Questions;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.declaration.ApplicationOutboxes.Outbox;
import io.mpreg.wire.monitor.OutboxBacklog;
import io.mpreg.wire.monitor.OutboxSearch;
import io.mpreg.wire.monitor.OutboxSearch.Wait;
import io.mpreg.wire.text.LogText;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * The search for the start of a workflow that may have committed, but has reached no store: in the
 * applications' outboxes, and in the members' open transactions. A start leaves both only after it
 * is stored, so ask the stores afterwards.
 *
 * <p><b>Threads.</b> Thread-safe; no method blocks.
 */
public final class UnarrivedStarts {

    private static final MemberQuestion<Start, Finding> IN_TRANSACTION =
            MemberQuestion.of(FrameType.TRANSACTION_START, Start.class, Finding.class);

    private record Start(String workflow) {}

    private record Finding(boolean found) {}

    private final ApplicationOutboxes outboxes;
    private final Questions questions;
    private volatile Predicate<String> transactions = any -> false;

    UnarrivedStarts(ApplicationOutboxes outboxes, Questions questions) {
        this.outboxes = outboxes;
        this.questions = questions;
        questions.answer(IN_TRANSACTION, start -> new Finding(transactions.test(start.workflow)));
    }

    /** Sets the test of whether an open transaction of this node starts a workflow. */
    public void searchTransactions(Predicate<String> starts) {
        transactions = starts;
    }

    /**
     * Yields a place that may have a start, with advice for an operator.
     *
     * @param maxSilence the time after which an outbox without reports no longer counts
     */
    public CompletableFuture<Optional<String>> find(String workflow, Duration maxSilence) {
        CompletableFuture<Optional<String>> found = inTransactions(workflow);
        return outboxes.isEmpty()
                ? found
                : outboxes.all().thenCompose(all -> orInOutboxes(found, all, workflow, maxSilence));
    }

    private CompletableFuture<Optional<String>> inTransactions(String workflow) {
        return questions
                .askAll(IN_TRANSACTION, new Start(workflow))
                .thenApply(
                        answers ->
                                answers.byNode().entrySet().stream()
                                        .filter(answer -> answer.getValue().found)
                                        .findFirst()
                                        .map(
                                                answer ->
                                                        "a transaction at node '"
                                                                + answer.getKey()
                                                                + "'; see 'mpreg transaction ls'"));
    }

    private CompletableFuture<Optional<String>> orInOutboxes(
            CompletableFuture<Optional<String>> elsewhere,
            List<Outbox> all,
            String workflow,
            Duration maxSilence) {
        CompletableFuture<Optional<String>> found = elsewhere;
        for (Outbox outbox : all) {
            if (!outbox.stopped()) {
                found =
                        found.thenCombine(
                                mayHave(outbox, workflow, maxSilence),
                                (earlier, here) -> here ? Optional.of(describe(outbox)) : earlier);
            }
        }
        return found;
    }

    private static String describe(Outbox outbox) {
        return "the outbox of application '"
                + LogText.of(outbox.application())
                + (outbox.backlogs().values().stream().anyMatch(ApplicationOutboxes::isLive)
                        ? "'; see 'mpreg outbox ls'"
                        : "', which does not report; start that application and its database");
    }

    private CompletableFuture<Boolean> mayHave(
            Outbox outbox, String workflow, Duration maxSilence) {
        if (!outbox.searchers().isEmpty()) {
            return outboxes.mayHaveRow(outbox, Wait.forStart(workflow));
        }
        // With an older API jar, each cancellation would otherwise wait for the next report.
        Collection<OutboxBacklog> backlogs = outbox.backlogs().values();
        boolean known =
                backlogs.stream().anyMatch(ApplicationOutboxes::isLive)
                        || (!backlogs.isEmpty()
                                && backlogs.stream().allMatch(UnarrivedStarts::isComplete));
        boolean doubt = !known || backlogs.stream().anyMatch(one -> lists(one, workflow));
        return CompletableFuture.completedFuture(
                doubt && (outbox.silenceMs() < maxSilence.toMillis()));
    }

    private static boolean isComplete(OutboxBacklog backlog) {
        return backlog.last() && backlog.rows().size() < OutboxBacklog.MAX_ROWS;
    }

    /* A list does not tell a start from a signal. */
    private static boolean lists(OutboxBacklog backlog, String workflow) {
        String awaited = Wait.forSignal(workflow, 0).awaited();
        return backlog.rows().stream()
                .anyMatch(row -> OutboxSearch.matches(awaited, row.destination()));
    }
}
