package io.mpreg.engine.topic.table;

import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.engine.topic.TopicTable;
import java.util.Objects;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/**
 * The table of topics: a tree of segments in flat arrays.
 *
 * <p>Changes take one lock; matches take none and are never held up. What is taken out is given
 * back to the memory when the last match that may see it has ended.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. Sinks are called on the calling thread
 * and without locks; they may use the table.
 */
public final class TrieTable<V> implements TopicTable<V> {

    private final Tree tree;
    private final TreeEditor editor;
    private final ReaderPool walks;
    private final ReentrantLock lock = new ReentrantLock();

    private long size;

    private volatile int nodes = 1;

    public TrieTable() {
        this(new Tree());
    }

    TrieTable(Tree tree) {
        this.tree = tree;
        this.editor = new TreeEditor(tree);
        this.walks = new ReaderPool(tree);
    }

    @Override
    public boolean add(TopicPattern pattern, V value) {
        lock.lock();
        try {
            return changed(editor.add(pattern.value(), Objects.requireNonNull(value, "value")), 1);
        } finally {
            lock.unlock();
        }
    }

    @Override
    public boolean remove(TopicPattern pattern, V value) {
        lock.lock();
        try {
            boolean removed = changed(editor.remove(pattern.value(), value), -1);
            if (removed && size == 0) {
                reclaimAll();
            }
            return removed;
        } finally {
            lock.unlock();
        }
    }

    private boolean changed(TreeEditor.Change change, int by) {
        if (change == TreeEditor.Change.NOTHING) {
            return false;
        }
        size += by;
        if (change == TreeEditor.Change.PATTERN) {

            nodes = editor.live();
        }
        return true;
    }

    /**
     * Lets go of the values that were taken out, but for those that a match at work may still see.
     * A few of the latest would be held until the table changes again.
     */
    @Override
    public void reclaim() {
        lock.lock();
        try {
            reclaimAll();
        } finally {
            lock.unlock();
        }
    }

    /** Reclaims all, if no match is at work. */
    private void reclaimAll() {
        for (int i = 0; i < 6; i++) {
            tree.grace.advance();
        }
    }

    @Override
    public void values(TopicName topic, Consumer<? super V> sink) {
        TableReader lookup = walks.begin();
        try {
            lookup.values(topic, sink);
        } finally {
            lookup.close();
        }
    }

    @Override
    public boolean matches(TopicName topic) {
        TableReader lookup = walks.begin();
        try {
            return lookup.patterns(topic) > 0;
        } finally {
            lookup.close();
        }
    }

    /** How many nodes the tree has; it depends on the set of patterns only. */
    public int nodes() {
        return nodes;
    }
}
