package io.mpreg.network.fabric;

import static io.mpreg.network.fabric.FabricNodes.awaitView;
import static io.mpreg.network.fabric.FabricNodes.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregConfigException;
import io.mpreg.config.NodeConfiguration;
import io.mpreg.network.fabric.FabricNodes.Node;
import io.mpreg.network.fabric.seed.TableSeeds;
import java.io.IOException;
import java.net.URI;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.util.List;
import java.util.Optional;
import org.h2.jdbcx.JdbcConnectionPool;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The three ways to find a cluster, and the mistakes in their keys. */
@Tag("slow")
class JoiningTest {
    private final FabricNodes nodes = new FabricNodes();

    @AfterEach
    void stop() throws IOException {
        nodes.close();
    }

    @Test
    void aSilentSeedIsReportedOnceAndTriedUntilItAnswers() throws Exception {
        LoopbackEndpoint late = nodes.endpoint();
        Node a = nodes.start("a", "seeds=" + late.url());
        awaitView(a);
        eventually(() -> assertThat(a.count("failed-dials")).isGreaterThan(2));
        assertThat(nodes.warnings(late.url()))
                .singleElement()
                .asString()
                .contains("node a keeps trying", "HTTP 404");
        awaitView(a, nodes.start(late, "b"));
    }

    @Test
    void aDnsNameLeadsToTheAdvertisedUrl() throws Exception {
        LoopbackEndpoint first = nodes.endpoint();
        String dns = "dns=localhost:" + first.port();
        awaitView(nodes.start(first, "a", dns), nodes.start("b", dns));
    }

    @Test
    void nodesMeetInATableAndLeaveIt() throws Exception {
        JdbcDataSource database = new JdbcDataSource();
        database.setURL("jdbc:h2:mem:members");
        try (Connection connection = database.getConnection();
                PreparedStatement query = connection.prepareStatement("SCRIPT")) {
            nodes.dataSource = database;
            Node a = nodes.start("a", "data-source=jdbc/x");
            Node b = nodes.start("b", "data-source=jdbc/x");
            awaitView(a, b);
            b.stop();
            StringBuilder dump = new StringBuilder();
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    dump.append(rows.getString(1));
                }
            }
            assertThat(dump).contains(a.endpoint.url()).doesNotContain(b.endpoint.url());
        }
    }

    @Test
    void theTableLeavesNoTimeoutInAPooledConnection() throws Exception {
        JdbcConnectionPool pool = JdbcConnectionPool.create("jdbc:h2:mem:pooled", "", "");
        new TableSeeds("jdbc/x", name -> pool, "shop", URI.create("ws://localhost:1/")).find();
        try (Connection connection = pool.getConnection();
                var next = connection.createStatement()) {
            assertThat(next.getQueryTimeout()).isZero();
        } finally {
            pool.dispose();
        }
    }

    @Test
    void aWrongDataSourceIsNamedAndTheNodeServesAlone() throws Exception {
        awaitView(nodes.start("a", "data-source=jdbc/x"));
        nodes.awaitWarning("mpreg.cluster.data-source = 'jdbc/x' cannot be read");
    }

    @Test
    void anotherClusterIsRefusedOnBothSides() throws Exception {
        Node a = nodes.start("a", "mpreg.node.cluster=east");
        Node b = nodes.start("b", "mpreg.node.cluster=west", a.asSeed());
        eventually(() -> assertThat(b.count("refused")).isGreaterThan(1));
        assertThat(nodes.warnings("node b belongs to cluster 'west' and node a to 'east'"))
                .hasSize(2);
        awaitView(a);
        awaitView(b);
    }

    @Test
    void aWrongAdvertisedUrlIsNamed() throws Exception {
        Node a = nodes.start("a", "failure-timeout=2s");
        String wrong = nodes.endpoint().url();
        nodes.start("b", a.asSeed(), "url=" + wrong);
        nodes.awaitWarning("node b is not reached at " + wrong);
        awaitView(a);
    }

    @Test
    void urlsAreReadAsPeopleTypeThem() {
        assertThat(
                        read(
                                        "seeds",
                                        " A:9080, http://a:9080/ ;WS://a:9080/mpreg/ws\nws://a:9080/mpreg,https://b_1/shop/fabric/,[::1]:80,")
                                .seeds())
                .extracting(URI::toString)
                .containsExactly(
                        "ws://a:9080/mpreg/fabric",
                        "wss://b_1/shop/fabric",
                        "ws://[::1]:80/mpreg/fabric");
        assertThat(read("seeds", " ").isClustered()).isFalse();
        assertThat(read("seeds", "None").isClustered()).isFalse();
        for (String wrong :
                List.of(
                        "a",
                        "tcp://a:1",
                        "a:99999",
                        "a:x",
                        "ws://u:p@a:1",
                        "0.0.0.0:9080",
                        "ws://a:1/mpreg,ws://b:1")) {
            assertThatThrownBy(() -> read("url", wrong))
                    .isInstanceOf(MpregConfigException.class)
                    .hasMessageContaining("mpreg.cluster.url = '" + wrong);
        }
    }

    @Test
    void seedsWithoutAnOwnUrlRefuseTheStart() {
        assertThatThrownBy(() -> nodes.start("a", "url=", "seeds=" + nodes.endpoint().url()))
                .isInstanceOf(MpregConfigException.class)
                .hasMessageContaining("mpreg.cluster.url is missing");
        assertThatThrownBy(() -> nodes.start("a", "url=", "witness=jdbc/x"))
                .hasMessageContainingAll("url is missing", "remove mpreg.cluster.witness");
    }

    private static FabricSettings read(String name, String value) {
        return NodeConfiguration.read(
                        key ->
                                key.equals("mpreg.cluster." + name)
                                        ? Optional.of(value)
                                        : Optional.empty())
                .fabric();
    }
}
