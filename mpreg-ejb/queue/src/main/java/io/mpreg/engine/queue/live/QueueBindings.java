package io.mpreg.engine.queue.live;

import io.mpreg.api.MpregLimitException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.engine.route.Reach;
import io.mpreg.engine.route.Router;
import io.mpreg.engine.topic.TopicPattern;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The bindings of one queue. They are registered in the router, unless the cluster's directory does
 * that.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class QueueBindings {

    public static final int MAX_PATTERNS = 1_000;

    /** The limit of the selectors of all patterns together, because a definition is one record. */
    private static final int MAX_SELECTOR_CHARACTERS = 64 << 10;

    private final @Nullable Router router;
    private final String queue;
    private final Map<TopicPattern, BindingInterest> byPattern = new LinkedHashMap<>();

    public QueueBindings(@Nullable Router router, String queue) {
        this.router = router;
        this.queue = queue;
    }

    /** Creates bindings that no router knows, to work out a change of a definition. */
    public static QueueBindings of(String queue, List<QueueBinding> present) {
        QueueBindings bindings = new QueueBindings(null, queue);
        present.forEach(bindings::bind);
        return bindings;
    }

    /**
     * Returns the first of some bindings, each of one pattern, that are within a queue's limits.
     */
    public static List<QueueBinding> withinLimits(Collection<QueueBinding> wanted) {
        List<QueueBinding> kept = new ArrayList<>();
        long characters = 0;
        for (QueueBinding binding : wanted) {
            int length = binding.selector().map(String::length).orElse(0);
            if (kept.size() < MAX_PATTERNS && characters + length <= MAX_SELECTOR_CHARACTERS) {
                kept.add(binding);
                characters += length;
            }
        }
        return kept;
    }

    /** Binds all patterns or none, and replaces their earlier bindings. */
    public synchronized void bind(QueueBinding binding) {
        if (binding.patterns().isEmpty()) {
            throw MpregRequestException.field("patterns", "there must be at least one");
        }
        if (binding.weight() < 1) {
            throw MpregRequestException.field(
                    "weight", "it must be at least 1, was " + binding.weight());
        }
        List<TopicPattern> patterns = binding.patterns().stream().map(TopicPattern::of).toList();
        List<BindingInterest> interests = BindingInterest.of(binding, Reach.LOCAL);
        long more = patterns.stream().distinct().filter(p -> !byPattern.containsKey(p)).count();
        if (byPattern.size() + more > MAX_PATTERNS) {
            throw MpregLimitException.of(
                    "queue '"
                            + queue
                            + "' is bound to "
                            + MAX_PATTERNS
                            + " patterns, which is the limit",
                    MAX_PATTERNS);
        }
        checkSelectors(binding, patterns);
        for (BindingInterest next : interests) {
            TopicPattern pattern = TopicPattern.of(next.pattern());
            BindingInterest before = byPattern.put(pattern, next);
            if (next.equals(before)) {
                byPattern.put(pattern, before);
                continue;
            }
            // Add before removing, so that the pattern is never unbound.
            if (router != null) {
                router.add(pattern, next);
            }
            unregister(pattern, before);
        }
    }

    private void checkSelectors(QueueBinding binding, List<TopicPattern> patterns) {
        if (binding.selector().isEmpty()) {
            return;
        }
        Set<TopicPattern> replaced = Set.copyOf(patterns);
        long characters = (long) binding.selector().get().length() * replaced.size();
        for (Map.Entry<TopicPattern, BindingInterest> bound : byPattern.entrySet()) {
            if (!replaced.contains(bound.getKey())) {
                characters += bound.getValue().selector().text().length();
            }
        }
        if (characters > MAX_SELECTOR_CHARACTERS) {
            throw MpregLimitException.of(
                    "the selectors of the patterns of queue '"
                            + queue
                            + "' would have "
                            + characters
                            + " characters; the limit is "
                            + MAX_SELECTOR_CHARACTERS
                            + ". Bind fewer, wider patterns",
                    MAX_SELECTOR_CHARACTERS);
        }
    }

    /**
     * Removes the bindings of the patterns, or all if none is given, and returns the patterns that
     * were bound.
     */
    public synchronized List<String> unbind(Collection<TopicPattern> patterns) {
        List<TopicPattern> which =
                patterns.isEmpty()
                        ? new ArrayList<>(byPattern.keySet())
                        : patterns.stream().distinct().toList();
        List<String> removed = new ArrayList<>();
        for (TopicPattern pattern : which) {
            BindingInterest before = byPattern.remove(pattern);
            unregister(pattern, before);
            if (before != null) {
                removed.add(before.pattern());
            }
        }
        return removed;
    }

    public void clear() {
        unbind(List.of());
    }

    public synchronized List<QueueBinding> all() {
        return byPattern.values().stream().map(BindingInterest::stored).toList();
    }

    private void unregister(TopicPattern pattern, @Nullable BindingInterest binding) {
        if (binding != null && router != null) {
            router.remove(pattern, binding);
        }
    }

    /** Returns whether binding would change nothing. */
    public synchronized boolean has(QueueBinding binding) {
        return BindingInterest.of(binding, Reach.LOCAL).stream()
                .allMatch(one -> one.equals(byPattern.get(TopicPattern.of(one.pattern()))));
    }
}
