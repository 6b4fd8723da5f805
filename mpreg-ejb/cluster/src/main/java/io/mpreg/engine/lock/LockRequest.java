package io.mpreg.engine.lock;

import io.mpreg.api.MpregException;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.lock.LockQuestions.Verdict;
import io.mpreg.engine.registry.spi.LeaderQuestions;
import io.mpreg.engine.time.Clock;
import io.mpreg.wire.Millis;
import io.mpreg.wire.lock.LockForms.Grant;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One request for a lock at the node of its client, from its first question to the leader until its
 * answer. Whatever ends it without an answer also ends its wait or lease at the leader.
 *
 * <p><b>Threads.</b> The questions follow one another, on any thread.
 */
final class LockRequest {

    private final LeaderQuestions leader;
    private final Clock clock;
    private final Claim claim;
    private final long waitMs;
    private final long began;
    private final CompletableFuture<Grant> result = new CompletableFuture<>();

    private final CompletableFuture<Void> over = new CompletableFuture<>();
    private volatile boolean asked;

    LockRequest(LeaderQuestions leader, Clock clock, Claim claim, Duration wait) {
        this.leader = leader;
        this.clock = clock;
        this.claim = claim;
        this.waitMs = Millis.of(wait);
        this.began = clock.nanos();
    }

    /** Returns the result. Cancelling or failing it gives the request up. */
    CompletableFuture<Grant> run() {
        ask();
        result.whenComplete(
                (grant, failure) -> {
                    if (failure != null && asked) {
                        withdraw().whenComplete((released, unheard) -> over.complete(null));
                    } else {
                        over.complete(null);
                    }
                });
        return result;
    }

    /** Fails the request, unless it has its answer. */
    void fail(MpregException reason) {
        result.completeExceptionally(reason);
    }

    /** Returns a future that completes when the request has ended, also at the leader. */
    CompletableFuture<Void> over() {
        return over;
    }

    private void ask() {
        leader.ask(LockQuestions.ACQUIRE, this::next, true).whenComplete(this::answered);
    }

    private LockQuestions.Ask next() {
        long waited = asked ? clock.nanos() - began : 0;
        asked = true;
        // A request that is given up must not join the line again.
        long left =
                result.isDone() ? 0 : Math.max(0, waitMs - TimeUnit.NANOSECONDS.toMillis(waited));
        return new LockQuestions.Ask(claim, waited, left);
    }

    private void answered(Verdict verdict, @Nullable Throwable failure) {
        if (failure != null) {
            result.completeExceptionally(Futures.unwrap(failure));
            return;
        }
        switch (verdict.outcome()) {
            case REFUSED -> result.complete(Grant.refused(verdict.holder()));
            case GRANTED -> {
                if (!result.complete(Grant.of(claim.id().text(), verdict.fence()))) {
                    withdraw();
                }
            }
            case WAITING -> {
                if (!result.isDone()) {
                    ask();
                }
            }
        }
    }

    private CompletableFuture<Boolean> withdraw() {
        return leader.ask(LockQuestions.RELEASE, claim.id());
    }
}
