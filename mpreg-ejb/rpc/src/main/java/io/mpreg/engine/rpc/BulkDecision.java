package io.mpreg.engine.rpc;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.workflow.DecisionTally;
import io.mpreg.api.workflow.DecisionTally.Refusal;
import io.mpreg.api.workflow.WorkflowInfo;
import io.mpreg.api.workflow.WorkflowPage;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.rpc.history.WorkflowCursor;
import io.mpreg.engine.rpc.run.OpenRequest;
import io.mpreg.engine.time.Platform;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * One decision for a page of workflows, each at its own node and with its own check of rights.
 *
 * <p><b>Threads.</b> A batch begins when the one before it has ended.
 */
final class BulkDecision {
    private static final int BATCH = 32;
    private static final int MAX_REFUSALS = 20;

    /** The time after which no batch begins, so that the caller gets its answer in time. */
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    private final WorkflowPage page;
    private final Function<String, CompletableFuture<Boolean>> decision;
    private final Platform platform;
    private final long since;
    private final List<CompletableFuture<Optional<Refusal>>> answers = new ArrayList<>();

    BulkDecision(
            WorkflowPage page,
            Function<String, CompletableFuture<Boolean>> decision,
            Platform platform) {
        this.page = page;
        this.decision = decision;
        this.platform = platform;
        this.since = platform.clock().nanos();
    }

    CompletableFuture<DecisionTally> run() {
        List<WorkflowInfo> all = page.workflows();
        all.stream()
                .skip(answers.size())
                .limit(BATCH)
                .forEach(one -> answers.add(decide(one.requestId())));
        return Futures.allOf(answers)
                .thenCompose(
                        answered -> {
                            if (answers.size() == all.size()) {
                                return tally(page.next());
                            }
                            return platform.clock().nanos() - since < PATIENCE.toNanos()
                                    ? run()
                                    : tally(
                                            Optional.of(
                                                    WorkflowCursor.of(all.get(answers.size() - 1))
                                                            .text()));
                        });
    }

    private CompletableFuture<Optional<Refusal>> decide(String id) {
        return CompletableFuture.completedFuture(id)
                .thenComposeAsync(decision, platform.workers())
                .handle(
                        (done, failure) -> {
                            if (failure != null) {
                                MpregException error = OpenRequest.failure(failure);
                                return Optional.of(
                                        new Refusal(
                                                id,
                                                error.code().id(),
                                                String.valueOf(error.getMessage())));
                            }
                            return done
                                    ? Optional.empty()
                                    : Optional.of(
                                            new Refusal(
                                                    id,
                                                    ErrorCode.CONFLICT.id(),
                                                    "none of its steps waits for this"));
                        });
    }

    private CompletableFuture<DecisionTally> tally(Optional<String> next) {
        List<Refusal> refusals =
                answers.stream().flatMap(answer -> answer.join().stream()).toList();
        return CompletableFuture.completedFuture(
                new DecisionTally(
                        answers.size() - refusals.size(),
                        refusals.size(),
                        refusals.stream().limit(MAX_REFUSALS).toList(),
                        next,
                        page.missing()));
    }
}
