package io.mpreg.engine.topic.table;

import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * The real table, with each value stored together with its pattern, as the router does. Queries
 * about the whole table traverse the tree, so they must not overlap with changes.
 */
public final class InspectedTable<V> implements PairTable<V> {

    private final Tree tree = new Tree();
    private final TrieTable<Map.Entry<TopicPattern, V>> table = new TrieTable<>(tree);

    @Override
    public boolean add(TopicPattern pattern, V value) {
        return table.add(pattern, Map.entry(pattern, value));
    }

    @Override
    public boolean remove(TopicPattern pattern, V value) {
        return table.remove(pattern, Map.entry(pattern, value));
    }

    @Override
    public boolean contains(TopicPattern pattern, V value) {
        return pairs().contains(Map.entry(pattern, value));
    }

    @Override
    public void match(TopicName topic, BiConsumer<? super TopicPattern, ? super V> sink) {
        table.values(topic, pair -> sink.accept(pair.getKey(), pair.getValue()));
    }

    @Override
    public void values(TopicName topic, Consumer<? super V> sink) {
        table.values(topic, pair -> sink.accept(pair.getValue()));
    }

    @Override
    public int count(TopicName topic) {
        int[] count = {0};
        table.values(topic, pair -> count[0]++);
        return count[0];
    }

    @Override
    public boolean matches(TopicName topic) {
        return table.matches(topic);
    }

    @Override
    public long size() {
        return pairs().size();
    }

    @Override
    public long patterns() {
        return tree.nodes.get(Tree.ROOT, NodeSlab.PATTERNS);
    }

    @Override
    public void forEach(BiConsumer<? super TopicPattern, ? super V> sink) {
        pairs().forEach(pair -> sink.accept(pair.getKey(), pair.getValue()));
    }

    int nodes() {
        return table.nodes();
    }

    private List<Map.Entry<TopicPattern, V>> pairs() {
        List<Map.Entry<TopicPattern, V>> pairs = new ArrayList<>();
        traverse(Tree.ROOT, pairs);
        return pairs;
    }

    private void traverse(int reference, List<Map.Entry<TopicPattern, V>> pairs) {
        int node = reference & Tree.NODE;
        for (int i = 0; i < Tree.count(reference); i++) {
            collect(tree.nodes.stored(node + i), pairs);
        }
        if (!Tree.isLeaf(reference)) {
            collect(tree.nodes.stored(PatternEnds.trailingHash(node)), pairs);
            Children children = tree.nodes.children(node);
            for (int i = 0; i < children.count(); i++) {
                traverse(children.get(i), pairs);
            }
        }
    }

    @SuppressWarnings("unchecked") // The tree holds only the pairs of this table.
    private void collect(Object stored, List<Map.Entry<TopicPattern, V>> pairs) {
        if (stored instanceof ValueSet set) {
            for (int i = 0; i < set.cells().length; i++) {
                collect(ValueSet.at(set.cells(), i), pairs);
            }
        } else if (stored != null) {
            pairs.add((Map.Entry<TopicPattern, V>) stored);
        }
    }
}
