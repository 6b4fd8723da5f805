package io.mpreg.api.cdi.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.wire.monitor.OutboxBacklog;
import io.mpreg.wire.monitor.OutboxSearch;
import io.mpreg.wire.monitor.OutboxSearch.Wait;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The waits that a row may end. */
class AwaitedRowsTest {
    private static final String LONG = "x".repeat(OutboxBacklog.MAX_NAME);

    private static List<String> held(String destination, String... awaited) {
        AwaitedRows rows =
                new AwaitedRows(
                        new OutboxSearch(
                                "id", Stream.of(awaited).map(one -> new Wait(one, 5)).toList()));
        rows.add(destination.substring(0, Math.min(destination.length(), LONG.length())), 5);
        return rows.result().held().stream().map(position -> awaited[position]).toList();
    }

    @Test
    void aPublicationHoldsThePatternsThatMatchIt() {
        assertThat(
                        held(
                                "PUBLISH a.b",
                                "PUBLISH a.c",
                                "PUBLISH a.b",
                                "PUBLISH *.b",
                                "PUBLISH #",
                                "PUBLISH *",
                                "PUBLISH a.b.*",
                                "PUBLISH a.b.#",
                                "CALL a.b"))
                .containsExactly("PUBLISH a.b", "PUBLISH *.b", "PUBLISH #", "PUBLISH a.b.#");
    }

    @Test
    void aCallHoldsItsWorkflowOrAnyIfItNamesNone() {
        String[] awaited = {"CALL w", "CALL w2", "CALL *", "PUBLISH #"};
        assertThat(held("CALL w", awaited)).containsExactly("CALL w");
        assertThat(held("CALL", awaited)).containsExactly("CALL w", "CALL w2", "CALL *");
    }

    @Test
    void aDestinationThatIsCutHoldsTheWaitsThatBeginLikeIt() {
        assertThat(held("CALL " + LONG, "CALL x", "CALL " + LONG)).containsExactly("CALL " + LONG);
        assertThat(
                        held(
                                "PUBLISH a." + LONG + ".z",
                                "PUBLISH a",
                                "PUBLISH b.#",
                                "PUBLISH a.x",
                                "PUBLISH a.*.z",
                                "PUBLISH #.z",
                                "PUBLISH *." + LONG + ".z"))
                .containsExactly("PUBLISH a.*.z", "PUBLISH #.z", "PUBLISH *." + LONG + ".z");
    }
}
