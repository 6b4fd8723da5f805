package io.mpreg.engine.pubsub;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.pubsub.spi.DurableStore;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Keeps durable names in lists that outlive an exchange. */
public final class InMemoryDurableStore implements DurableStore {

    final Map<String, SubscriptionSpec> names = new LinkedHashMap<>();
    final Map<String, List<UnifiedMessage>> messages = new LinkedHashMap<>();
    final List<CompletableFuture<Void>> saving = new ArrayList<>();
    boolean refuses;
    int closed;

    @Override
    public void replay(Visitor found) {
        names.forEach(found::name);
        Map<String, List<UnifiedMessage>> all = new LinkedHashMap<>(messages);
        all.forEach(
                (name, kept) ->
                        List.copyOf(kept).forEach(m -> found.message(name, m, ticket(name, m))));
    }

    @Override
    public void define(String name, SubscriptionSpec spec) {
        names.put(name, spec);
    }

    @Override
    public Ticket append(String name, UnifiedMessage message) {
        if (refuses) {
            throw MpregException.of(ErrorCode.STORAGE_FULL, "expected by the test");
        }
        messages.computeIfAbsent(name, key -> new ArrayList<>()).add(message);
        return ticket(name, message);
    }

    @Override
    public Ticket append(String name, UnifiedMessage message, CompletableFuture<Void> saved) {
        Ticket ticket = append(name, message);
        saving.add(saved);
        return ticket;
    }

    @SuppressWarnings("ReferenceEquality") // equal messages have separate tickets
    private Ticket ticket(String name, UnifiedMessage message) {
        return () -> {
            List<UnifiedMessage> kept = messages.get(name);
            if (kept != null) {
                kept.removeIf(m -> m == message);
            }
        };
    }

    @Override
    public void forget(String name) {
        names.remove(name);
        messages.remove(name);
    }

    @Override
    public void close() {
        closed++;
    }

    public int waiting() {
        return messages.values().stream().mapToInt(List::size).sum();
    }
}
