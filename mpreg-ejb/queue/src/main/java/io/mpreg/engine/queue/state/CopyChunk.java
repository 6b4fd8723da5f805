package io.mpreg.engine.queue.state;

import io.mpreg.engine.queue.spi.BrowsePosition;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The next copies of a queue in the order of browsing, merged from sorted runs. It looks at a
 * bounded number of each run, so one step is short however deep the queue is.
 *
 * @param <C> a copy
 */
public final class CopyChunk<C> {
    /** The number of positions of one run at which the chunk ends. */
    public static final int POSITIONS = 256;

    private final TreeMap<BrowsePosition, C> found = new TreeMap<>();
    private final BinaryOperator<C> preferred;
    private @Nullable BrowsePosition end;

    /** Creates an empty chunk, with the choice between two copies at one position. */
    public CopyChunk(BinaryOperator<C> preferred) {
        this.preferred = preferred;
    }

    /**
     * Begins a run, whose test takes each position and returns false for the first beyond the
     * chunk.
     */
    public Predicate<BrowsePosition> run() {
        return new Predicate<>() {
            private BrowsePosition last = BrowsePosition.START;
            private int seen;

            @Override
            public boolean test(BrowsePosition position) {
                if (end != null && position.compareTo(end) > 0) {
                    return false;
                }
                if (!position.equals(last) && seen++ == POSITIONS) {
                    end = last;
                    return false;
                }
                last = position;
                return true;
            }
        };
    }

    public void add(BrowsePosition position, C copy) {
        found.merge(position, copy, preferred);
    }

    /** Returns the copies in their order. There may be none, although more follow. */
    public Map<BrowsePosition, C> copies() {
        return end == null ? found : found.headMap(end, true);
    }

    /** Returns the position behind which the next chunk begins; empty if this one is the last. */
    public Optional<BrowsePosition> end() {
        return Optional.ofNullable(end);
    }
}
