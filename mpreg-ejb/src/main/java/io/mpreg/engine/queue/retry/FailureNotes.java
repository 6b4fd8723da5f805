package io.mpreg.engine.queue.retry;

import io.mpreg.engine.queue.spi.Failures;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The last errors and the unfinished moves of a queue's copies. Few copies have either, so a copy
 * has no field for them. Guarded by the queue's lock.
 *
 * @param <C> a copy
 */
public final class FailureNotes<C> {
    /** The characters of an error that are kept. A dead letter has the whole text. */
    public static final int MAX_ERROR = 200;

    private final Map<C, String> errors = new HashMap<>(0);
    private final Map<C, Failures.Move> moves = new LinkedHashMap<>(0);

    public void failed(C copy, String error) {
        if (error.length() <= MAX_ERROR) {
            errors.put(copy, error);
        } else {
            boolean splitsPair = Character.isHighSurrogate(error.charAt(MAX_ERROR - 2));
            errors.put(copy, error.substring(0, MAX_ERROR - (splitsPair ? 2 : 1)) + "…");
        }
    }

    /** Sets or removes the move of a copy. */
    public void moving(C copy, Optional<Failures.Move> move) {
        move.ifPresentOrElse(one -> moves.put(copy, one), () -> moves.remove(copy));
    }

    /** Takes the notes of stored failures. */
    public void found(C copy, Failures failures) {
        if (!failures.error().isEmpty()) {
            errors.put(copy, failures.error());
        }
        failures.move().ifPresent(move -> moves.put(copy, move));
    }

    /** Removes the notes of a copy that has ended. */
    public void forget(C copy) {
        if (!errors.isEmpty()) {
            errors.remove(copy);
        }
        if (!moves.isEmpty()) {
            moves.remove(copy);
        }
    }

    /** Returns the last error of a copy; empty if it has none. */
    public String error(C copy) {
        return errors.isEmpty() ? "" : errors.getOrDefault(copy, "");
    }

    public Optional<Failures.Move> move(C copy) {
        return moves.isEmpty() ? Optional.empty() : Optional.ofNullable(moves.get(copy));
    }

    /** Returns a new list of the copies that have a move, in the order in which they got it. */
    public List<C> moving() {
        return List.copyOf(moves.keySet());
    }

    /** Returns a new list of the copies that have an error, in no order. */
    public List<C> failing() {
        return List.copyOf(errors.keySet());
    }

    /** Returns the failures of a copy as they are stored. */
    public Failures stored(C copy, int count, long retryAge) {
        Optional<Failures.Move> move = move(copy);
        return new Failures(count, move.isEmpty() ? retryAge : Long.MAX_VALUE, error(copy), move);
    }
}
