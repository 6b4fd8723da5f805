package io.mpreg.api.spi;

import java.lang.reflect.Method;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The cause for which a call has failed before the body of its method began. The code that knows
 * this notes it in the failure, which carries the note through wrappers and to other threads. A
 * note names its method, so the refusal of a nested call does not count for the caller.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @since 0.5
 */
public enum BeforeBody {
    /** The method's own breaker, bulkhead or inbox, which would refuse any other call too. */
    GUARD,
    /** The method's own {@code @MpregLocked}. Other calls may need other locks. */
    LOCK;

    private static final class Note extends Exception {
        private static final long serialVersionUID = 1L;

        /** Null if the note is withdrawn. */
        transient volatile @Nullable Method method;

        volatile BeforeBody reason = GUARD;

        Note() {
            super("refused before the body of a method", null, false, false);
        }
    }

    /** Notes this cause in the failure of a call, in place of an earlier note. */
    public void note(Throwable failure, Method method) {
        Note note = notes(failure).findFirst().orElse(null);
        if (note == null) {
            note = new Note();
            failure.addSuppressed(note);
        }
        note.reason = this;
        note.method = method;
    }

    /** Withdraws the notes of a failure, because an earlier try or an outer call has begun. */
    public static void withdraw(Throwable failure) {
        notes(failure).forEach(note -> note.method = null);
    }

    /** Returns the cause that has kept a method from beginning; empty if it may have begun. */
    public static Optional<BeforeBody> of(Throwable failure, Method method) {
        return notes(failure)
                .filter(note -> method.equals(note.method))
                .map(note -> note.reason)
                .findFirst();
    }

    private static Stream<Note> notes(Throwable failure) {
        return RootCause.chain(failure).stream()
                .flatMap(cause -> Stream.of(cause.getSuppressed()))
                .filter(Note.class::isInstance)
                .map(Note.class::cast);
    }
}
