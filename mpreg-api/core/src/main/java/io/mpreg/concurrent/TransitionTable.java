package io.mpreg.concurrent;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The table of a state machine: for a state and an event, the next state and the actions. The
 * machine keeps its state, and carries out the actions.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param <S> the states
 * @param <E> the events
 * @param <A> the actions
 */
public final class TransitionTable<S extends Enum<S>, E extends Enum<E>, A> {

    /**
     * One row of a table.
     *
     * @param <S> the states
     * @param <E> the events
     * @param <A> the actions
     */
    public record Transition<S, E, A>(S from, E event, S to, List<A> actions) {}

    private final List<Transition<S, E, A>> rows;
    private final int events;
    private final @Nullable Transition<S, E, A>[] cells;

    /** Creates a table of at least one row. Two rows for one state and event are refused. */
    @SuppressWarnings("unchecked") // The array stays private.
    public TransitionTable(List<Transition<S, E, A>> rows) {
        this.rows = List.copyOf(rows);
        events = rows.get(0).event.getDeclaringClass().getEnumConstants().length;
        int states = rows.get(0).from.getDeclaringClass().getEnumConstants().length;
        cells = (Transition<S, E, A>[]) new Transition<?, ?, ?>[states * events];
        for (Transition<S, E, A> row : rows) {
            if (find(row.from, row.event) != null) {
                throw new IllegalArgumentException("two rows for " + row.event + " in " + row.from);
            }
            cells[cell(row.from, row.event)] = row;
        }
    }

    /** Returns a row: state, event, next state, actions in order. */
    @SafeVarargs
    @SuppressWarnings("varargs") // The list is a copy.
    public static <S, E, A> Transition<S, E, A> on(S from, E event, S to, A... actions) {
        return new Transition<>(from, event, to, List.of(actions));
    }

    public List<Transition<S, E, A>> rows() {
        return rows;
    }

    /** Returns the row of a state and an event. A missing row is a bug, and throws. */
    public Transition<S, E, A> get(S state, E event) {
        Transition<S, E, A> row = find(state, event);
        if (row == null) {
            throw new IllegalStateException("event " + event + " is not allowed in state " + state);
        }
        return row;
    }

    /** Returns the row of a state and an event, or a row that changes nothing. */
    public Transition<S, E, A> getOrStay(S state, E event) {
        Transition<S, E, A> row = find(state, event);
        return row != null ? row : new Transition<>(state, event, state, List.of());
    }

    private @Nullable Transition<S, E, A> find(S state, E event) {
        return cells[cell(state, event)];
    }

    private int cell(S state, E event) {
        return state.ordinal() * events + event.ordinal();
    }
}
