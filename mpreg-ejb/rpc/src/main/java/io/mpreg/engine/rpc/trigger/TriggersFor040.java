package io.mpreg.engine.rpc.trigger;

import io.mpreg.api.MpregException;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.pubsub.spi.FunctionQueue;
import io.mpreg.engine.pubsub.spi.PatternSet;
import io.mpreg.engine.pubsub.spi.StandIns;
import io.mpreg.engine.registry.spi.DefinitionKind;
import io.mpreg.engine.registry.spi.Registry;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.rpc.provider.FunctionDescriptor;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.form.Form;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * The triggers that 0.4.0 has stored in the registry, which keep the calls of a function while it
 * has no provider. Each becomes the queue of its function.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class TriggersFor040 implements StandIns {
    private static final DefinitionKind KIND = DefinitionKind.of("trigger");
    private static final Form<Stored> FORM = Form.of(Stored.class);
    private static final Duration CONVERSION_PAUSE = Duration.ofSeconds(5);

    /** The stored form, so the names of the components must not change. */
    private record Stored(
            List<String> topics, Optional<String> publishTo, Caller provider, List<String> nodes) {}

    private record Known(Stored stored, PatternSet patterns, TriggerCall call) {}

    private final TopicTriggers triggers;
    private final Registry registry;
    private final Map<String, Known> known = new ConcurrentHashMap<>();

    TriggersFor040(TopicTriggers triggers, Registry registry) {
        this.triggers = triggers;
        this.registry = registry;
        registry.watch(KIND, this::changed);
    }

    private void changed(String function) {
        Stored stored =
                registry.find(KIND, function)
                        .map(found -> FORM.fromBytes(found.value()))
                        .orElse(null);
        if (stored == null) {
            known.remove(function);
            return;
        }
        FunctionSpec spec =
                FunctionSpec.named(function).topics(stored.topics.toArray(String[]::new));
        Known now =
                new Known(
                        stored,
                        new PatternSet(stored.topics.stream().map(TopicPattern::of).toList()),
                        new TriggerCall(
                                triggers,
                                FunctionDescriptor.of(
                                        stored.publishTo.map(spec::publishTo).orElse(spec)),
                                stored.provider));
        if (known.put(function, now) == null) {
            triggers.workers.execute(() -> convert(function));
        }
    }

    @Override
    public Map<String, Function<UnifiedMessage, CompletionStage<?>>> of(TopicName topic) {
        if (known.isEmpty() || topic.isControl()) {
            return Map.of();
        }
        Map<String, Function<UnifiedMessage, CompletionStage<?>>> found = new HashMap<>();
        known.forEach(
                (function, one) -> {
                    if (one.patterns.matches(topic)) {
                        found.put(
                                Permissions.functionGroup(function),
                                message -> store(one.call, message));
                    }
                });
        return found;
    }

    private CompletionStage<?> store(TriggerCall call, UnifiedMessage message) {
        Permissions provider = call.provider.permissions();
        return provider.allows(Action.REGISTER, call.descriptor.name())
                        && provider.allows(Action.SUBSCRIBE, message.topic().value())
                ? triggers.store(call, message)
                : CompletableFuture.completedFuture("");
    }

    boolean has(String function) {
        return known.containsKey(function);
    }

    /* The trigger goes a round after its queue has come, so that no publication misses both. */
    private void convert(String function) {
        Known one = known.get(function);
        if (one == null || triggers.requests.isClosed()) {
            return;
        }
        try {
            FunctionQueue queue =
                    triggers.queue(function).filter(FunctionQueue::isCurrent).orElse(null);
            List<String> patterns = TopicTriggers.storedPatterns(one.call.descriptor.spec());
            if (queue != null && (queue.exists() || patterns.isEmpty())) {
                var unused = registry.maintain(KIND, function, present -> Optional.empty());
            } else if (queue != null) {
                queue.bind(patterns, one.stored.publishTo);
            }
        } catch (MpregException e) {
            triggers.warnOfNoQueue(function, e);
        } finally {
            triggers.workers.upkeep(CONVERSION_PAUSE, () -> convert(function));
        }
    }
}
