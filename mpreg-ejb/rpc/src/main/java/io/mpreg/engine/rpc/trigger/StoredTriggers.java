package io.mpreg.engine.rpc.trigger;

import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.engine.cluster.spi.Standing;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.pubsub.spi.PatternSet;
import io.mpreg.engine.pubsub.spi.StandIns;
import io.mpreg.engine.registry.spi.Definition;
import io.mpreg.engine.registry.spi.DefinitionKind;
import io.mpreg.engine.registry.spi.Registry;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.rpc.provider.FunctionDescriptor;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.Scheduler;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.form.Form;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * The triggers in the registry. While the nodes of a function are down, the publisher's node stores
 * its calls by them. A trigger goes once those nodes have run for {@link TopicTriggers#MAX_ABSENCE}
 * without the function, or are forgotten.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class StoredTriggers implements StandIns {
    private static final DefinitionKind KIND = DefinitionKind.of("trigger");
    private static final Form<Stored> FORM = Form.of(Stored.class);
    private static final Duration REVIEW = Duration.ofSeconds(5);

    /** The stored form, so the names of the components must not change. */
    private record Stored(
            List<String> topics, Optional<String> publishTo, Caller provider, List<String> nodes) {}

    private record Known(Stored stored, PatternSet patterns, TopicTrigger trigger) {}

    private final TopicTriggers triggers;
    private final Registry registry;
    private final Optional<Standing> standing;
    private final Scheduler workers;
    private final Map<String, Known> known = new ConcurrentHashMap<>();

    /** The registrations that the registry does not have yet. */
    private final Map<String, Stored> unsaved = new ConcurrentHashMap<>();

    /** The monotonic time since which a function has had no provider, although its nodes run. */
    private final Map<String, Long> unusedSince = new ConcurrentHashMap<>();

    private final AtomicBoolean reviewing = new AtomicBoolean();

    StoredTriggers(TopicTriggers triggers, Registry registry, Optional<Standing> standing) {
        this.triggers = triggers;
        this.registry = registry;
        this.standing = standing;
        Platform platform = triggers.host.platform();
        this.workers = new Scheduler(platform.workers(), platform, triggers.requests::isClosed);
        registry.watch(KIND, this::changed);
    }

    private void changed(String function) {
        Stored stored =
                registry.find(KIND, function)
                        .map(found -> FORM.fromBytes(found.value()))
                        .orElse(null);
        unusedSince.remove(function);
        if (stored == null) {
            known.remove(function);
            // Its provider may have come just then, or have an older version.
            workers.execute(
                    () ->
                            triggers.live(function)
                                    .ifPresent(
                                            live ->
                                                    registered(
                                                            live.descriptor().spec(),
                                                            live.provider())));
            return;
        }
        FunctionSpec spec =
                FunctionSpec.named(function).topics(stored.topics.toArray(String[]::new));
        FunctionDescriptor descriptor =
                FunctionDescriptor.of(stored.publishTo.map(spec::publishTo).orElse(spec));
        known.put(
                function,
                new Known(
                        stored,
                        new PatternSet(stored.topics.stream().map(TopicPattern::of).toList()),
                        triggers.create(descriptor, stored.provider)));
        beginReviews();
    }

    @Override
    public Map<String, Function<UnifiedMessage, CompletionStage<?>>> of(TopicName topic) {
        if (known.isEmpty() || topic.isControl()) {
            return Map.of();
        }
        Map<String, Function<UnifiedMessage, CompletionStage<?>>> found = new HashMap<>();
        for (Known one : known.values()) {
            if (one.patterns.matches(topic)) {
                found.put(
                        TopicTriggers.name(one.trigger.descriptor()),
                        message -> store(one, message));
            }
        }
        return found;
    }

    private CompletionStage<?> store(Known one, UnifiedMessage message) {
        Permissions provider = triggers.context(one.stored.provider).permissions();
        return provider.allows(Action.REGISTER, one.trigger.descriptor().name())
                        && provider.allows(Action.SUBSCRIBE, message.topic().value())
                ? one.trigger.store(message)
                : CompletableFuture.completedFuture("");
    }

    /**
     * Stores the topics of a new provider in the background. One without topics ends the trigger.
     */
    void registered(FunctionSpec spec, Caller provider) {
        if (!spec.topics().isEmpty() || known.containsKey(spec.name())) {
            Stored wanted = new Stored(spec.topics(), spec.publishTo(), provider, List.of());
            unsaved.put(spec.name(), wanted);
            workers.execute(() -> save(spec.name(), wanted));
            beginReviews();
        }
    }

    /**
     * Removes the trigger of a function that has had no provider for long enough, unless one of its
     * nodes is away.
     */
    void expire(String function) {
        Known one = known.get(function);
        if (one != null && isUnused(function, one)) {
            var unused = registry.maintain(KIND, function, present -> Optional.empty());
        }
    }

    private void save(String function, Stored wanted) {
        var unused =
                registry.maintain(
                                KIND,
                                function,
                                present ->
                                        wanted.topics.isEmpty()
                                                ? Optional.empty()
                                                : Optional.of(
                                                        FORM.toBytes(
                                                                new Stored(
                                                                        wanted.topics,
                                                                        wanted.publishTo,
                                                                        wanted.provider,
                                                                        nodes(present)))))
                        .thenRun(() -> unsaved.remove(function, wanted));
    }

    private List<String> nodes(Optional<Definition> present) {
        Set<String> nodes = new TreeSet<>();
        present.ifPresent(found -> nodes.addAll(FORM.fromBytes(found.value()).nodes));
        nodes.retainAll(standing.map(Standing::nodes).orElse(Set.of()));
        nodes.add(triggers.host.node().node());
        return List.copyOf(nodes);
    }

    private void beginReviews() {
        if (reviewing.compareAndSet(false, true)) {
            workers.repeat(REVIEW, this::review);
        }
    }

    private void review() {
        unsaved.forEach(this::save);
        long now = triggers.host.platform().clock().nanos();
        known.forEach(
                (function, one) -> {
                    if (!isUnused(function, one)) {
                        unusedSince.remove(function);
                    } else if (now - unusedSince.computeIfAbsent(function, any -> now)
                            >= TopicTriggers.MAX_ABSENCE.toNanos()) {
                        expire(function);
                    }
                });
    }

    private boolean isUnused(String function, Known one) {
        return !triggers.isProvided(function)
                && standing.map(
                                cluster ->
                                        cluster.isCurrent()
                                                && Collections.disjoint(
                                                        cluster.away(), one.stored.nodes))
                        .orElse(true);
    }
}
