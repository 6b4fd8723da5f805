package io.mpreg.engine.queue;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.Priority;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.RoutedReceipt;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.api.spi.Backoff;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.cluster.spi.ErrorCodec;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.queue.cluster.send.SendOptions;
import io.mpreg.engine.queue.live.BindingInterest;
import io.mpreg.engine.queue.live.QueueContext;
import io.mpreg.engine.queue.live.QueueEvents;
import io.mpreg.engine.queue.live.QueueSend;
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
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;

/**
 * Sends to the queues that are bound to a topic.
 *
 * <p>The send fails if a queue is away, full or refuses its copy for another reason, as a
 * guaranteed publication does. With several queues it checks all for room first, so that such a
 * refusal has no effect. It passes over a queue that has just been deleted, or that a rule denies
 * to the sender, unless no other is left.
 *
 * <p>Temporary queues take no part in any of that. Each gets an additional copy, unless the send
 * has failed at once.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class TopicSender {
    private static final Backoff PAUSES = new Backoff(100, 1_600);

    private static final int RETRIES = 5;

    private final QueuePlacement placement;
    private final QueueContext shared;
    private final QueueSelector choice;
    private final LongAdder leftOut = new LongAdder();

    TopicSender(QueuePlacement placement) {
        this.placement = placement;
        this.shared = placement.served().shared();
        this.choice = new QueueSelector(placement);
    }

    /**
     * Sends by the bindings that this node has; call it through {@link QueuePlacement#whenKnown}.
     *
     * @param alone false if other clusters get the message too
     */
    CompletableFuture<RoutedReceipt> send(
            TopicName topic,
            SendStrategy strategy,
            MessageContent content,
            Ulid id,
            int priority,
            boolean alone,
            BoundQueueSender sender) {
        return attempt(new Routed(topic, strategy, content, id, priority, alone, sender, false), 0);
    }

    /** Returns the names of the queues that a send would reach, and sends nothing. */
    List<String> choose(
            TopicName topic,
            SendStrategy strategy,
            MessageContent content,
            Ulid id,
            int priority,
            Permissions sender) {
        CompletableFuture<SendReceipt> unsent =
                CompletableFuture.completedFuture(
                        new SendReceipt(id, "", false, Durability.MEMORY));
        BoundQueueSender check =
                (queue, guarantee) -> {
                    sender.authorizeUnlessDenied(Action.SEND, queue);
                    return new RoutedCopy(() -> {}, admitted -> unsent);
                };
        return StoreWait.await(
                        attempt(
                                new Routed(
                                        topic, strategy, content, id, priority, true, check, true),
                                0))
                .queues();
    }

    /** Waits until this node knows all bindings, and the earlier messages are routed. */
    void awaitBindings() {
        if (!placement.knowsAll()) {
            placement.await(placement.whenKnown(0, () -> CompletableFuture.completedFuture(true)));
        }
    }

    /**
     * Returns the guarantee of the binding by which a message with a topic and an id reaches a
     * queue.
     */
    Optional<Guarantee> guarantee(QueueMessage message, String queue) {
        return matching(
                        TopicName.of(message.topic().orElseThrow()),
                        message.messageId().orElseThrow(),
                        message.priority(),
                        message.headers())
                .stream()
                .filter(one -> one.name().equals(queue))
                .findAny()
                .flatMap(one -> one.binding().guarantee());
    }

    /**
     * Returns whether bindings match the topic of a message, and all their selectors leave it out.
     */
    boolean isDeclined(TopicName topic, Ulid id, int priority, Headers headers) {
        return candidates(topic, id, priority, headers).isEmpty() && isBound(topic);
    }

    private CompletableFuture<RoutedReceipt> attempt(Routed routed, int tries) {
        long began = shared.platform.clock().nanos();
        List<CandidateQueue> all =
                matching(routed.topic, routed.id, routed.priority, routed.content.headers());
        List<CandidateQueue> candidates = CandidateQueue.competing(all);
        CompletableFuture<RoutedReceipt> outcome = sendToChosen(routed, candidates, tries, began);
        boolean retries =
                candidates.isEmpty()
                        && shared.settings.noMatch()
                                == QueueEngineSettings.NoMatch.RETRY_WITH_BACKOFF;
        if (candidates.size() == all.size() || retries || outcome.isCompletedExceptionally()) {
            return outcome;
        }
        Map<CandidateQueue, CompletableFuture<SendReceipt>> additional = new LinkedHashMap<>();
        for (CandidateQueue queue : all) {
            if (queue.binding().isAdditional()) {
                additional.put(queue, begin(routed, queue.name(), queue.binding().guarantee()));
            }
        }
        return outcome.thenCombine(
                Futures.allOf(List.copyOf(additional.values()))
                        .handle((done, failure) -> additional),
                (receipt, settled) -> withAdditional(routed, receipt, settled));
    }

    private static RoutedReceipt withAdditional(
            Routed routed,
            RoutedReceipt receipt,
            Map<CandidateQueue, CompletableFuture<SendReceipt>> settled) {
        List<String> reached = new ArrayList<>(receipt.queues());
        settled.forEach(
                (queue, copy) -> {
                    if (!copy.isCompletedExceptionally()) {
                        reached.add(queue.name());
                    }
                });
        return routed.receipt(reached, receipt.matchedPatterns(), receipt.routingTime());
    }

    private CompletableFuture<RoutedReceipt> sendToChosen(
            Routed routed, List<CandidateQueue> candidates, int tries, long began) {
        if (candidates.isEmpty()) {
            return noMatch(routed, tries);
        }
        List<CandidateQueue> chosen = choice.of(candidates, routed.strategy, routed.topic);
        if (chosen.size() > shared.settings.maxFanOut()) {
            leftOut.add(chosen.size() - (long) shared.settings.maxFanOut());
            chosen = chosen.subList(0, shared.settings.maxFanOut());
        }
        return copies(routed, chosen, Duration.ofNanos(shared.platform.clock().nanos() - began));
    }

    /** Returns whether the binding of a lasting queue matches a topic, whatever its selector. */
    boolean isBound(TopicName topic) {
        return shared.router.route(topic, MessageKind.QUEUE).targets().stream()
                .anyMatch(
                        target ->
                                target.interest() instanceof BindingInterest binding
                                        && binding.enabled()
                                        && !binding.isAdditional());
    }

    /** Returns the queues among which a strategy chooses, with the highest priority first. */
    List<CandidateQueue> candidates(TopicName topic, Ulid id, int priority, Headers headers) {
        return CandidateQueue.competing(matching(topic, id, priority, headers));
    }

    /** Returns the queues whose bindings take a message, with the highest priority first. */
    private List<CandidateQueue> matching(TopicName topic, Ulid id, int priority, Headers headers) {
        Map<String, CandidateQueue> byQueue = new LinkedHashMap<>();
        for (Target target : shared.router.route(topic, MessageKind.QUEUE).targets()) {
            if (target.interest() instanceof BindingInterest binding
                    && binding.enabled()
                    && (binding.selector().isAll()
                            || binding.selector()
                                    .matches(id, shared.millis(), priority, headers))) {
                byQueue.merge(
                        binding.queue(),
                        new CandidateQueue(binding, List.of(binding.pattern())),
                        CandidateQueue::with);
            }
        }
        List<CandidateQueue> sorted = new ArrayList<>(byQueue.values());
        sorted.sort(CandidateQueue.ORDER);
        return sorted;
    }

    private static CompletableFuture<RoutedReceipt> copies(
            Routed routed, List<CandidateQueue> chosen, Duration time) {
        // The refusal of a single queue has no effect by itself, so that queue keeps its exact
        // limit.
        boolean fansOut = chosen.size() > 1 || !routed.alone;
        List<RoutedCopy> copies = new ArrayList<>(chosen.size());
        Map<String, MpregException> refusals = new LinkedHashMap<>(0);
        for (CandidateQueue queue : chosen) {
            try {
                RoutedCopy copy = routed.sender.copy(queue.name(), queue.binding().guarantee());
                if (fansOut) {
                    copy.checkRoom.run();
                }
                copies.add(copy);
            } catch (MpregException e) {
                copies.add(new RoutedCopy(() -> {}, admitted -> CompletableFuture.failedFuture(e)));
                if (fansOut && !isPassedOver(e)) {
                    refusals.put(queue.name(), e);
                }
            }
        }
        if (!refusals.isEmpty()) {
            return CompletableFuture.failedFuture(
                    incomplete(routed, refusals.values().iterator().next(), List.of(), refusals));
        }
        List<CompletableFuture<SendReceipt>> outcomes = new ArrayList<>(chosen.size());
        for (RoutedCopy copy : copies) {
            outcomes.add(copy.begin(fansOut));
        }
        CompletableFuture<?> all = outcomes.size() == 1 ? outcomes.get(0) : Futures.allOf(outcomes);
        return all.handle((done, failure) -> receipt(routed, chosen, time, outcomes));
    }

    private static CompletableFuture<SendReceipt> begin(
            Routed routed, String queue, Optional<Guarantee> guarantee) {
        try {
            return routed.sender.copy(queue, guarantee).begin(false);
        } catch (MpregException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private static RoutedReceipt receipt(
            Routed routed,
            List<CandidateQueue> queues,
            Duration time,
            List<CompletableFuture<SendReceipt>> outcomes) {
        List<String> reached = new ArrayList<>();
        Set<String> patterns = new LinkedHashSet<>();
        Map<String, MpregException> failures = new LinkedHashMap<>(0);
        for (int i = 0; i < outcomes.size(); i++) {
            patterns.addAll(queues.get(i).patterns());
            try {
                outcomes.get(i).join();
                reached.add(queues.get(i).name());
            } catch (CompletionException e) {
                failures.put(queues.get(i).name(), ErrorCodec.typed(e));
            }
        }
        for (MpregException failure : failures.values()) {
            if (failure.code() == ErrorCode.UNAVAILABLE || failure.code() == ErrorCode.TIMED_OUT) {
                throw incomplete(routed, failure, reached, failures);
            }
        }
        if (reached.isEmpty() && !failures.isEmpty()) {
            throw failures.values().iterator().next();
        }
        for (MpregException failure : failures.values()) {
            if (!isPassedOver(failure)) {
                throw incomplete(routed, failure, reached, failures);
            }
        }
        return routed.receipt(reached, List.copyOf(patterns), time);
    }

    private static boolean isPassedOver(MpregException failure) {
        return failure.code() == ErrorCode.FORBIDDEN || failure.code() == ErrorCode.NOT_FOUND;
    }

    private static MpregException incomplete(
            Routed routed,
            MpregException why,
            List<String> reached,
            Map<String, MpregException> failures) {
        Map<String, String> refused = new LinkedHashMap<>();
        failures.forEach((queue, failure) -> refused.put(queue, failure.code().id()));
        Map<String, Object> details = new LinkedHashMap<>(why.details());
        details.put("messageId", routed.id.toString());
        details.put("topic", routed.topic.value());
        details.put("queues", reached);
        details.put("refused", refused);
        return MpregException.of(
                why.code(),
                "message "
                        + routed.id
                        + " on '"
                        + routed.topic
                        + "' was not kept by the queues "
                        + refused.keySet()
                        + ": "
                        + why.getMessage()
                        + (reached.isEmpty() ? "" : "; it was kept by " + reached)
                        + ". Send it again with this messageId; with EXACTLY_ONCE no queue gets it twice",
                details,
                why);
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
        String name = routed.topic.value();
        return placement.exists(name)
                ? begin(routed, name, Optional.empty())
                        .thenApply(sent -> routed.receipt(List.of(name), List.of()))
                : CompletableFuture.failedFuture(unroutable(routed.topic));
    }

    private CompletableFuture<RoutedReceipt> retry(Routed routed, int tries) {
        if (tries >= RETRIES) {
            return CompletableFuture.failedFuture(unroutable(routed.topic));
        }
        return shared.workers
                .pause(PAUSES.pause(tries))
                .thenCompose(over -> attempt(routed, tries + 1));
    }

    long leftOut() {
        return leftOut.sum();
    }

    static String unbound(String topic) {
        return "no queue is bound to a pattern that matches '" + topic + "'";
    }

    private CompletableFuture<RoutedReceipt> deadLetter(Routed routed) {
        return placement
                .send(
                        QueueEngineSettings.UNROUTABLE,
                        QueueSend.dead(routed.id, routed.content, unbound(routed.topic.value())),
                        new SendOptions(true, null, true),
                        false)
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
                        .orElse(
                                isBound(topic)
                                        ? "the selectors of its bindings leave this message out; change them"
                                        : "no binding matches it; bind a queue");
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

    /** The sender of one copy, which gets the guarantee of the queue's binding. */
    interface BoundQueueSender {
        RoutedCopy copy(String queue, Optional<Guarantee> guarantee);
    }

    /**
     * A copy that is not sent yet.
     *
     * @param send takes whether the copy has passed its check for room
     */
    record RoutedCopy(Runnable checkRoom, Function<Boolean, CompletableFuture<SendReceipt>> send) {

        CompletableFuture<SendReceipt> begin(boolean admitted) {
            try {
                return send.apply(admitted);
            } catch (MpregException e) {
                return CompletableFuture.failedFuture(e);
            }
        }
    }

    /** One topic-routed send. */
    private record Routed(
            TopicName topic,
            SendStrategy strategy,
            MessageContent content,
            Ulid id,
            int priority,
            boolean alone,
            BoundQueueSender sender,
            boolean dryRun) {

        RoutedReceipt receipt(List<String> queues, List<String> patterns) {
            return receipt(queues, patterns, Duration.ZERO);
        }

        RoutedReceipt receipt(List<String> queues, List<String> patterns, Duration time) {
            String correlation = QueueEvents.correlation(content, id).toString();
            return new RoutedReceipt(id, correlation, queues, patterns, strategy, false, time);
        }
    }
}
