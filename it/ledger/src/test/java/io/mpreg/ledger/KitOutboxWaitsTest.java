package io.mpreg.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.agroal.api.AgroalDataSource;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.workflow.Signal;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.test.ClusterNode;
import io.mpreg.test.TestCluster;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.transaction.Transactional;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Signals and events that are committed in time, and leave their outbox too late. */
class KitOutboxWaitsTest {
    private static final Duration TIME = Duration.ofSeconds(30);

    @ApplicationScoped
    static class Desk {
        @Inject MpregClient mpreg;

        @Inject
        @Named("jdbc/shop")
        AgroalDataSource pool;

        @Transactional
        void click(int topics) {
            for (int n = 0; n < topics; n++) {
                mpreg.topics()
                        .publish(
                                Publication.on("clicks." + n)
                                        .payload(n)
                                        .guarantee(Guarantee.AT_LEAST_ONCE));
            }
        }

        /* The rows are those of a server that dies right after the commit. */
        @Transactional
        void approve() throws SQLException {
            mpreg.workflows().signal("signal", Signal.of("approved", String.class), "yes");
            mpreg.topics().publish(Publication.on("approved").payload("yes"));
            try (Connection connection = pool.getConnection();
                    Statement update = connection.createStatement()) {
                assertThat(update.executeUpdate("UPDATE MPREG_OUTBOX SET ORIGIN = 'dead'"))
                        .isEqualTo(2);
            }
        }
    }

    private static TestCluster start(int nodes, String edition) {
        return TestCluster.start(
                nodes,
                Site.applicationKeys(edition, "jdbc/shop"),
                KitOutboxTest.Shop.class,
                Desk.class);
    }

    private static void await(ClusterNode node, String id, Ref awaited) {
        node.client()
                .rpc()
                .submit(
                        RpcRequest.of(Command.of("wait", "mpreg.echo", awaited.within(TIME)))
                                .requestId(id));
    }

    private static WorkflowState state(ClusterNode node, String id) {
        return node.client().rpc().status(id).orElseThrow().state();
    }

    @Test
    void anApplicationThatHasStoppedInOrderHoldsNoTimeOut() {
        try (TestCluster cluster = start(1, "0.5")) {
            ClusterNode node = cluster.nodes().get(0);
            cluster.advance(Duration.ofSeconds(2));
            node.restartWith();
            await(node, "signal", Ref.signal("approved"));
            cluster.advance(TIME.plusSeconds(1));
            assertThat(state(node, "signal").isFinal()).isTrue();
        }
    }

    @Test
    void rowsBehindAFullQueueHoldOnlyTheWaitsThatTheyCouldEnd() {
        try (TestCluster cluster = start(1, "0.5")) {
            ClusterNode node = cluster.nodes().get(0);
            node.client().queues().create(QueueSpec.builder("clicks").maxDepth(1).build());
            node.client().queues().bind(QueueBinding.of("clicks", "clicks.#"));
            node.client().queues().send("clicks", 0);
            await(node, "signal", Ref.signal("approved"));
            await(node, "other", Ref.event("approved.*"));
            await(node, "click", Ref.event("*.119"));
            node.bean(Desk.class).click(120);

            cluster.advance(TIME.plusSeconds(20));
            assertThat(List.of("signal", "other", "click"))
                    .filteredOn(id -> !state(node, id).isFinal())
                    .containsExactly("click");
        }
    }

    @ParameterizedTest
    @CsvSource({"2, 0.5, false", "1, 0.4, true", "2, 0.5, true"})
    void theyCountAndALaterEventDoesNot(int nodes, String edition, boolean allDown)
            throws SQLException {
        // This connection keeps the database while no server runs.
        try (Connection database = DriverManager.getConnection("jdbc:h2:mem:shop");
                TestCluster cluster = start(nodes, edition)) {
            ClusterNode node = cluster.nodes().get(0);
            await(node, "signal", Ref.signal("approved"));
            await(node, "event", Ref.event("approved"));
            await(node, "other", Ref.signal("approved"));
            cluster.advance(Duration.ofSeconds(20));
            node.bean(Desk.class).approve();
            if (allDown) {
                cluster.nodes().forEach(ClusterNode::kill);
            }
            cluster.advance(Duration.ofSeconds(15));
            if (allDown) {
                cluster.nodes().forEach(ClusterNode::restart);
            }
            cluster.advance(Duration.ofSeconds(10));
            node.client().topics().publish(Publication.on("approved").payload("late"));
            cluster.advance(Duration.ofSeconds(10));
            assertThat(state(node, "other").isFinal()).isTrue();
            assertThat(state(node, "event").isFinal()).isFalse();

            cluster.advance(Duration.ofSeconds(30));
            assertThat(List.of(state(node, "signal"), state(node, "event")))
                    .containsOnly(WorkflowState.SUCCEEDED);
            try (Statement query = database.createStatement();
                    ResultSet rows = query.executeQuery("SELECT ID FROM MPREG_OUTBOX")) {
                assertThat(rows.next()).isFalse();
            }
        }
    }
}
