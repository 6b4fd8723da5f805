package io.mpreg.api.cdi.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregConfigException;
import io.mpreg.api.Ulid;
import io.mpreg.api.cdi.config.TransactionSettings;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.queue.QueueMessage;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** The place of the tables, on connections that an application has switched to other schemas. */
@ParameterizedClass
@ValueSource(strings = {"h2", "derby", "postgresql", "mariadb"})
@Tag("external")
class TenantsTest extends TenantFixture {

    TenantsTest(String product) {
        super(product);
    }

    @Test
    void outboxInboxAndClaimsStayWhereTheyWereFound() throws Exception {
        Ulid id = operations.nextId();
        claim("q", "", id);
        String tenant = tenantWithTables();
        switchTo(tenant);

        write(table, operations.send("q", QueueMessage.of(1).orderingKey("k")));
        write(table("shop", "there"), "q", 2);
        run(7, relay(table, Edition.of("0.6")));
        assertThat(claim("q", "", id)).isFalse();
        assertThat(claim("q", "audit", id)).isTrue();
        assertThat(node.delivered).containsExactly("q 1", "q 2");
        assertThat(server.sql("SELECT ID FROM MPREG_INBOX")).as("the tenant's inbox").isEmpty();

        now.addAndGet(Duration.ofHours(2).toMillis());
        purge();
        switchBack();
        assertThat(server.sql("SELECT ID FROM MPREG_OUTBOX")).isEmpty();
        assertThat(server.sql("SELECT RECEIVER FROM MPREG_INBOX")).containsOnly("#relay");
    }

    @Test
    void theRowsOfAnOlderReleaseAreRelayedOnASwitchedConnection() throws Exception {
        write(table, "q", 1);
        asWrittenBy050(table);
        switchTo(tenant());
        drain(relay);
        assertThat(node.delivered).containsExactly("q 1");
    }

    @Test
    void tablesThatAreCreatedOnASwitchedConnectionJoinTheOthers() throws Exception {
        write(table, "q", 1);
        server.sql("DROP TABLE MPREG_OUTBOX");
        switchTo(tenantWithTables());

        assertThatThrownBy(() -> write(table, "q", 2)).isInstanceOf(MpregConfigException.class);
        write(table, "q", 3);
        StepKey key = new StepKey("", "w", false, 0).provisional();
        StepRows steps = new StepRows(database, new StepTable("shop", clock, Duration.ofDays(1)));
        assertThat(steps.begin(call(), key).test(StepOutcome.VOID)).isTrue();

        switchBack();
        assertThat(server.sql("SELECT ID FROM MPREG_OUTBOX")).hasSize(1);
        assertThat(server.sql("SELECT ID FROM MPREG_STEP")).containsExactly(key.id());
    }

    @Test
    void theSchemaOfTheFirstConnectionGetsTheTablesAfterTheMigration() throws Exception {
        Database starting = database(Map.of());
        assertThat(starting.awaitsMigration()).isTrue();
        switchTo(tenantWithTables());

        send(starting);

        switchBack();
        assertThat(server.sql("SELECT ID FROM MPREG_OUTBOX")).hasSize(1);
    }

    @Test
    void aSchemaWhoseNameNeedsQuotesIsFoundOrChosen() throws Exception {
        String odd = schema("Ann's \"Big\" `shop` ?; -- MPREG_INBOX " + unique());
        send(database(Map.of(TransactionSettings.SCHEMA, " " + odd + " ")));
        switchTo(odd);
        send(database(Map.of(TransactionSettings.SCHEMA, " ")));

        assertThat(server.sql("SELECT ID FROM MPREG_OUTBOX")).hasSize(2);
    }

    @Test
    void theCaseOfAChosenSchemaMattersOnlyInADoubt() throws Exception {
        String number = unique();
        schema("Shop" + number);
        Map<String, String> lower = Map.of(TransactionSettings.SCHEMA, "shop" + number);
        send(database(lower));

        schema("SHOP" + number);
        assertThatThrownBy(() -> send(database(lower))).hasMessageContaining("SHOP" + number);
        send(database(Map.of(TransactionSettings.SCHEMA, "Shop" + number)));
        switchTo("Shop" + number);
        assertThat(server.sql("SELECT ID FROM MPREG_OUTBOX")).hasSize(2);
    }

    @Test
    void aChosenSchemaThatDoesNotExistIsLeftToTheMigrationAndThenNamed() throws Exception {
        String name = "later" + unique();
        Database chosen = database(Map.of(TransactionSettings.SCHEMA, name));
        assertThat(chosen.awaitsMigration()).isTrue();
        assertThatThrownBy(() -> send(chosen))
                .isInstanceOf(MpregConfigException.class)
                .hasMessageContainingAll(name, TransactionSettings.SCHEMA, "create it");

        schema(name);
        send(chosen);
    }
}
