package io.mpreg.engine.queue;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Priority;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.RoutedReceipt;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.queue.live.BindingInterest;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.QueueContext;
import io.mpreg.engine.queue.live.QueueEvents;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.Target;
import io.mpreg.engine.topic.TopicName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;

/**
 * Sends to the queues that are bound to a topic.
 *
 * <p>If several queues get a copy and some refuse it, the send succeeds and names the others; if
 * all refuse, it fails as the first one did.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class TopicSender {

    private static final Duration FIRST_RETRY = Duration.ofMillis(100);
    private static final int RETRIES = 5;

    private final QueueEngine engine;
    private final QueueContext shared;
    private final QueueSelector choice;

    TopicSender(QueueEngine engine, QueueContext shared) {
        this.engine = engine;
        this.shared = shared;
        this.choice = new QueueSelector(shared);
    }

    CompletableFuture<RoutedReceipt> send(
            TopicName topic,
            SendStrategy strategy,
            MessageContent content,
            Ulid id,
            Function<LiveQueue, CompletableFuture<SendReceipt>> sender) {
        return attempt(new Routed(topic, strategy, content, id, sender, false), 0);
    }

    /** Returns the names of the queues that a send would reach, and sends nothing. */
    List<String> choose(
            TopicName topic,
            SendStrategy strategy,
            MessageContent content,
            Ulid id,
            Permissions sender) {
        CompletableFuture<SendReceipt> unsent =
                CompletableFuture.completedFuture(
                        new SendReceipt(id, "", false, Durability.MEMORY));
        Function<LiveQueue, CompletableFuture<SendReceipt>> check =
                queue -> {
                    sender.authorizeUnlessDenied(Action.SEND, queue.name());
                    return unsent;
                };
        return StoreWait.await(attempt(new Routed(topic, strategy, content, id, check, true), 0))
                .queues();
    }

    private CompletableFuture<RoutedReceipt> attempt(Routed routed, int tries) {
        List<CandidateQueue> candidates = candidates(routed.topic);
        if (candidates.isEmpty()) {
            return noMatch(routed, tries);
        }
        List<CandidateQueue> chosen = choice.of(candidates, routed.strategy, routed.topic);
        if (chosen.size() > shared.settings.maxFanOut()) {
            chosen = chosen.subList(0, shared.settings.maxFanOut());
        }
        Set<String> patterns = new LinkedHashSet<>();
        List<LiveQueue> queues = new ArrayList<>();
        for (CandidateQueue candidate : chosen) {
            patterns.addAll(candidate.patterns());
            queues.add(candidate.queue());
        }
        return copies(routed, queues, List.copyOf(patterns));
    }

    /** Returns the queues bound to a topic, with the highest priority first. */
    private List<CandidateQueue> candidates(TopicName topic) {
        Map<String, CandidateQueue> byQueue = new LinkedHashMap<>();
        for (Target target : shared.router.route(topic, MessageKind.QUEUE).targets()) {
            if (target.interest() instanceof BindingInterest binding && binding.enabled()) {
                LiveQueue queue = engine.find(binding.queue());
                if (queue != null) {
                    byQueue.merge(
                            binding.queue(),
                            new CandidateQueue(
                                    queue,
                                    binding.priority(),
                                    binding.weight(),
                                    List.of(binding.pattern())),
                            CandidateQueue::with);
                }
            }
        }
        List<CandidateQueue> sorted = new ArrayList<>(byQueue.values());
        sorted.sort(CandidateQueue.ORDER);
        return sorted;
    }

    private CompletableFuture<RoutedReceipt> copies(
            Routed routed, List<LiveQueue> queues, List<String> patterns) {
        List<CompletableFuture<SendReceipt>> outcomes = new ArrayList<>();
        for (LiveQueue queue : queues) {
            outcomes.add(begin(routed, queue));
        }
        CompletableFuture<?>[] all = outcomes.toArray(new CompletableFuture<?>[0]);
        return CompletableFuture.allOf(all)
                .handle((done, failure) -> receipt(routed, queues, patterns, outcomes));
    }

    private static CompletableFuture<SendReceipt> begin(Routed routed, LiveQueue queue) {
        try {
            return routed.sender.apply(queue);
        } catch (MpregException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private static RoutedReceipt receipt(
            Routed routed,
            List<LiveQueue> queues,
            List<String> patterns,
            List<CompletableFuture<SendReceipt>> outcomes) {
        List<String> reached = new ArrayList<>();
        CompletionException failure = null;
        for (int i = 0; i < outcomes.size(); i++) {
            try {
                outcomes.get(i).join();
                reached.add(queues.get(i).name());
            } catch (CompletionException e) {
                failure = failure == null ? e : failure;
            }
        }
        if (reached.isEmpty() && failure != null) {
            throw failure;
        }
        return routed.receipt(reached, patterns);
    }

    private CompletableFuture<RoutedReceipt> noMatch(Routed routed, int tries) {
        return switch (shared.settings.noMatch()) {
            case FAIL -> CompletableFuture.failedFuture(unroutable(routed.topic));
            case DROP -> CompletableFuture.completedFuture(routed.receipt(List.of(), List.of()));
            case FALLBACK_DIRECT -> direct(routed);
            case RETRY_WITH_BACKOFF -> retry(routed, tries);
            case DEAD_LETTER ->
                    routed.dryRun
                            ? CompletableFuture.completedFuture(
                                    routed.receipt(List.of(DeferredSends.NO_QUEUE), List.of()))
                            : deadLetter(routed);
        };
    }

    private CompletableFuture<RoutedReceipt> direct(Routed routed) {
        LiveQueue named = engine.find(routed.topic.value());
        return named == null
                ? CompletableFuture.failedFuture(unroutable(routed.topic))
                : copies(routed, List.of(named), List.of());
    }

    private CompletableFuture<RoutedReceipt> retry(Routed routed, int tries) {
        if (tries >= RETRIES) {
            return CompletableFuture.failedFuture(unroutable(routed.topic));
        }
        CompletableFuture<RoutedReceipt> later = new CompletableFuture<>();
        shared.platform
                .timers()
                .schedule(
                        FIRST_RETRY.multipliedBy(1L << tries),
                        () -> {
                            try {
                                shared.platform
                                        .workers()
                                        .execute(() -> again(routed, tries + 1, later));
                            } catch (RejectedExecutionException e) {
                                later.completeExceptionally(
                                        MpregException.of(
                                                ErrorCode.UNAVAILABLE, "the node is stopping"));
                            }
                        });
        return later;
    }

    private void again(Routed routed, int tries, CompletableFuture<RoutedReceipt> later) {
        CompletableFuture<RoutedReceipt> outcome;
        try {
            outcome = attempt(routed, tries);
        } catch (MpregException e) {
            outcome = CompletableFuture.failedFuture(e);
        }
        outcome.whenComplete(
                (receipt, failure) -> {
                    if (failure == null) {
                        later.complete(receipt);
                    } else {
                        later.completeExceptionally(failure);
                    }
                });
    }

    /** Returns the queue of unroutable messages, and creates it if it is missing. */
    LiveQueue unroutableQueue() {
        String name = QueueEngineSettings.UNROUTABLE;
        if (engine.find(name) == null) {
            engine.create(QueueSpec.named(name), null);
        }
        return engine.get(name);
    }

    static String unbound(String topic) {
        return "no queue is bound to a pattern that matches '" + topic + "'";
    }

    private CompletableFuture<RoutedReceipt> deadLetter(Routed routed) {
        return unroutableQueue()
                .writer()
                .deadLetter(routed.id, routed.content, unbound(routed.topic.value()))
                .thenApply(buried -> routed.receipt(List.of(), List.of()));
    }

    private MpregException unroutable(TopicName topic) {
        String cause =
                shared
                        .router
                        .excludedByPolicy(topic, MessageKind.QUEUE, Priority.NORMAL)
                        .values()
                        .stream()
                        .findFirst()
                        .map(
                                reason ->
                                        "its queues are excluded by "
                                                + reason
                                                + "; change the policy")
                        .orElse("no binding matches it; bind a queue");
        return MpregException.of(
                ErrorCode.NOT_FOUND,
                "a queue for topic '"
                        + topic
                        + "' does not exist: "
                        + cause
                        + ", or set"
                        + " mpreg.queue.no-match",
                Map.of("kind", "binding", "topic", topic.value()));
    }

    /** One topic-routed send. */
    private record Routed(
            TopicName topic,
            SendStrategy strategy,
            MessageContent content,
            Ulid id,
            Function<LiveQueue, CompletableFuture<SendReceipt>> sender,
            boolean dryRun) {

        RoutedReceipt receipt(List<String> queues, List<String> patterns) {
            String correlation = QueueEvents.correlation(content, id).toString();
            return new RoutedReceipt(id, correlation, queues, patterns, strategy);
        }
    }
}
