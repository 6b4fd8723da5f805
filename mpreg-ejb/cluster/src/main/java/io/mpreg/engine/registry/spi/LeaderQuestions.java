package io.mpreg.engine.registry.spi;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.cluster.Questions;
import io.mpreg.engine.cluster.spi.ErrorCodec;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.time.Deadlines;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.Scheduler;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A node's way to ask the service at the registry's leader, wherever that is. A question is
 * repeated through elections, until its patience ends.
 *
 * <p><b>Failure.</b> An error of the service is passed on. Otherwise a question fails with {@code
 * UNAVAILABLE}, whose detail {@code uncertain} tells whether it may have taken effect.
 *
 * <p><b>Threads.</b> Thread-safe. Results complete on threads that must not be held up.
 */
public final class LeaderQuestions implements AutoCloseable {

    /** The limit of open questions; further ones are refused. */
    private static final int MAX_OPEN = 50_000;

    private static final int MAX_BACKOFF = 8;
    private static final long RETRY_AFTER_MS = 1_000;

    private final Registry registry;
    private final Questions questions;
    private final Platform platform;
    private final Scheduler workers;
    private final Duration patience;
    private final Set<Asking<?, ?>> open = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    /**
     * Creates the questions of one service.
     *
     * @param patience the time for which a question waits for a leader
     */
    public LeaderQuestions(
            Registry registry, Questions questions, Platform platform, Duration patience) {
        this.registry = registry;
        this.questions = questions;
        this.platform = platform;
        this.workers = new Scheduler(platform.workers(), platform, () -> closed);
        this.patience = patience;
    }

    /** Returns the refusal of a service whose tenure is not valid. The question is asked again. */
    public static MpregException notDeciding() {
        return MpregException.of(
                ErrorCode.UNAVAILABLE,
                "the registry changes its leader; try again",
                Map.of("uncertain", false));
    }

    /** Asks a question that has the same effect however often it arrives. */
    public <Q, A> CompletableFuture<A> ask(MemberQuestion<Q, A> question, Q request) {
        return ask(question, () -> request, true);
    }

    /**
     * Asks a question.
     *
     * @param request gives the request of each attempt
     * @param idempotent false if it is repeated only after an attempt that certainly had no effect
     */
    public <Q, A> CompletableFuture<A> ask(
            MemberQuestion<Q, A> question, Supplier<Q> request, boolean idempotent) {
        if (open.size() >= MAX_OPEN) {
            return CompletableFuture.failedFuture(
                    MpregException.of(
                            ErrorCode.LIMIT_REACHED,
                            MAX_OPEN
                                    + " requests of this node wait for the registry's leader; try again later",
                            Map.of("limit", MAX_OPEN, "retryAfterMs", RETRY_AFTER_MS)));
        }
        Asking<Q, A> asking = new Asking<>(question, request, idempotent);
        open.add(asking);
        asking.attempt();
        return asking.result;
    }

    private long now() {
        return TimeUnit.NANOSECONDS.toMillis(platform.clock().nanos());
    }

    /** Fails the open questions, and all later ones. */
    @Override
    public void close() {
        closed = true;
        open.forEach(asking -> asking.giveUp("the node is stopping", true));
    }

    /** One question, whose attempts follow one another. */
    private final class Asking<Q, A> {

        private final MemberQuestion<Q, A> question;
        private final Supplier<Q> request;
        private final boolean idempotent;
        private final long deadline = Deadlines.after(now(), patience);
        private final CompletableFuture<A> result = new CompletableFuture<>();
        private boolean uncertain;
        private int failures;

        Asking(MemberQuestion<Q, A> question, Supplier<Q> request, boolean idempotent) {
            this.question = question;
            this.request = request;
            this.idempotent = idempotent;
        }

        void attempt() {
            Optional<Member> leader = registry.decider();
            if (closed) {
                giveUp("the node is stopping", uncertain);
            } else if (leader.isEmpty()) {
                again(registry::whyUndecided);
            } else {
                questions.ask(leader.get(), question, request.get()).whenComplete(this::answered);
            }
        }

        private void answered(A answer, @Nullable Throwable failure) {
            if (failure == null) {
                open.remove(this);
                result.complete(answer);
                return;
            }
            MpregException error = ErrorCodec.typed(failure);
            if (error.code() != ErrorCode.UNAVAILABLE && error.code() != ErrorCode.TIMED_OUT) {
                open.remove(this);
                result.completeExceptionally(error);
                return;
            }
            uncertain |= !Boolean.FALSE.equals(error.details().get("uncertain"));
            if (uncertain && !idempotent) {
                giveUp(String.valueOf(error.getMessage()), true);
            } else {
                again(() -> String.valueOf(error.getMessage()));
            }
        }

        private void again(Supplier<String> reason) {
            if (now() < deadline) {
                workers.after(
                        Scheduler.POLL.multipliedBy(Math.min(++failures, MAX_BACKOFF)),
                        this::attempt);
            } else {
                giveUp(reason.get(), uncertain);
            }
        }

        void giveUp(String reason, boolean mayHaveActed) {
            open.remove(this);
            result.completeExceptionally(
                    MpregException.of(
                            ErrorCode.UNAVAILABLE,
                            "the request needs a majority of the cluster: "
                                    + reason
                                    + (mayHaveActed ? ". It may or may not have taken effect" : ""),
                            Map.of(
                                    "node",
                                    questions.self().node(),
                                    "uncertain",
                                    mayHaveActed,
                                    "retryAfterMs",
                                    RETRY_AFTER_MS)));
        }
    }
}
