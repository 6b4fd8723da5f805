package io.mpreg.engine.declaration;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.cluster.Questions;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.time.Timers;
import io.mpreg.wire.monitor.OutboxSearch;
import io.mpreg.wire.monitor.OutboxSearch.Result;
import io.mpreg.wire.monitor.OutboxSearch.Wait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * The searches of outboxes for the rows of waits. The node of the waits asks the member to which
 * the outbox reports, and gathers further ones until that has answered. The member hands the search
 * over in its reply to the outbox's poll, and the next poll has the result. A search without a
 * result counts as a find.
 *
 * <p><b>Threads.</b> Thread-safe; no method blocks.
 */
final class OutboxSearches {

    /** The time for an outbox's result, which covers two of its reports. */
    private static final Duration PATIENCE = Duration.ofSeconds(12);

    /** The same for a start, whose search reads few rows, and has a caller who waits. */
    private static final Duration START_PATIENCE = Duration.ofSeconds(4);

    /** The most searches that wait for the outboxes of this member. */
    private static final int MAX_OPEN = 64;

    private static final MemberQuestion<Request, Result> SEARCH =
            MemberQuestion.of(FrameType.OUTBOX_SEARCH, Request.class, Result.class)
                    .within(PATIENCE.plus(MemberQuestion.DEFAULT_TIMEOUT));

    private record Request(String key, List<Wait> waits) {}

    private record Target(Member member, String key, boolean starts) {}

    private record Gathered(Wait overdue, long at, CompletableFuture<Boolean> held) {}

    private record Open(Request request, long at, CompletableFuture<Result> result) {}

    private final Questions questions;
    private final Timers timers;
    private final LongSupplier uptimeMs;

    // Guarded by this.

    /** For each search under way, the waits of the next. Each wait asks once at a time. */
    private final Map<Target, List<Gathered>> gathered = new HashMap<>();

    /** The searches for the outboxes that report to this member, by id and oldest first. */
    private final Map<String, Open> open = new LinkedHashMap<>();

    /** The latest poll of each outbox that has no search. */
    private final Map<String, CompletableFuture<Optional<OutboxSearch>>> polls = new HashMap<>();

    OutboxSearches(Questions questions, Timers timers, LongSupplier uptimeMs) {
        this.questions = questions;
        this.timers = timers;
        this.uptimeMs = uptimeMs;
        questions.answerLater(SEARCH, questions.workers(), (from, request) -> keep(request));
    }

    /** Yields false if the outbox that reports to a member has no row for a wait. Never fails. */
    CompletableFuture<Boolean> mayHaveRow(Member member, String key, Wait wait) {
        Target target = new Target(member, key, wait.start().isPresent());
        Gathered one = new Gathered(wait, uptimeMs.getAsLong(), new CompletableFuture<>());
        if (!joinsNext(target, one)) {
            ask(target, List.of(one));
        }
        return one.held;
    }

    /** Returns false if no search is under way, so that the caller must begin one. */
    private synchronized boolean joinsNext(Target target, Gathered one) {
        List<Gathered> next = gathered.putIfAbsent(target, new ArrayList<>());
        return next != null && next.add(one);
    }

    private synchronized List<Gathered> takeNext(Target target) {
        List<Gathered> all = Objects.requireNonNull(gathered.get(target));
        if (all.isEmpty()) {
            gathered.remove(target);
        }
        List<Gathered> first = all.subList(0, Math.min(all.size(), OutboxSearch.MAX_WAITS));
        List<Gathered> taken = List.copyOf(first);
        first.clear();
        return taken;
    }

    private void ask(Target target, List<Gathered> some) {
        List<Wait> waits = some.stream().map(one -> since(one.at, one.overdue)).toList();
        var unused =
                questions
                        .ask(target.member, SEARCH, new Request(target.key, waits))
                        .thenApply(result -> Set.copyOf(result.held()))
                        .whenCompleteAsync(
                                (held, failure) -> {
                                    List<Gathered> next = takeNext(target);
                                    for (int i = 0; i < some.size(); i++) {
                                        some.get(i).held.complete(held == null || held.contains(i));
                                    }
                                    if (!next.isEmpty()) {
                                        ask(target, next);
                                    }
                                },
                                questions.workers());
    }

    private Wait since(long at, Wait wait) {
        return new Wait(wait.awaited(), wait.ageMs() + uptimeMs.getAsLong() - at);
    }

    private CompletableFuture<Result> keep(Request request) {
        CompletableFuture<Result> result = add(request);
        next(request.key).ifPresent(oldest -> endPoll(request.key, Optional.of(oldest)));
        return result;
    }

    private synchronized CompletableFuture<Result> add(Request request) {
        if (open.size() >= MAX_OPEN) {
            return CompletableFuture.failedFuture(unanswered());
        }
        String id = UUID.randomUUID().toString();
        Open search = new Open(request, uptimeMs.getAsLong(), new CompletableFuture<>());
        open.put(id, search);
        timers.schedule(
                request.waits.stream().allMatch(wait -> wait.start().isPresent())
                        ? START_PATIENCE
                        : PATIENCE,
                () -> {
                    if (remove(request.key, id).isPresent()) {
                        search.result.completeExceptionally(unanswered());
                    }
                });
        return search.result;
    }

    private static MpregException unanswered() {
        return MpregException.of(ErrorCode.UNAVAILABLE, "the outbox has not answered a search");
    }

    private synchronized Optional<Open> remove(String key, String id) {
        Optional<Open> own =
                Optional.ofNullable(open.get(id)).filter(search -> search.request.key.equals(key));
        own.ifPresent(search -> open.remove(id));
        return own;
    }

    /** Takes an outbox's result. One that comes too late is dropped. */
    void answered(String key, Result result) {
        remove(key, result.id()).ifPresent(search -> search.result.complete(result));
    }

    /** Yields the oldest search for an outbox when there is one, and ends its earlier poll. */
    CompletableFuture<Optional<OutboxSearch>> poll(String key) {
        CompletableFuture<Optional<OutboxSearch>> poll = new CompletableFuture<>();
        CompletableFuture<Optional<OutboxSearch>> earlier;
        synchronized (this) {
            Optional<OutboxSearch> due = next(key);
            if (due.isPresent()) {
                return CompletableFuture.completedFuture(due);
            }
            earlier = polls.put(key, poll);
        }
        if (earlier != null) {
            earlier.complete(Optional.empty());
        }
        return poll;
    }

    /** Answers the poll of an outbox, if it has one. */
    void endPoll(String key, Optional<OutboxSearch> search) {
        CompletableFuture<Optional<OutboxSearch>> poll;
        synchronized (this) {
            poll = polls.remove(key);
        }
        if (poll != null) {
            poll.complete(search);
        }
    }

    private synchronized Optional<OutboxSearch> next(String key) {
        return open.entrySet().stream()
                .filter(entry -> entry.getValue().request.key.equals(key))
                .findFirst()
                .map(
                        entry ->
                                new OutboxSearch(
                                        entry.getKey(),
                                        entry.getValue().request.waits.stream()
                                                .map(wait -> since(entry.getValue().at, wait))
                                                .toList()));
    }
}
