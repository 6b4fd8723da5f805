package io.mpreg.engine.queue.state;

import io.mpreg.engine.queue.capacity.QueueCapacity;
import io.mpreg.engine.queue.spi.Failures;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The last errors and the unfinished moves of a queue's copies. Few copies have either, so a copy
 * has no field for them. Guarded by the queue's lock.
 *
 * @param <C> a copy
 */
final class FailureNotes<C> {
    /** The characters of an error that are kept. A dead letter has the whole text. */
    static final int MAX_ERROR = 200;

    /** The approximate heap size of a failed copy's entries here and among the timers. */
    private static final int ENTRY_BYTES = 320;

    private static final String NOT_KEPT = "(not kept, because the node was short of memory)";

    private final Map<C, String> errors = new HashMap<>(0);
    private final Map<C, Failures.Move> moves = new LinkedHashMap<>(0);
    private final QueueCapacity capacity;
    private long bytes;

    FailureNotes(QueueCapacity capacity) {
        this.capacity = capacity;
    }

    /** Notes the last error of a copy, without its text if the memory budget is used up. */
    void failed(C copy, String error) {
        String text = shortened(error);
        String kept = capacity.tryBookNotes(bytes + size(text)) ? text : NOT_KEPT;
        book(size(kept) - size(errors.put(copy, kept)));
    }

    private static String shortened(String error) {
        if (error.length() <= MAX_ERROR) {
            return error;
        }
        boolean splitsPair = Character.isHighSurrogate(error.charAt(MAX_ERROR - 2));
        return error.substring(0, MAX_ERROR - (splitsPair ? 2 : 1)) + "…";
    }

    private static int size(@Nullable String error) {
        if (error == null) {
            return 0;
        }
        return ENTRY_BYTES + (error.equals(NOT_KEPT) ? 0 : error.length() * Character.BYTES);
    }

    private void book(int change) {
        bytes += change;
        capacity.bookNotes(bytes);
    }

    /** Sets or removes the move of a copy. */
    void moving(C copy, Optional<Failures.Move> move) {
        move.ifPresentOrElse(one -> moves.put(copy, one), () -> moves.remove(copy));
    }

    /** Takes the notes of stored failures. */
    void found(C copy, Failures failures) {
        if (!failures.error().isEmpty()) {
            failed(copy, failures.error());
        }
        failures.move().ifPresent(move -> moves.put(copy, move));
    }

    /** Removes the notes of a copy that has ended. */
    void forget(C copy) {
        if (!errors.isEmpty()) {
            book(-size(errors.remove(copy)));
        }
        if (!moves.isEmpty()) {
            moves.remove(copy);
        }
    }

    /** Returns the last error of a copy; empty if it has none. */
    String error(C copy) {
        return errors.isEmpty() ? "" : errors.getOrDefault(copy, "");
    }

    Optional<Failures.Move> move(C copy) {
        return moves.isEmpty() ? Optional.empty() : Optional.ofNullable(moves.get(copy));
    }

    /** Returns a new list of the copies that have a move, in the order in which they got it. */
    List<C> moving() {
        return List.copyOf(moves.keySet());
    }

    /** Returns a new list of the copies that have an error, in no order. */
    List<C> failing() {
        return List.copyOf(errors.keySet());
    }

    /** Returns the failures of a copy as they are stored. */
    Failures stored(C copy, int count, long retryAge) {
        Optional<Failures.Move> move = move(copy);
        return new Failures(count, move.isEmpty() ? retryAge : Long.MAX_VALUE, error(copy), move);
    }
}
