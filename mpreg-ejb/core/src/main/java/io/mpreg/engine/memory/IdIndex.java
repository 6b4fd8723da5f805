package io.mpreg.engine.memory;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * An index of values that contain their own ids. It takes little more than one reference for a
 * value, where a hash map takes about 40 bytes. Values lie in short sorted blocks, so no choice of
 * ids makes it slow.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @param <V> the type of the values
 */
public final class IdIndex<V> {

    private static final int MAX_BLOCK = 256;

    private final Function<V, String> idOf;

    /** The blocks, each under a lower bound of its ids. The first bound is the empty string. */
    private final NavigableMap<String, List<V>> blocks = new TreeMap<>();

    private int size;

    /** Creates an empty index. The id of a value must never change. */
    public IdIndex(Function<V, String> idOf) {
        this.idOf = idOf;
        blocks.put("", new ArrayList<>(0));
    }

    public synchronized int size() {
        return size;
    }

    /** Returns the value with an id, or null. */
    public synchronized @Nullable V get(String id) {
        List<V> block = blockOf(id).getValue();
        int at = search(block, id);
        return at < 0 ? null : block.get(at);
    }

    /** Adds a value; returns the value that had its id, or null. */
    public synchronized @Nullable V put(V value) {
        String id = idOf.apply(value);
        List<V> block = blockOf(id).getValue();
        int at = search(block, id);
        if (at >= 0) {
            return block.set(at, value);
        }
        block.add(~at, value);
        size++;
        if (block.size() > MAX_BLOCK) {
            List<V> upper = block.subList(MAX_BLOCK / 2, block.size());
            blocks.put(idOf.apply(upper.get(0)), new ArrayList<>(upper));
            upper.clear();
        }
        return null;
    }

    /** Removes and returns the value with an id; null if there is none. */
    public synchronized @Nullable V remove(String id) {
        Map.Entry<String, List<V>> entry = blockOf(id);
        List<V> block = entry.getValue();
        int at = search(block, id);
        if (at < 0) {
            return null;
        }
        if (block.size() == 1 && !entry.getKey().isEmpty()) {
            blocks.remove(entry.getKey());
        }
        size--;
        return block.remove(at);
    }

    /** Removes a value, unless another one has taken its id. */
    public synchronized void removeValue(V value) {
        String id = idOf.apply(value);
        if (value.equals(get(id))) {
            remove(id);
        }
    }

    /** Removes the values that pass a test. The test runs outside the lock, and may block. */
    public void removeIf(Predicate<V> test) {
        values().stream().filter(test).forEach(this::removeValue);
    }

    private synchronized List<V> values() {
        return blocks.values().stream().flatMap(List::stream).toList();
    }

    private Map.Entry<String, List<V>> blockOf(String id) {
        return Objects.requireNonNull(blocks.floorEntry(id));
    }

    /** Returns the index of an id, or else the complement of the index where it belongs. */
    private int search(List<V> block, String id) {
        int low = 0;
        int high = block.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            int order = idOf.apply(block.get(middle)).compareTo(id);
            if (order == 0) {
                return middle;
            } else if (order < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return ~low;
    }
}
