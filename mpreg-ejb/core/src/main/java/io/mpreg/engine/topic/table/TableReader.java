package io.mpreg.engine.topic.table;

import io.mpreg.engine.topic.TopicName;
import java.lang.ref.WeakReference;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The reusable state of one match. It collects all values before any sink sees them.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class TableReader {

    private static final int MAX_RETAINED = 1 << 12;

    private final Tree tree;
    private final TreeSearch walk;
    private final EpochReclaimer epochs;
    private final EpochReclaimer.Announcement announcement;
    private final @Nullable WeakReference<Thread> owner;

    private @Nullable Object[] values = new Object[16];

    private int count;
    private boolean busy;
    private boolean announced;
    private boolean once;

    /**
     * Creates a reader.
     *
     * @param owner the only thread that may use it; null for a shared reader
     */
    TableReader(Tree tree, @Nullable Thread owner) {
        this.tree = tree;
        this.walk = new TreeSearch(tree);
        this.epochs = tree.epochs;
        this.announcement = epochs.join();
        this.owner = owner == null ? null : new WeakReference<>(owner);
    }

    /** Makes this reader unregister after one match. */
    TableReader once() {
        once = true;
        return this;
    }

    /**
     * Returns whether a thread owns this reader; for null, whether the owner was garbage-collected.
     */
    boolean belongsTo(@Nullable Thread thread) {
        return owner != null && owner.refersTo(thread);
    }

    /** Claims this reader; returns false if it is in use. */
    boolean begin() {
        if (owner == null) {
            return epochs.enter(announcement);
        }
        if (busy) {
            return false;
        }
        busy = true;
        return true;
    }

    /** Passes the values that match a topic to a sink. */
    @SuppressWarnings("unchecked")
    <V> void values(TopicName topic, Consumer<? super V> sink) {
        Object only = read(topic);
        if (only != null) {
            sink.accept((V) only);
        }
        for (int i = 0; i < count; i++) {
            sink.accept((V) values[i]);
        }
    }

    /** Returns the number of patterns that match a topic. */
    int patterns(TopicName topic) {
        if (owner != null) {
            long begun = epochs.epoch();
            try {
                int found = walk.find(topic);
                if (epochs.validate(begun)) {
                    return found;
                }
            } catch (RuntimeException e) {
                if (epochs.validate(begun)) {
                    throw e;
                }
            }
            announce();
        }
        return walk.find(topic);
    }

    /*
     * An owner first reads optimistically, and repeats the read with an announcement only if nodes may have been reclaimed meanwhile. So it usually writes no shared memory.
     */
    private @Nullable Object read(TopicName topic) {
        if (owner != null) {
            long begun = epochs.epoch();
            try {
                Object only = find(topic);
                if (epochs.validate(begun)) {
                    return only;
                }
            } catch (RuntimeException e) {
                if (epochs.validate(begun)) {
                    throw e;
                }
            }
            forget();
            announce();
        }
        Object only = find(topic);
        announcement.pause();
        return only;
    }

    /**
     * Searches the tree. Returns the value if there is exactly one; otherwise collects the values.
     */
    private @Nullable Object find(TopicName topic) {
        int nodes = walk.find(topic);
        if (nodes == 1) {
            Object stored = tree.nodes.stored(walk.found(0));
            if (!(stored instanceof ValueSet)) {
                return stored;
            }
        }
        for (int i = 0; i < nodes; i++) {
            collect(walk.found(i));
        }
        return null;
    }

    /** Clears the results and frees this reader for the next match. */
    void close() {
        forget();
        walk.trim();
        if (once) {
            leave();
        } else if (owner == null) {
            announcement.free();
        } else {
            if (announced) {
                announcement.free();
                announced = false;
            }
            busy = false;
        }
    }

    private void announce() {
        epochs.announce(announcement);
        announced = true;
    }

    /** Unregisters this reader. */
    void leave() {
        epochs.leave(announcement);
    }

    private void forget() {
        if (count > MAX_RETAINED) {
            values = new Object[16];
        } else if (count > 0) {
            Arrays.fill(values, 0, count, null);
        }
        count = 0;
    }

    private void collect(int node) {
        Object stored = tree.nodes.stored(node);
        if (stored == null) {
            return;
        }
        int from = count;
        if (stored instanceof ValueSet members) {
            int removals = members.removals();
            @Nullable Object[] cells = members.cells();
            for (int i = 0; i < cells.length; i++) {
                Object value = ValueSet.at(cells, i);
                if (value != null) {
                    put(value);
                }
            }
            if (members.removals() != removals) {
                removeDuplicates(from);
            }
        } else {
            put(stored);
        }
    }

    private void removeDuplicates(int from) {
        Set<Object> known = new HashSet<>();
        int kept = from;
        for (int i = from; i < count; i++) {
            Object value = values[i];
            if (value != null && known.add(value)) {
                values[kept++] = value;
            }
        }
        Arrays.fill(values, kept, count, null);
        count = kept;
    }

    private void put(Object value) {
        if (count == values.length) {
            values = Arrays.copyOf(values, count * 2);
        }
        values[count++] = value;
    }
}
