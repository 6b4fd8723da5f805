package io.mpreg.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.node.NodeDisks;
import io.mpreg.engine.node.SimulatedNodes;
import io.mpreg.engine.witness.SimulatedDatabase;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A pair as an operator watches, restarts and repairs it. */
@Tag("slow")
class RestPairTest extends RestFixture {

    private static final String SEND = "POST /queues/mail/messages {'payload':1}";

    private final Map<String, String> settings = new HashMap<>();

    @BeforeEach
    void createTheNodes() {
        nodes = new SimulatedNodes(1, settings, new NodeDisks(NodeDisks.Queues.HEAP, 1 << 20, 1));
        nodes.network().seeds("a", "b");
    }

    private void launch(String... ids) {
        for (String id : ids) {
            nodes.launch(id);
            administer(id);
        }
    }

    private void formPair() {
        nodes.witness(true);
        launch("a", "b");
        nodes.awaitPair();
        change(201, "PUT /queues/mail");
        pass(3_000);
    }

    private RestObject change(int status, String line) {
        return nodes.blocking(() -> send(status, line));
    }

    private void until(BooleanSupplier condition) {
        for (int step = 0; step < 3_000 && !condition.getAsBoolean(); step++) {
            pass(20);
        }
        assertThat(condition.getAsBoolean()).isTrue();
    }

    private boolean isReady(String id) {
        return nodes.node(id).isReady();
    }

    private void assertServes(String id) {
        at = id;
        pass(5_000);
        change(200, SEND);
    }

    private List<String> pair(String field) {
        return get("/cluster/registry").rows("takeover").stream()
                .map(one -> one.text(field))
                .toList();
    }

    private List<String> alerts() {
        return get("/alerts").rows("items").stream()
                .filter(one -> one.text("alert").equals("no_failover"))
                .map(one -> one.text("severity") + " " + one.text("message"))
                .toList();
    }

    private String reasonsToStay(String id) {
        return send(503, "GET /safe-to-stop?node=" + id).text("detail");
    }

    @Test
    void aWholePairIsHealthyAndItsDatabaseIsNoNode() {
        formPair();
        pass(70_000);
        assertThat(pair("condition")).containsExactly("READY", "READY");
        assertThat(column("/alerts", "alert")).isEmpty();
        assertThat(get("/health")).containsEntry("status", "HEALTHY");
        assertThat(scrape())
                .contains(
                        "mpreg_takeover_possible 1",
                        "mpreg_casting_vote 0",
                        "mpreg_incomplete_groups 0");
        assertThat(column("/nodes", "node")).containsExactly("a", "b");
        assertThat(column("/replicas", "nodes")).containsOnly(List.of("a", "b", "(database)"));
        get("/safe-to-stop?node=a");
        get("/safe-to-stop?node=b");
        send(404, "GET /safe-to-stop?node=(database)");
        change(404, "DELETE /nodes/(database)");
        change(404, "POST /nodes/(database)/drain {}");
        change(404, "POST /replicas/replace {'node':'(database)'}");
        change(200, "POST /replicas/rebalance");
        for (String leader : List.of("a", "b")) {
            change(
                    200,
                    "POST /replicas/place {'queue':'mail','nodes':['a','b'],'leader':'"
                            + leader
                            + "'}");
            pass(5_000);
            assertThat(get("/queues/mail")).containsEntry("node", leader);
        }
        assertThat(nodes.isPairWhole()).isTrue();
    }

    @Test
    void theSurvivorSaysThatNobodyCouldTakeOverFromIt() {
        formPair();
        nodes.cutPower("b");
        pass(30_000);
        assertThat(alerts()).as("within the time of a restart").isEmpty();
        assertThat(pair("condition")).containsExactly("CASTING", "");
        assertThat(scrape()).contains("mpreg_casting_vote 1");
        assertThat(reasonsToStay("a")).contains("node 'b' is absent", "start [b],");
        pass(40_000);
        assertThat(alerts()).singleElement().asString().contains("WARNING", "node 'b' is absent");

        change(200, "DELETE /nodes/b");
        pass(10_000);
        assertThat(alerts()).singleElement().asString().contains("add a second one");
        launch("c");
        nodes.awaitPair().pass(30_000);
        assertThat(column("/alerts", "alert")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"a, b", "b, a"})
    void aNodeWhoseStopHasCutItsLinksLeavesTheVoteToItsPartner(String leaving, String staying) {
        formPair();
        nodes.database().away(staying);
        nodes.network().isolate(leaving);
        nodes.leave(leaving);
        nodes.database().repair();
        pass(5_000);
        assertServes(staying);
    }

