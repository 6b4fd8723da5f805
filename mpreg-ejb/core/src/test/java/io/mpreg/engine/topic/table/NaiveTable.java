package io.mpreg.engine.topic.table;

import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The simplest correct topic table, used as the model. */
class NaiveTable<V> implements PairTable<V> {

    private final Map<TopicPattern, Set<V>> stored = new HashMap<>();
    private final Map<String, List<String>> split = new HashMap<>();

    @Override
    public boolean add(TopicPattern pattern, V value) {
        return stored.computeIfAbsent(pattern, p -> new LinkedHashSet<>()).add(value);
    }

    @Override
    public boolean remove(TopicPattern pattern, V value) {
        Set<V> values = stored.getOrDefault(pattern, Set.of());
        boolean removed = values.contains(value) && values.remove(value);
        if (removed && values.isEmpty()) {
            stored.remove(pattern);
        }
        return removed;
    }

    @Override
    public boolean contains(TopicPattern pattern, V value) {
        return stored.getOrDefault(pattern, Set.of()).contains(value);
    }

    @Override
    public void match(TopicName topic, BiConsumer<? super TopicPattern, ? super V> sink) {
        List<String> words = segments(topic.value());
        stored.forEach(
                (pattern, values) -> {
                    if (matches(segments(pattern.value()), words)) {
                        values.forEach(value -> sink.accept(pattern, value));
                    }
                });
    }

    /** The grammar's rule, word by word. */
    boolean matches(List<String> pattern, List<String> topic) {
        if (pattern.isEmpty()) {
            return topic.isEmpty();
        }
        List<String> rest = pattern.subList(1, pattern.size());
        if (pattern.get(0).equals("#")) {
            return matches(rest, topic)
                    || (!topic.isEmpty() && matches(pattern, topic.subList(1, topic.size())));
        }
        return !topic.isEmpty()
                && (pattern.get(0).equals("*") || pattern.get(0).equals(topic.get(0)))
                && matches(rest, topic.subList(1, topic.size()));
    }

    private List<String> segments(String text) {
        return split.computeIfAbsent(text, key -> List.of(key.split("\\.")));
    }

    @Override
    public void values(TopicName topic, Consumer<? super V> sink) {
        match(topic, (pattern, value) -> sink.accept(value));
    }

    @Override
    public int count(TopicName topic) {
        int[] count = new int[1];
        values(topic, value -> count[0]++);
        return count[0];
    }

    @Override
    public boolean matches(TopicName topic) {
        return count(topic) > 0;
    }

    @Override
    public long size() {
        return stored.values().stream().mapToLong(Set::size).sum();
    }

    @Override
    public long patterns() {
        return stored.size();
    }

    @Override
    public void forEach(BiConsumer<? super TopicPattern, ? super V> sink) {
        stored.forEach((pattern, values) -> values.forEach(value -> sink.accept(pattern, value)));
    }
}
