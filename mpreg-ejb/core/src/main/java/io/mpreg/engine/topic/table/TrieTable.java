package io.mpreg.engine.topic.table;

import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.engine.topic.TopicTable;
import java.util.Objects;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/**
 * The topic table: a trie of segments in flat arrays.
 *
 * <p><b>This package is frozen.</b> It was built to match millions of patterns while they change,
 * where cache misses decide the speed; hence the packed arrays, lock-free reads and epoch
 * reclamation. A node needs less than that, because route caches answer most lookups and the router
 * keeps each pattern's text anyway. The code stays because it sits behind {@link TopicTable} and is
 * covered by model, stress and linearizability tests. Fix bugs here, but do not tune or extend it;
 * for new needs, write a simpler implementation of the interface.
 *
 * <p><b>Threads.</b> Thread-safe. Changes take one lock, matches none. Sinks run on the calling
 * thread without locks and may use the table.
 */
public final class TrieTable<V> implements TopicTable<V> {

    private final Tree tree;
    private final TreeEditor editor;
    private final ReaderPool readers;
    private final ReentrantLock lock = new ReentrantLock();

    private long size;

    private volatile int nodes = 1;

    public TrieTable() {
        this(new Tree());
    }

    TrieTable(Tree tree) {
        this.tree = tree;
        this.editor = new TreeEditor(tree);
        this.readers = new ReaderPool(tree);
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

    @Override
    public void reclaim() {
        lock.lock();
        try {
            reclaimAll();
        } finally {
            lock.unlock();
        }
    }

    /** Reclaims everything, unless a match is running. */
    private void reclaimAll() {
        for (int i = 0; i < 6; i++) {
            tree.epochs.advance();
        }
    }

    @Override
    public void values(TopicName topic, Consumer<? super V> sink) {
        TableReader lookup = readers.begin();
        try {
            lookup.values(topic, sink);
        } finally {
            lookup.close();
        }
    }

    @Override
    public boolean matches(TopicName topic) {
        TableReader lookup = readers.begin();
        try {
            return lookup.patterns(topic) > 0;
        } finally {
            lookup.close();
        }
    }

    /** Returns the number of nodes, which depends only on the set of patterns. */
    public int nodes() {
        return nodes;
    }
}
