package io.mpreg.engine.queue.state;

import io.mpreg.api.queue.ExceptionText;
import io.mpreg.engine.queue.capacity.QueueCapacity;
import io.mpreg.engine.queue.spi.Failures;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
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

    /** The last error of a copy, and the monotonic time at which its first one was noted. */
    private record Note(String error, Optional<ExceptionText> exception, long since) {}

    private final Map<C, Note> errors = new LinkedHashMap<>(0);
    private final Map<C, Failures.Move> moves = new LinkedHashMap<>(0);
    private final QueueCapacity capacity;
    private final QueueStep step;
    private long bytes;

    FailureNotes(QueueCapacity capacity, QueueStep step) {
        this.step = step;
        this.capacity = capacity;
    }

    /** Notes the last error of a copy, without its text if the memory budget is used up. */
    void failed(C copy, String error) {
        Note before = errors.get(copy);
        long since = before == null ? step.now() : before.since;
        if (!tryPut(copy, new Note(shortened(error), Optional.empty(), since))) {
            put(copy, new Note(NOT_KEPT, Optional.empty(), since));
        }
    }

    /** Adds the exception to the last error of a copy, unless the memory budget is used up. */
    void threw(C copy, ExceptionText exception) {
        tryPut(copy, new Note(error(copy), Optional.of(exception), since(copy)));
    }

    private boolean tryPut(C copy, Note note) {
        boolean fits = capacity.tryBookNotes(bytes + size(note));
        if (fits) {
            put(copy, note);
        }
        return fits;
    }

    private void put(C copy, Note note) {
        book(size(note) - size(errors.put(copy, note)));
    }

    private static String shortened(String error) {
        if (error.length() <= MAX_ERROR) {
            return error;
        }
        boolean splitsPair = Character.isHighSurrogate(error.charAt(MAX_ERROR - 2));
        return error.substring(0, MAX_ERROR - (splitsPair ? 2 : 1)) + "…";
    }

    private static int size(@Nullable Note note) {
        if (note == null) {
            return 0;
        }
        return ENTRY_BYTES
                + (note.error.equals(NOT_KEPT) ? 0 : note.error.length() * Character.BYTES)
                + note.exception.map(one -> one.stack().length()).orElse(0);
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
        if (failures.count() > 0 || !failures.error().isEmpty()) {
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
        Note note = errors.isEmpty() ? null : errors.get(copy);
        return note == null ? "" : note.error;
    }

    Optional<ExceptionText> exception(C copy) {
        return Optional.ofNullable(errors.get(copy)).flatMap(Note::exception);
    }

    /** Returns the monotonic time since which a copy has had errors here. It must have one. */
    long since(C copy) {
        return Objects.requireNonNull(errors.get(copy)).since;
    }

    Optional<Failures.Move> move(C copy) {
        return moves.isEmpty() ? Optional.empty() : Optional.ofNullable(moves.get(copy));
    }

    /** Returns a new list of the copies that have a move, in the order in which they got it. */
    List<C> moving() {
        return List.copyOf(moves.keySet());
    }

    /** Returns a view of the copies that have an error, the longest first. */
    Set<C> failing() {
        return errors.keySet();
    }

    /** Returns the failures of a copy as they are stored. */
    Failures stored(C copy, int count, long retryAge) {
        Optional<Failures.Move> move = move(copy);
        return new Failures(count, move.isEmpty() ? retryAge : Long.MAX_VALUE, error(copy), move);
    }
}
