package io.mpreg.api.rpc;

import io.mpreg.api.Value;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The results of the first levels of a request. The maps of all levels share one list, so that a
 * thousand levels need the memory of one.
 *
 * <p><b>Threads.</b> Immutable to its users, even while another level is appended.
 */
final class AccumulatedResults extends AbstractMap<String, Value> {

    private final Log log;
    private final int size;

    private AccumulatedResults(Log log, int size) {
        this.log = log;
        this.size = size;
    }

    /** The entries of all levels, in order; append-only. */
    private static final class Log {

        // Guarded by this.
        private final List<Entry<String, Value>> entries = new ArrayList<>();
        private final Map<String, Integer> places = new HashMap<>();

        private void add(Map<String, Value> more) {
            more.forEach(
                    (name, value) -> {
                        places.put(name, entries.size());
                        entries.add(Map.entry(name, value));
                    });
        }
    }

    static AccumulatedResults of(Map<String, Value> first) {
        Log log = new Log();
        log.add(first);
        return new AccumulatedResults(log, first.size());
    }

    /** Returns these results plus those of one more level, whose names are new. */
    AccumulatedResults and(Map<String, Value> more) {
        synchronized (log) {
            if (log.entries.size() == size) {
                log.add(more);
                return new AccumulatedResults(log, size + more.size());
            }
        }
        AccumulatedResults copy = of(this);
        return copy.and(more);
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public boolean containsKey(@Nullable Object name) {
        return get(name) != null;
    }

    @Override
    public @Nullable Value get(@Nullable Object name) {
        synchronized (log) {
            Integer place = log.places.get(name);
            return place == null || place >= size ? null : log.entries.get(place).getValue();
        }
    }

    @Override
    public Set<Entry<String, Value>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public int size() {
                return size;
            }

            @Override
            public Iterator<Entry<String, Value>> iterator() {
                return new Entries();
            }
        };
    }

    private final class Entries implements Iterator<Entry<String, Value>> {

        private int next;

        @Override
        public boolean hasNext() {
            return next < size;
        }

        @Override
        public Entry<String, Value> next() {
            if (next >= size) {
                throw new NoSuchElementException();
            }
            synchronized (log) {
                return log.entries.get(next++);
            }
        }
    }
}
