package io.mpreg.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.cli.terminal.Row;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The one line in which {@code mpreg check} names what is wrong. */
class CheckReasonsTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"5 | 1; 2; 3; 4; 5", "6 | 1; 2; 3; 4; 5; and more, see mpreg alert ls"})
    void itSaysWhenItLeavesAlertsOut(int count, String line) {
        List<Row> alerts =
                IntStream.rangeClosed(1, count)
                        .mapToObj(number -> Row.of("message", String.valueOf(number)))
                        .toList();
        assertThat(MonitorCommands.reasons(Row.of("reasons", List.of()), alerts)).isEqualTo(line);
    }

    @Test
    void itNamesWhatHasOneCopyOnly() {
        List<Row> queues =
                Stream.of("mail", "mpreg.rpc.calls", "orders")
                        .map(
                                name ->
                                        Row.of("queue", name)
                                                .with("ready", 0)
                                                .with("unacknowledged", 0)
                                                .with("delayed", 0))
                        .toList();

        assertThat(
                        SingleCopies.note(queues, List.of(Row.of("queues", List.of("orders"))))
                                .orElseThrow())
                .startsWith("One copy only: mail. ");
        assertThat(SingleCopies.note(queues, List.of(Row.of("queues", List.of("mail", "orders")))))
                .isEmpty();
    }
}
