package io.mpreg.engine.queue.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Ulid;
import io.mpreg.concurrent.TransitionTable.Transition;
import io.mpreg.engine.queue.spi.DeliveryTerms;
import io.mpreg.engine.queue.spi.StoredHead;
import io.mpreg.engine.queue.state.Copy.Event;
import io.mpreg.engine.queue.state.Copy.State;
import io.mpreg.engine.queue.state.CopyLifecycle.Action;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Checks the rules that every row of the transition table must keep. */
class CopyLifecycleTest {

    private static final List<Transition<State, Event, Action>> TABLE = CopyLifecycle.TABLE.rows();

    private static boolean has(State state, Event event) {
        return TABLE.stream().anyMatch(row -> row.from() == state && row.event() == event);
    }

    @Test
    void eachStateAndEventHasAtMostOneRow() {
        assertThat(TABLE.stream().map(row -> row.from() + " " + row.event()))
                .doesNotHaveDuplicates();
    }

    @Test
    void everyStateIsReachableAndCanBeDiscarded() {
        Set<State> reached = EnumSet.of(State.NEW);
        for (State state : State.values()) {
            reached.addAll(
                    TABLE.stream()
                            .filter(row -> reached.contains(row.from()))
                            .map(Transition::to)
                            .toList());
            assertThat(has(state, Event.DISCARD)).as("%s", state).isEqualTo(state != State.DONE);
        }
        assertThat(reached).containsExactly(State.values());
        assertThat(TABLE).noneMatch(row -> row.from() == State.DONE || row.to() == State.NEW);
    }

    @Test
    void eachRowUndoesItsOldStateAndSetsUpItsNewOne() {
        for (Transition<State, Event, Action> row : TABLE) {
            State from = row.from();
            State to = row.to();
            boolean ends = to.hasEnded();
            expect(row, ends && from != State.NEW && from != State.DEAD, Action.RELEASE);
            expect(
                    row,
                    ends
                            && EnumSet.of(
                                            State.READY,
                                            State.DELIVERED,
                                            State.HELD,
                                            State.BACKOFF,
                                            State.WITHDRAWN)
                                    .contains(from),
                    Action.DEQUEUE,
                    Action.FREE_KEY);
            expect(
                    row,
                    (ends || to == State.WITHDRAWN)
                            && (from == State.SCHEDULED || from == State.BACKOFF),
                    Action.CANCEL_TIMER);
            expect(row, to == State.SCHEDULED || to == State.BACKOFF, Action.SET_TIMER);
            expect(row, to == State.READY, Action.ENQUEUE, Action.REQUEUE);
            expect(row, to == State.AWAY || to == State.UNCLAIMED, Action.PARK);
            expect(row, from == State.AWAY || from == State.UNCLAIMED, Action.UNPARK);
            expect(row, to == State.DEAD, Action.KEEP_DEAD);
            expect(row, row.event() == Event.GIVE_UP, Action.STORE_DEAD);
            expect(
                    row,
                    row.event() == Event.RETRY || row.event() == Event.BACK_OFF,
                    Action.STORE_FAILURES);
            expect(
                    row,
                    to == State.DONE
                            && from != State.AWAY
                            && row.event() != Event.DROP
                            && row.event() != Event.REMOVED,
                    Action.STORE_DONE);
        }
    }

    private static void expect(
            Transition<State, Event, Action> row, boolean needed, Action... oneOf) {
        assertThat(row.actions().stream().filter(List.of(oneOf)::contains))
                .as("%s in %s", List.of(oneOf), row)
                .hasSize(needed ? 1 : 0);
    }

    @Test
    void aMissingRowThrowsAndChangesNothing() {
        QueueState queue = new RandomHistory(1, 1, "").state;
        StoredHead head = new StoredHead(1, new Ulid(1, 1), 0, DeliveryTerms.PLAIN, 1);
        for (State state : State.values()) {
            for (Event event : Event.values()) {
                if (!has(state, event)) {
                    Copy copy = new Copy(1, head, 1, 0, 0);
                    copy.state = state;
                    assertThatThrownBy(() -> queue.copies.fire(copy, event))
                            .hasMessageContaining("not allowed");
                    assertThat(copy.state).isEqualTo(state);
                }
            }
        }
        assertThat(queue.copies.depth()).isZero();
        assertThat(queue.end()).isSameAs(QueueEffects.NONE);
    }
}
