package io.mpreg.api.cdi.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.cdi.config.TransactionSettings;
import io.mpreg.api.cdi.outbox.dialect.Dialect;
import io.mpreg.api.queue.QueueMessage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.Map;
import liquibase.Liquibase;
import liquibase.Scope;
import liquibase.database.jvm.JdbcConnection;
import liquibase.resource.ClassLoaderResourceAccessor;
import liquibase.resource.CompositeResourceAccessor;
import liquibase.resource.DirectoryResourceAccessor;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** The scripts as migrations of Flyway and Liquibase. */
@ParameterizedClass
@ValueSource(strings = {"h2", "postgresql", "mariadb"})
@Tag("external")
class MigrationToolsTest extends OutboxFixture {

    @TempDir Path migrations;

    MigrationToolsTest(String product) {
        super(product);
    }

    @Test
    void flywayRunsACopyOfTheScript() throws Exception {
        try (Connection connection = server.connect()) {
            Files.writeString(migrations.resolve("V1__mpreg.sql"), Dialect.of(connection).ddl());
        }
        Flyway.configure()
                .dataSource(server.url, null, null)
                .locations("filesystem:" + migrations)
                .load()
                .migrate();
        assertAllTablesWork();
    }

    @Test
    void liquibaseRunsTheScriptInTheJar() throws Exception {
        try (Connection connection = server.connect()) {
            Files.writeString(
                    migrations.resolve("changes.yaml"),
                    """
                    databaseChangeLog:
                      - changeSet:
                          id: mpreg
                          author: shop
                          changes:
                            - sqlFile:
                                path: %s
                    """
                            .formatted(Dialect.of(connection).script()));
            var files =
                    new CompositeResourceAccessor(
                            new DirectoryResourceAccessor(migrations),
                            new ClassLoaderResourceAccessor());
            // It would report its use over the network.
            Scope.child(
                    Map.of("liquibase.analytics.enabled", false),
                    () ->
                            new Liquibase("changes.yaml", files, new JdbcConnection(connection))
                                    .update());
        }
        assertAllTablesWork();
    }

    private void assertAllTablesWork() {
        Database migrated = database(Map.of(TransactionSettings.CREATE_TABLES, "false"));
        RowBody row = body(operations.send("q", QueueMessage.of(1)));
        migrated.joined(connection -> table.insert(connection, caller, row));
        StepRows steps = new StepRows(migrated, new StepTable("shop", clock, Duration.ofDays(1)));
        StepKey key = new StepKey("", "w", false, 0).provisional();

        assertThat(steps.insert(call(), key, StepOutcome.VOID)).isTrue();
        drain(relay);
        assertThat(node.delivered).containsExactly("q 1");
    }
}
