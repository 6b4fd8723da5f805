package io.mpreg.api.cdi.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Ulid;
import io.mpreg.api.cdi.config.TransactionSettings;
import io.mpreg.api.cdi.outbox.dialect.Dialect;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.monitor.HealthStatus;
import io.mpreg.api.monitor.MonitorReading;
import io.mpreg.api.queue.QueueMessage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** The rows that an earlier release has written to a tenant's schema. */
@ParameterizedClass
@ValueSource(strings = {"h2", "derby", "postgresql", "mariadb"})
@Tag("external")
class StrandedRowsTest extends TenantFixture {

    private static final long OVERDUE_MS = 121_000;

    /** The other tests' schemas have rows of the usual name. */
    private final OutboxTable own = table("tenants" + unique() + "x", "here");

    private final InboxRows rows = new InboxRows(database, inbox);
    private final OutboxMonitor monitor =
            new OutboxMonitor(
                    database,
                    own,
                    new RowsInMemory(false, new OwnerCommits()),
                    new OutboxSearcher(database, own, Runnable::run),
                    reading -> reading,
                    Edition.DEFAULT,
                    Optional::empty);
    private String tenant;

    StrandedRowsTest(String product) {
        super(product);
    }

    @BeforeEach
    void addTenant() throws Exception {
        tables.stranded().lookFor(own);
        tenant = tenantWithTables();
    }

    /** Runs work with plain names in the tenant's schema, as 0.5.0 did. */
    private void inTenant(Database.Work<?> work) throws Exception {
        switchTo(tenant);
        try (Connection connection = server.pool.call()) {
            work.run(connection);
        }
        switchBack();
    }

    private void strand(OutboxTable writer, int value) throws Exception {
        RowBody row = body(operations.send("q", QueueMessage.of(value)));
        inTenant(connection -> writer.insert(connection, caller, row));
    }

    private MonitorReading readLater() {
        now.addAndGet(OVERDUE_MS);
        return monitor.read();
    }

    @Test
    void theyRaiseAnAlertAndCountAsDoneUntilTheManualsStatementsHaveMovedThem() throws Exception {
        Ulid other = operations.nextId();
        InboxKey done = new InboxKey("q", "", operations.nextId());
        StepTable stepTable = new StepTable("shop", clock, Duration.ofDays(1));
        StepRows steps = new StepRows(database, stepTable);
        StepKey step = new StepKey("", "w", false, 0).provisional();
        strand(own, 1);
        strand(own, 2);
        inTenant(connection -> claim(connection, done));
        inTenant(
                connection ->
                        stepTable.insert(
                                new RowWriter(connection, Dialect.of(connection)),
                                step,
                                StepOutcome.UNDONE));
        now.addAndGet(OVERDUE_MS);

        assertThat(rows.claim(call()).add(done)).isFalse();
        // As the consumer's rollback does.
        server.sql("DELETE FROM MPREG_INBOX");
        assertThat(rows.claim(call()).addAll(List.of(done))).isFalse();
        server.sql("DELETE FROM MPREG_INBOX");
        assertThat(rows.claim(call()).add(new InboxKey("q", "", other))).isTrue();
        assertThat(steps.find(step)).contains(StepOutcome.UNDONE);
        MonitorReading reading = monitor.read();
        assertThat(reading.status()).isEqualTo(HealthStatus.DEGRADED);
        assertThat(reading.message())
                .contains("2 in " + quoted(tenant) + ".MPREG_OUTBOX", "#stranded-rows");

        String manual = Files.readString(Path.of("../../docs/how-to/transactions.md"));
        String script = manual.split("### Stranded rows")[1].split("```(sql)?")[1];
        for (String sql : script.strip().split(";")) {
            server.sql(sql.replace("acme.", quoted(tenant) + "."));
        }
        assertThat(readLater().status()).isEqualTo(HealthStatus.HEALTHY);
        drain(relay(own));
        assertThat(node.delivered).containsExactly("q 1", "q 2");
        assertThat(rows.claim(call()).add(done)).isFalse();
        assertThat(steps.find(step)).contains(StepOutcome.UNDONE);
    }

    @Test
    void theRowsAndTheInboxOfAnotherDeploymentDoNotCount() throws Exception {
        InboxKey theirs = new InboxKey("q", "", operations.nextId());
        inTenant(connection -> claim(connection, theirs));
        strand(table("other", "here"), 1);
        assertThat(readLater().status()).isEqualTo(HealthStatus.HEALTHY);
        strand(own, 2);
        now.addAndGet(PAST_TAKEOVER_MS);
        assertThat(monitor.read().status()).as("not overdue").isEqualTo(HealthStatus.HEALTHY);

        now.addAndGet(OVERDUE_MS);
        Database there = database(Map.of(TransactionSettings.SCHEMA, tenant));
        RelayClaim claim = new RelayClaim(there, clock, "x", new WriterRows(there, List::of, "x"));
        claim.look(0);
        claim.take(RelayClaim.State.OWNER, 0);
        assertThat(monitor.read().status()).as("with a relay").isEqualTo(HealthStatus.HEALTHY);
        assertThat(rows.claim(call()).add(theirs)).isTrue();

        assertThat(readLater().status()).as("without one").isEqualTo(HealthStatus.DEGRADED);
    }
}
