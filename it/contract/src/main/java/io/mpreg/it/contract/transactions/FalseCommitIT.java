package io.mpreg.it.contract.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.it.probe.asynchronous.AsynchronousBean;
import java.io.IOException;
import java.util.List;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.postgresql.xa.PGXADataSource;

/**
 * Work that looks done and is not, with {@code JOIN} alone: PostgreSQL has rolled it back or was
 * lost in its commit, or another thread has yet to run it.
 */
@Tag("external")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
public class FalseCommitIT extends NodeFixture {

    private static final TestDatabase DATABASE = PostgresqlIT.DATABASE;
    private static final Probe PROBE = new Probe("probe");
    private static final List<Probe> PROBES = List.of(PROBE, new Probe("xa"));

    @Deployment(name = "probe", order = 2, testable = false)
    public static WebArchive probe() {
        return Deployments.shared("probe", DATABASE, Deployments.JOIN)
                .addPackage(AsynchronousBean.class.getPackage());
    }

    @Deployment(name = "xa", order = 3, testable = false)
    public static WebArchive xa() {
        return Deployments.shared(
                "xa",
                new TestDatabase(PGXADataSource.class, DATABASE.url(), DATABASE.user()),
                Deployments.JOIN);
    }

    @Test
    void aSenderThatCatchesAnSqlErrorFailsToCommitAndSendsNothing() {
        for (Probe probe : PROBES) {
            for (String by : List.of("annotation", "ejb", "user")) {
                Probe.Outcome outcome = probe.run(by, id, "send persist flush catch-sql-error");
                flush(probe);

                assertThat(outcome.failure()).as(probe + by).contains("has aborted");
                assertThat(List.of(sent(id), DATABASE.rows(id))).as(probe + by).containsOnly(0L);
            }
        }
    }

    @Test
    void aConsumerThatCatchesAnSqlErrorGetsItsMessageAgain() {
        for (String queue : List.of("annotation", "ejb", "requires-new", "ejb-void")) {
            client.queues().send(queue, id + queue + "|persist flush catch-sql-error|persist");
            awaitEmpty(queue);

            assertThat(DATABASE.rows(id + queue)).as(queue).isOne();
        }
    }

    /* Last, because WildFly keeps a broken connection in its pool. */
    @Test
    @Order(Integer.MAX_VALUE)
    void aCommitThatLosesItsConnectionReleasesNoMessage() throws IOException {
        DATABASE.execute(
                """
                CREATE TABLE probe_fatal (id INT);
                CREATE FUNCTION probe_die() RETURNS trigger LANGUAGE plpgsql
                  AS 'BEGIN PERFORM pg_terminate_backend(pg_backend_pid()); RETURN NULL; END';
                CREATE CONSTRAINT TRIGGER probe_in_commit AFTER INSERT ON probe_fatal
                  INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION probe_die()
                """);
        for (Probe probe : PROBES) {
            Probe.Outcome outcome = probe.run("user", id, "send persist die-in-commit");
            flush(probe);

            assertThat(outcome.completed()).isEqualTo("send persist die-in-commit");
            assertThat(outcome.failure()).as("%s", probe).isNotEmpty();
            assertThat(List.of(sent(id), DATABASE.rows(id))).as("%s", probe).containsOnly(0L);
        }
        assertThat(serverLog()).anyMatch(line -> line.contains("has the outcome UNKNOWN"));
    }

    @Test
    void aDatabaseThatShutsDownCostsAConsumerNoAttempt() {
        DATABASE.execute("CREATE SEQUENCE probe_shutdowns");
        client.queues().send("annotation", id + "|shut-down-three-times persist");
        awaitEmpty("annotation");

        assertThat(DATABASE.rows(id)).isOne();
    }

    @Test
    void anAsynchronousConsumerAcknowledgesOnlyWorkThatHasCommitted() {
        for (String queue : List.of("concurrency", "fault-tolerance", "ejb-void", "ejb-future")) {
            for (String failure : List.of("throw", "persist-too-long")) {
                String job = newId();
                client.queues().send(queue, job + "|persist " + failure + "|persist persist");
                awaitEmpty(queue);

                assertThat(DATABASE.rows(job)).as(queue + " " + failure).isEqualTo(2);
            }
        }
    }
}
