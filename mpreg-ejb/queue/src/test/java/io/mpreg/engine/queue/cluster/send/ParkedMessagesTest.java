package io.mpreg.engine.queue.cluster.send;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.concurrent.TransitionTable.Transition;
import io.mpreg.engine.queue.cluster.send.ParkedMessages.Action;
import io.mpreg.engine.queue.cluster.send.ParkedMessages.Event;
import io.mpreg.engine.queue.cluster.send.ParkedMessages.State;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Checks the rules that every row of the transition table must keep. */
class ParkedMessagesTest {

    private static final List<Transition<State, Event, Action>> TABLE = ParkedMessages.TABLE.rows();

    @Test
    void aMessageLeavesTheStoreOnlyWhenItIsStoredElsewhereOrItsTemporaryQueueHasEnded() {
        assertThat(TABLE)
                .allMatch(
                        row ->
                                row.actions().contains(Action.REMOVE)
                                        == (row.event() == Event.CONFIRMED
                                                || row.event() == Event.TARGET_ENDED));
    }

    @Test
    void theNextBatchWaitsForTheRemovalOfTheLast() {
        assertThat(TABLE)
                .filteredOn(row -> row.actions().contains(Action.FORWARD))
                .allMatch(row -> row.from() == State.READY);
        assertThat(TABLE)
                .filteredOn(row -> row.event() == Event.CONFIRMED)
                .allMatch(row -> row.to() == State.REMOVING);
    }

    @Test
    void exactlyOnePieceOfWorkIsUnderWayUnlessTheMachineIsReady() {
        assertThat(TABLE)
                .allMatch(row -> row.actions().size() == (row.to() == State.READY ? 0 : 1));
    }

    @Test
    void allWorkMayFailWhichStallsTheMessages() {
        for (State busy : EnumSet.complementOf(EnumSet.of(State.READY, State.PAUSED))) {
            assertThat(ParkedMessages.TABLE.get(busy, Event.FAILED))
                    .isEqualTo(
                            new Transition<>(
                                    busy, Event.FAILED, State.PAUSED, List.of(Action.STALL)));
        }
    }

    @Test
    void everyStateIsReachableAndLeadsBack() {
        Set<State> reached = EnumSet.of(State.READY);
        Set<State> leadBack = EnumSet.of(State.READY);
        for (int round = 0; round < State.values().length; round++) {
            TABLE.stream()
                    .filter(row -> reached.contains(row.from()))
                    .forEach(row -> reached.add(row.to()));
            TABLE.stream()
                    .filter(row -> leadBack.contains(row.to()))
                    .forEach(row -> leadBack.add(row.from()));
        }
        assertThat(reached).containsExactly(State.values());
        assertThat(leadBack).containsExactly(State.values());
    }
}
