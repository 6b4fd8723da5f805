package io.mpreg.api.cdi.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.wire.monitor.MonitorReport.Retry;
import io.mpreg.wire.monitor.OutboxState;
import io.mpreg.wire.monitor.OutboxState.Origin;
import java.sql.Statement;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** The figures of an outbox and an operator's retries, on each database. */
@ParameterizedClass
@ValueSource(strings = {"h2", "derby", "postgresql", "mariadb"})
@Tag("external")
class OutboxMonitorTest extends OutboxFixture {
    private final OutboxMonitor monitor = new OutboxMonitor(database, table);

    OutboxMonitorTest(String product) {
        super(product);
    }

    @Test
    void theRowsOfTheApplicationAreCountedByOriginAndRetriedOnce() {
        write(table("shop", "there"), "q", 1);
        writeAtOnce(table, "bad", IntStream.range(0, 210));
        write(table("other", "here"), "bad", 1);
        refuse();
        now.addAndGet(9_000);
        OutboxState first = read();
        assertThat(first.origins())
                .containsExactly(new Origin("here", 0, 210, 0), new Origin("there", 1, 0, 9_000));
        assertThat(first.refusals()).hasSize(OutboxState.MAX_ITEMS);

        monitor.retry(new Retry("one", List.of(first.refusals().get(1).id())));
        OutboxState second = read();
        assertThat(second.total().refused()).isEqualTo(209);
        assertThat(second.refusals()).doesNotContain(first.refusals().get(1));
        assertThat(second.retried()).isEqualTo("one");

        monitor.retry(new Retry("all", List.of()));
        assertThat(read().total()).isEqualTo(new Origin("", 211, 0, 9_000));
        assertThat(database.local(table::countStuck)).as("the other application's row").isOne();

        refuse();
        monitor.retry(new Retry("all", List.of()));
        assertThat(read().total().refused()).isEqualTo(210);
    }

    private OutboxState read() {
        monitor.read();
        return monitor.outbox().orElseThrow();
    }

    private void refuse() {
        database.local(
                connection -> {
                    try (Statement update = connection.createStatement()) {
                        return update.executeUpdate(
                                "UPDATE MPREG_OUTBOX SET REFUSAL = 'no' WHERE DESTINATION = 'SEND bad'");
                    }
                });
    }
}
