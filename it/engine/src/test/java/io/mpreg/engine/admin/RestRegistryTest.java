package io.mpreg.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.cluster.spi.ReleaseLevel;
import io.mpreg.engine.node.LocalNode;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The registry as an operator sees and repairs it. */
@Tag("slow")
class RestRegistryTest extends RestFixture {

    private RestObject change(int status, String line) {
        return nodes.blocking(() -> send(status, line));
    }

    private void cluster(String... ids) {
        start(ids);
        nodes.settle();
        pass(5_000);
    }

    private List<String> states() {
        return get("/cluster/registry").rows("nodes").stream()
                .map(node -> node.text("node") + " " + node.text("state"))
                .toList();
    }

    @Test
    void aLostNodeAndItsQueuesRaiseAlertsUntilItIsForgotten() {
        cluster("a", "b", "c");
        at = "c";
        change(201, "PUT /queues/mail");
        at = "a";
        change(409, "DELETE /nodes/c");
        nodes.kill("c");
        pass(30_000);
        assertThat(states()).containsExactly("a CURRENT", "b CURRENT", "c AWAY");
        assertThat(column("/nodes", "standing")).containsExactly("CURRENT", "CURRENT", "AWAY");
        assertThat(column("/alerts", "alert"))
                .containsExactlyInAnyOrder("member_missing", "owner_missing");
        assertThat(scrape()).contains("mpreg_ownerless_queues 1", "mpreg_nodes_away 1");

        nodes.stop("b");
        nodes.start("b").advance(Duration.ofSeconds(30));
        assertThat(nodes.node("b").missingMembers()).as("after a restart").containsExactly("c");

        assertThat(change(200, "DELETE /nodes/c")).containsEntry("emptied", List.of("mail"));
        pass(30_000);
        assertThat(column("/alerts", "alert")).isEmpty();
        assertThat(states()).containsExactly("a CURRENT", "b CURRENT");
        change(404, "DELETE /nodes/c");
    }

    @Test
    void aNodeIsSafeToStopOnlyWhileItsGroupsKeepTheirMajority() {
        cluster("a", "b", "c");
        change(201, "PUT /queues/mail {'replicas':3}");
        pass(5_000);
        assertThat(get("/safe-to-stop")).containsEntry("node", "a");
        send(404, "GET /safe-to-stop?node=x");

        nodes.stop("c");
        pass(500);
        assertThat(send(503, "GET /safe-to-stop?node=b").text("detail"))
                .contains("would lose its majority");

        nodes.start("c");
        pass(15_000);
        get("/safe-to-stop?node=b");
    }

    @Test
    void theSeatsOfTheRegistryAreNoReasonToStay() {
        cluster("a", "b");
        get("/safe-to-stop");
    }

    @Test
    void aLostMajorityIsReportedAndRecoveredAfterADryRun() {
        cluster("a", "b", "c");
        change(201, "PUT /queues/mail {'replicas':3}");
        pass(5_000);
        nodes.kill("b");
        nodes.kill("c");
        pass(30_000);
        assertThat(only("/replicas")).containsEntry("behind", List.of("b", "c"));
        assertThat(send(503, "GET /safe-to-stop").text("detail"))
                .contains("the registry has no leader", "; group ");
        assertThat(column("/alerts", "alert"))
                .contains("not_current", "registry_leader_missing", "leader_missing");
        assertThat(get("/health").list("reasons").toString()).contains("is not current", "[b, c]");
        assertThat(scrape())
                .contains(
                        "mpreg_node_current 0",
                        "mpreg_registry_has_leader 0",
                        "mpreg_leaderless_groups 1");

        RestObject plan = change(200, "POST /cluster/recover {'dryRun':true}");
        assertThat(plan.row("registry")).containsEntry("absent", List.of("b", "c"));
        assertThat(plan.rows("groups").get(0))
                .containsEntry("source", "a")
                .containsEntry("queues", List.of("mail"));
        assertThat(get("/cluster/registry")).containsEntry("current", false);

        assertThat(change(200, "POST /cluster/recover")).containsEntry("recovered", true);
        pass(5_000);
        assertThat(get("/cluster/registry"))
                .containsEntry("current", true)
                .containsEntry("leader", "a");
        change(200, "POST /queues/mail/messages {'payload':1}");
    }

    @Test
    void repliesAndHealthSayWhichDefinitionsAreProvisional() {
        cluster("a", "b");
        assertThat(connect("a", "'op':'queue.create','queue':'old'").toString())
                .contains("created")
                .doesNotContain("provisional");
        nodes.kill("b");
        pass(30_000);
        assertThat(
                        connect(
                                "a",
                                "'op':'queue.create','queue':'new'",
                                "'op':'queue.configure','queue':'new','maxRetries':1",
                                "'op':'queue.bind','queue':'new','patterns':['x']",
                                "'op':'queue.consume','queue':'new'",
                                "'op':'queue.send','queue':'implicit','payload':1",
                                "'op':'subscribe','patterns':['x'],'durable':'d','persistent':true"))
                .hasSize(6)
                .allMatch(reply -> reply.contains("\"provisional\":true"));
        assertThat(connect("a", "'op':'queue.send','queue':'old','payload':1").toString())
                .contains("messageId")
                .doesNotContain("provisional");
        change(201, "PUT /queues/rest");
        change(200, "POST /queues/rest/messages {'payload':1}");
        pass(20_000);
        assertThat(get("/health").list("reasons").toString()).contains("Provisional definitions");
        assertThat(column("/alerts", "alert")).contains("provisional_definitions");
    }

    @Test
    void aNodeWhoseIdIsTakenRaisesAnAlertAndIsNotReady() {
        cluster("a");
        nodes.network().takeId("a");
        pass(20_000);
        assertThat(column("/alerts", "alert")).containsExactly("id_taken");
        assertThat(scrape()).contains("mpreg_node_id_taken 1");
        assertThat(nodes.node("a").isReady()).isFalse();
    }

    @Test
    void theReleaseLevelIsShownAndARefusedNodeRaisesAnAlertWhileItRuns() {
        cluster("a");
        nodes.network().installRelease(ReleaseLevel.PREVIOUS, "old");
        nodes.launch("old");
        pass(20_000);
        assertThat(get("/cluster/registry").text("level"))
                .isEqualTo(ReleaseLevel.CURRENT.toString());
        assertThat(column("/alerts", "alert")).containsExactly("node_refused");
        assertThat(get("/alerts").toString()).contains("stop node 'old', upgrade it");

        nodes.kill("old");
        pass(60_000);
        assertThat(column("/alerts", "alert")).isEmpty();
    }

    @Test
    void aNodeIsReadyOnceItHasBeenCurrent() {
        cluster("a", "b", "c");
        List.of("a", "b", "c").forEach(nodes::kill);
        LocalNode first = nodes.start(nodes.network().group("a"));
        pass(30_000);
        assertThat(first.isReady()).isFalse();
        nodes.start(nodes.network().group("b"));
        pass(30_000);
        assertThat(first.isReady()).isTrue();
    }
}
