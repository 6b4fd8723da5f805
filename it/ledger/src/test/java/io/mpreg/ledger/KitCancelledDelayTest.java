package io.mpreg.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.agroal.api.AgroalDataSource;
import io.mpreg.api.MpregClient;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.test.ClusterNode;
import io.mpreg.test.TestCluster;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.transaction.Transactional;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Cancellations that are committed within a delay, and leave their outbox after it. */
class KitCancelledDelayTest {
    private static final Duration DELAY = Duration.ofSeconds(20);

    @ApplicationScoped
    static class Desk {
        @Inject MpregClient mpreg;

        @Inject
        @Named("jdbc/shop")
        AgroalDataSource pool;

        void order(String id) {
            mpreg.rpc()
                    .submit(
                            RpcRequest.of(Command.of("ship", "mpreg.echo", id).delay(DELAY))
                                    .requestId(id));
        }

        /* The row is that of a server that dies right after the commit. */
        @Transactional
        void cancel(String id) throws SQLException {
            mpreg.rpc().cancel(id);
            try (Connection connection = pool.getConnection();
                    Statement update = connection.createStatement()) {
                assertThat(update.executeUpdate("UPDATE MPREG_OUTBOX SET ORIGIN = 'dead'")).isOne();
            }
        }
    }

    private static TestCluster start(int nodes, String edition) {
        Map<String, String> keys = new HashMap<>(Site.applicationKeys(edition, "jdbc/shop"));
        keys.put("mpreg.queue.replicas", "auto");
        return TestCluster.start(nodes, keys, KitOutboxTest.Shop.class, Desk.class);
    }

    private static WorkflowState state(TestCluster cluster, String id) {
        return cluster.client().rpc().status(id).orElseThrow().state();
    }

    @ParameterizedTest
    @CsvSource({"1, false", "3, false", "1, true"})
    void theStepDoesNotBegin(int nodes, boolean allDown) throws SQLException {
        // This connection keeps the database while no server runs.
        try (Connection database = DriverManager.getConnection("jdbc:h2:mem:shop");
                TestCluster cluster = start(nodes, "0.6")) {
            Desk desk = cluster.nodes().get(0).bean(Desk.class);
            List.of("cancelled", "kept").forEach(desk::order);
            cluster.advance(DELAY.minusSeconds(1));
            desk.cancel("cancelled");
            if (allDown) {
                cluster.nodes().forEach(ClusterNode::kill);
                cluster.advance(Duration.ofSeconds(5));
                cluster.nodes().forEach(ClusterNode::restart);
            }

            cluster.advance(Duration.ofSeconds(allDown ? 10 : 2));
            assertThat(state(cluster, "kept")).isEqualTo(WorkflowState.SUCCEEDED);
            cluster.advance(Duration.ofSeconds(80));
            assertThat(state(cluster, "cancelled")).isEqualTo(WorkflowState.CANCELLED);
            assertThat(database.isClosed()).isFalse();
        }
    }

    @Test
    void aDelayEndsOnTimeWhileNothingIsCancelled() {
        try (TestCluster cluster = start(1, "0.6")) {
            cluster.nodes().get(0).bean(Desk.class).order("kept");
            cluster.advance(DELAY);
            assertThat(state(cluster, "kept")).isEqualTo(WorkflowState.SUCCEEDED);
        }
    }
}
