package io.mpreg.engine.journal.log;

import static java.util.Objects.requireNonNull;

import io.mpreg.engine.journal.segment.RecordFormat;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/**
 * The new positions of recently moved records.
 *
 * <p><b>Threads.</b> Guarded by the journal's lock.
 */
final class MovedPositions {

    /** The minimum number of further moves for which an old position stays usable. */
    static final int MOVES = 262_144;

    private final Map<Long, Moves> moves = new HashMap<>();
    private final Deque<Long> order = new ArrayDeque<>();
    private int records;

    /** Records a move. Moves from one segment must come in offset order. */
    void put(long from, long to) {
        Moves segment =
                moves.computeIfAbsent(
                        RecordFormat.segment(from),
                        number -> {
                            order.addLast(number);
                            return new Moves();
                        });
        segment.add(RecordFormat.offset(from), to);
        records++;
        while (records - requireNonNull(moves.get(order.getFirst())).count > MOVES) {
            records -= requireNonNull(moves.remove(order.removeFirst())).count;
        }
    }

    /** Returns a record's current position, or the argument if no move is known. */
    long resolve(long position) {
        long at = position;
        while (true) {
            Moves segment = moves.get(RecordFormat.segment(at));
            int index = segment == null ? -1 : segment.find(RecordFormat.offset(at));
            if (segment == null || index < 0) {
                return at;
            }
            at = segment.to[index];
        }
    }

    private static final class Moves {
        private int[] from = new int[64];
        private long[] to = new long[64];
        private int count;

        void add(int offset, long position) {
            if (count == from.length) {
                from = Arrays.copyOf(from, count * 2);
                to = Arrays.copyOf(to, count * 2);
            }
            from[count] = offset;
            to[count++] = position;
        }

        int find(int offset) {
            return Arrays.binarySearch(from, 0, count, offset);
        }
    }
}
