package io.mpreg.engine.topic.table;

import io.mpreg.engine.topic.TopicName;
import java.lang.ref.WeakReference;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One match: the nodes that are found, and what is filed there, collected before any foreign code
 * sees it.
 *
 * <p><b>Threads.</b> One at a time.
 */
final class TableReader {

    private static final int KEPT = 1 << 12;

    private final Tree tree;
    private final TreeSearch walk;
    private final EpochReclaimer grace;
    private final EpochReclaimer.Announcement announcement;
    private final @Nullable WeakReference<Thread> owner;

    private @Nullable Object[] values = new Object[16];

    private int count;
    private boolean busy;
    private boolean announced;
    private boolean once;

    /**
     * @param owner the only thread that may use it; none if any may that has taken it
     */
    TableReader(Tree tree, @Nullable Thread owner) {
        this.tree = tree;
        this.walk = new TreeSearch(tree);
        this.grace = tree.grace;
        this.announcement = grace.join();
        this.owner = owner == null ? null : new WeakReference<>(owner);
    }

    /** Lets it be forgotten after this match. */
    TableReader once() {
        once = true;
        return this;
    }

    /** Whether it belongs to a thread; with none, whether its owner is no more. */
    boolean belongsTo(@Nullable Thread thread) {
        return owner != null && owner.refersTo(thread);
    }

    /** Takes it, unless somebody else has, or its owner is at a match already. */
    boolean begin() {
        if (owner == null) {
            return grace.enter(announcement);
        }
        if (busy) {
            return false;
        }
        busy = true;
        return true;
    }

    /** Shows a sink the values that match a topic. */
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

    /** How many patterns match a topic. */
    int patterns(TopicName topic) {
        if (owner != null) {
            long begun = grace.epoch();
            try {
                int found = walk.find(topic);
                if (grace.spared(begun)) {
                    return found;
                }
            } catch (RuntimeException e) {
                if (grace.spared(begun)) {
                    throw e;
                }
            }
            announce();
        }
        return walk.find(topic);
    }

    /*
     * The owner of a lookup reads at first as if nothing were reclaimed meanwhile: what it read, it
     * could not trust otherwise, and reads again, announced. So mostly it writes nothing that others
     * look at, and waits for nothing.
     */
    private @Nullable Object read(TopicName topic) {
        if (owner != null) {
            long begun = grace.epoch();
            try {
                Object only = find(topic);
                if (grace.spared(begun)) {
                    return only;
                }
            } catch (RuntimeException e) {
                if (grace.spared(begun)) {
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
     * Reads what matches a topic as the tree is now.
     *
     * @return the value, if there is only one, and only values are asked for; else they are kept
     */
    private @Nullable Object find(TopicName topic) {
        int nodes = walk.find(topic);
        if (nodes == 1) {
            Object filed = tree.nodes.filed(walk.found(0));
            if (!(filed instanceof ValueSet)) {
                return filed;
            }
        }
        for (int i = 0; i < nodes; i++) {
            collect(walk.found(i));
        }
        return null;
    }

    /** Forgets what was read, and can be used for another match. */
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
        grace.announce(announcement);
        announced = true;
    }

    /** Is not used any more. */
    void leave() {
        grace.leave(announcement);
    }

    private void forget() {
        if (count > KEPT) {
            values = new Object[16];
        } else if (count > 0) {
            Arrays.fill(values, 0, count, null);
        }
        count = 0;
    }

    private void collect(int node) {
        Object filed = tree.nodes.filed(node);
        if (filed == null) {
            return;
        }
        int from = count;
        if (filed instanceof ValueSet members) {
            int removals = members.removals();
            @Nullable Object[] cells = members.cells();
            for (int i = 0; i < cells.length; i++) {
                Object value = ValueSet.at(cells, i);
                if (value != null) {
                    put(value);
                }
            }
            if (members.removals() != removals) {
                removeDoubles(from);
            }
        } else {
            put(filed);
        }
    }

    private void removeDoubles(int from) {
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
