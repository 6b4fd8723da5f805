package io.mpreg.concurrent;

import static io.mpreg.concurrent.TransitionTable.on;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class TransitionTableTest {

    private enum Door {
        SHUT,
        OPEN
    }

    private enum Event {
        PUSH,
        PULL,
        KNOCK
    }

    private final TransitionTable<Door, Event, String> table =
            new TransitionTable<>(
                    List.of(
                            on(Door.SHUT, Event.PUSH, Door.OPEN, "creak", "ring"),
                            on(Door.SHUT, Event.KNOCK, Door.SHUT, "echo"),
                            on(Door.OPEN, Event.PUSH, Door.OPEN),
                            on(Door.OPEN, Event.PULL, Door.SHUT)));

    @Test
    void eachRowIsFoundByItsStateAndEvent() {
        assertThat(table.rows())
                .hasSize(4)
                .allMatch(row -> row.equals(table.get(row.from(), row.event())))
                .allMatch(row -> row.equals(table.getOrStay(row.from(), row.event())));
    }

    @Test
    void aMissingRowThrowsOrChangesNothingAsTheMachineChooses() {
        assertThatThrownBy(() -> table.get(Door.OPEN, Event.KNOCK))
                .hasMessage("event KNOCK is not allowed in state OPEN");
        assertThat(table.getOrStay(Door.OPEN, Event.KNOCK))
                .isEqualTo(on(Door.OPEN, Event.KNOCK, Door.OPEN));
    }

    @Test
    void twoRowsForOneStateAndEventAreRefused() {
        assertThatThrownBy(
                        () ->
                                new TransitionTable<Door, Event, String>(
                                        List.of(
                                                on(Door.SHUT, Event.PUSH, Door.OPEN),
                                                on(Door.SHUT, Event.PUSH, Door.SHUT))))
                .hasMessage("two rows for PUSH in SHUT");
    }
}