    @Test
    void aNodeThatIsReadyAgainSurvivesItsPartner() {
        formPair();
        nodes.leave("a");
        assertServes("b");
        launch("a");
        until(() -> isReady("a"));
        nodes.cutPower("b");
        assertServes("a");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aHastyStopWaitsForThePartner(boolean announced) {
        formPair();
        nodes.leave("a");
        assertServes("b");
        launch("a");
        until(() -> nodes.node("b").cluster().orElseThrow().members().size() == 2);
        if (announced) {
            nodes.leave("b");
        } else {
            nodes.stop("b");
        }
        assertServes("a");
    }

    @Test
    void podsWithoutVolumesAreReplacedAsSoonAsTheirSuccessorsAreReady() {
        formPair();
        change(200, SEND);
        for (List<String> step : List.of(List.of("a", "c"), List.of("b", "d"))) {
            launch(step.get(1));
            until(() -> isReady(step.get(1)));
            nodes.leave(step.get(0));
        }
        assertServes("d");
        assertThat(get("/queues/mail")).containsEntry("ready", 2L);
    }

    @Test
    void withoutTheDatabaseBothAreReadyAndCanBeStoppedAndStarted() {
        formPair();
        nodes.database().away("a", "b");
        pass(20_000);
        assertThat(nodes.running()).allMatch(this::isReady);
        assertThat(alerts())
                .singleElement()
                .asString()
                .contains("WARNING", "cannot use its database");
        assertThat(scrape()).contains("mpreg_takeover_possible 0");
        assertThat(reasonsToStay("a")).contains("node 'b' cannot use its database");
        nodes.leave("a");
        nodes.leave("b");
        launch("a", "b");
        until(() -> isReady("a") && isReady("b"));
        assertServes("a");
    }

    @Test
    void aNodeThatAloneLacksTheDatabaseStaysReadyButHaltsARollout() {
        formPair();
        assertThat(nodes.running()).allMatch(this::isReady);
        nodes.database().away("b");
        pass(10_000);
        assertThat(nodes.running()).allMatch(this::isReady);
        get("/safe-to-stop?node=b");
        nodes.leave("b");
        launch("b");
        pass(20_000);
        assertThat(nodes.running()).filteredOn(this::isReady).containsExactly("a");
        assertThat(nodes.node("b").whyNotReady()).contains("only its partner could serve alone");
        nodes.database().repair();
        until(() -> isReady("b"));
    }

    @Test
    void aNodeThatNobodyHasProbedStaysReadyToo() {
        formPair();
        nodes.leave("b");
        launch("b");
        pass(20_000);
        nodes.database().away("b");
        pass(10_000);
        assertThat(nodes.node("b").whyNotReady()).isEmpty();
    }

    @Test
    void aPartnerThatNeverCatchesUpHoldsNoStopForGood() {
        formPair();
        nodes.leave("b");
        assertServes("a");
        nodes.disks().replicas.get("b").capacity(0);
        launch("b");
        pass(20_000);
        assertThat(reasonsToStay("a")).contains("node 'b' is catching up");
        nodes.leave("a");
        nodes.leave("b");
        launch("a");
        until(() -> isReady("a"));
        assertServes("a");
    }

    @Test
    void aNodeThatReturnsWhileTheDatabaseIsAwayBecomesReady() {
        formPair();
        nodes.leave("b");
        assertServes("a");
        nodes.database().away("a", "b");
        launch("b");
        until(() -> isReady("a") && isReady("b"));
        assertServes("b");
    }

    @Test
    void threeNodesShrinkToAPairByADrain() {
        nodes.witness(true).network().seeds("a", "b", "c");
        launch("a", "b", "c");
        pass(10_000);
        change(201, "PUT /queues/mail");
        assertThat(pair("node")).isEmpty();
        change(200, "POST /nodes/c/drain {}");
        pass(20_000);
        assertThat(get("/nodes/c/drain")).containsEntry("safe", true);
        nodes.leave("c");
        pass(1_000);
        assertThat(change(200, "DELETE /nodes/c").list("incomplete")).isEmpty();
        nodes.awaitPair().cutPower("b");
        assertServes("a");
    }

    @Test
    void theNodeThatStoppedLastIsReadyAlone() {
        formPair();
        nodes.leave("b");
        assertServes("a");
        nodes.leave("a");
        launch("a");
        until(() -> isReady("a"));
        assertServes("a");
    }

    @Test
    void theFirstPodOfANewPairNeedsNoPartnerIfItIsTheOnlySeed() {
        nodes.witness(true).network().seeds("a");
        launch("a");
        until(() -> isReady("a"));
        launch("b");
        until(() -> isReady("b"));
        nodes.awaitPair();
    }

    @Test
    void aDrainEndsAndTheDrainedNodeCannotTakeOver() {
        formPair();
        change(200, "POST /nodes/a/drain {}");
        pass(20_000);
        assertThat(get("/nodes/a/drain")).containsEntry("safe", true);
        assertThat(reasonsToStay("b")).contains("node 'a' is stopping or draining");
        change(200, "DELETE /nodes/a/drain");
        pass(10_000);
        get("/safe-to-stop?node=b");
    }

    @Test
    void aPairWithoutAWitnessIsToldSoWithoutAnAlert() {
        launch("a", "b");
        pass(70_000);
        assertThat(pair("reason"))
                .hasSize(2)
                .allMatch(
                        reason ->
                                reason.contains("add a third node, or set mpreg.cluster.witness"));
        assertThat(column("/alerts", "alert")).isEmpty();
        assertThat(get("/health")).containsEntry("status", "HEALTHY");
        get("/safe-to-stop");
    }

    @Test
    void theKeyOnOneNodeRaisesTheAlertAndLetsTheOtherRestart() {
        launch("a");
        nodes.witness(true);
        launch("b");
        pass(70_000);
        assertThat(alerts())
                .singleElement()
                .asString()
                .contains("node 'a' has no mpreg.cluster.witness");
        assertThat(nodes.running()).allMatch(this::isReady);
        get("/safe-to-stop?node=a");
    }

    @Test
    void twoDatabasesRaiseTheAlertAndKeepNoNodeFromBeingReady() {
        nodes.witness(true).database("b", new SimulatedDatabase(2, nodes.network().time()));
        launch("a", "b");
        pass(30_000);
        assertThat(alerts()).singleElement().asString().contains("one database and schema");
        assertThat(nodes.running()).allMatch(this::isReady);
    }

    @Test
    void aNodeThatHasLostItsKeyIsNotToldToWait() {
        formPair();
        nodes.witness(false);
        nodes.leave("b");
        launch("b");
        until(() -> isReady("b"));
        pass(30_000);
        at = "b";

        assertThat(send(503, "GET /safe-to-stop").text("detail"))
                .contains("would pause", "mpreg.cluster.witness")
                .doesNotContain("wait until");
    }

    @Test
    void theKeyIsRemovedInARollingRestart() {
        formPair();
        nodes.witness(false);
        settings.put("mpreg.queue.replicas", "auto");
        for (String id : List.of("a", "b")) {
            get("/safe-to-stop?node=" + id);
            nodes.leave(id);
            assertServes(id.equals("a") ? "b" : "a");
            launch(id);
            until(() -> isReady(id));
            pass(10_000);
        }
        assertThat(pair("condition")).containsExactly("NO_KEY", "NO_KEY");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void bothSidesReportASplitAndEitherCanBeDiscarded(String discarded) {
        formPair();
        SimulatedDatabase.Backup beforeTheClaim = nodes.database().backUp();
        nodes.database().away("b");
        nodes.isolate("b");
        assertServes("a");
        nodes.database().repair();
        nodes.database().away("a");
        nodes.database().restore(beforeTheClaim);
        pass(10_000);
        assertServes("b");
        nodes.database().repair();
        nodes.heal();
        pass(10_000);
        for (String id : nodes.running()) {
            at = id;
            assertThat(alerts())
                    .singleElement()
                    .asString()
                    .contains("CRITICAL", "node 'a' is overruled", "move that folder away");
            assertThat(get("/health")).containsEntry("status", "CRITICAL");
            get("/safe-to-stop?node=a");
        }
        assertThat(nodes.running()).filteredOn(this::isReady).containsExactly("b");

        nodes.leave(discarded);
        nodes.wipe(discarded);
        launch(discarded);
        if (discarded.equals("b")) {
            at = "a";
            pass(20_000);
            change(200, "POST /cluster/recover");
        }
        nodes.awaitPair().pass(40_000);
        assertThat(get("/queues/mail")).containsEntry("ready", 1L);
        assertThat(column("/alerts", "alert")).isEmpty();
    }
}
