package io.mpreg.engine.registry;

import static io.mpreg.engine.cluster.spi.ReleaseLevel.V0_4;
import static io.mpreg.engine.cluster.spi.ReleaseLevel.V0_5;
import static io.mpreg.engine.cluster.spi.ReleaseLevel.V0_6;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.ReleaseLevel;
import io.mpreg.engine.registry.state.LevelRecord;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The release level of nodes that claim different releases. */
@Tag("slow")
class ReleaseLevelTest {
    private static final ReleaseLevel NEXT = new ReleaseLevel(0, 7);

    private final RegistrySteps lab = new RegistrySteps(1);

    @AfterEach
    void stop() {
        lab.close();
    }

    private Cluster cluster(String id) {
        return lab.node(id).cluster().orElseThrow();
    }

    private void form(ReleaseLevel release, String... ids) {
        lab.network().installRelease(release, ids);
        lab.form(ids).pass(2_000);
    }

    private void start(ReleaseLevel release, String... ids) {
        List.of(ids).stream().filter(lab.running()::contains).forEach(lab::stop);
        lab.network().installRelease(release, ids);
        lab.start(ids).pass(15_000);
    }

    private void assertLevel(String level, String... ids) {
        assertThat(ids).extracting(id -> lab.status(id).level()).containsOnly(level);
    }

    @Test
    void aNewClusterHasTheLevelOfTheProductOnceItIsCurrent() {
        lab.launch("a");
        lab.launch("b");
        var level = cluster("a").standing().whenCurrent().thenApply(any -> lab.status("a").level());

        assertThat(cluster("a").describe(cluster("a").self()).version())
                .startsWith(lab.await(level) + ".");
    }

    @Test
    void aFeatureIsRefusedUntilTheLastNodeHasUpgraded() {
        form(V0_5, "a", "b", "c");
        start(V0_6, "a");
        assertThat(lab.status("a").heldBackBy()).containsExactly("b", "c");
        start(V0_6, "b");
        assertThat(cluster("a").releaseGate().hasReached(V0_6)).isFalse();
        assertThatThrownBy(() -> cluster("a").releaseGate().require(V0_6, "the field 'x'"))
                .isInstanceOfSatisfying(
                        MpregException.class,
                        e -> assertThat(e.code()).isEqualTo(ErrorCode.UNAVAILABLE))
                .hasMessageContainingAll("the field 'x' needs the release level 0.6", "nodes [c]");

        start(V0_6, "c");

        assertLevel("0.6", "a", "b", "c");
        cluster("a").releaseGate().require(V0_6, "the field 'x'");
    }

    @Test
    void anAbsentNodeHoldsTheLevelBackUntilItIsForgotten() {
        form(V0_5, "a", "b", "c");
        lab.kill("c");
        start(V0_6, "a", "b");
        assertLevel("0.5", "a", "b");
        assertThat(lab.status("a").heldBackBy()).containsExactly("c");

        lab.repair("a").forget("c");
        lab.pass(5_000);

        assertLevel("0.6", "a", "b");
    }

    @Test
    void anAbsentNodeThatHasUpgradedHoldsNothingBack() {
        form(V0_5, "a", "b", "c");
        start(V0_6, "b", "c");
        lab.kill("c");
        start(V0_6, "a");

        assertLevel("0.6", "a", "b");
    }

    /* Without the record, a real node of 0.5.0 would stay at the level 0.4. */
    @Test
    void aNewClusterWithANodeOfThePreviousReleaseStoresThatLevel() {
        lab.network().installRelease(V0_5, "c");
        lab.form("a", "b", "c").pass(2_000);

        assertThat(
                        lab.node("c")
                                .registry()
                                .orElseThrow()
                                .find(LevelRecord.KIND, "")
                                .map(LevelRecord::read))
                .contains(V0_5);
    }

    @Test
    void aNodeMayGoBackBeforeTheRaise() {
        form(V0_5, "a", "b", "c");
        start(V0_6, "a");
        start(V0_5, "a");
        start(V0_6, "b", "c");

        lab.assertOneRegistry();
        assertLevel("0.5", "b");
    }

    @Test
    void aNodeBelowTheLevelIsRefusedByNameAndLeadsNoNewcomerAstray() {
        form(V0_6, "a", "b", "c");
        start(V0_5, "old");
        // The simulator offers a newcomer the node that has run longest first.
        List.of("a", "b", "c").forEach(id -> start(V0_6, id));
        start(V0_6, "new");

        for (String id : List.of("a", "new")) {
            assertThat(cluster(id).refusedNodes().get("old"))
                    .contains("'old' runs release 0.5", "level 0.6", "upgrade it to 0.6");
            assertThat(cluster(id).standing().nodes()).containsExactly("a", "b", "c", "new");
        }
        lab.assertCanDoEverything("new");

        start(V0_6, "old");
        lab.assertOneRegistry();
        assertThat(cluster("a").refusedNodes()).isEmpty();
    }

    @Test
    void anOldNodeThatIsAMemberAtTheRaiseGetsNoLeaseAndIsDropped() {
        form(V0_5, "a", "b", "c");
        start(V0_6, "a", "b", "c");
        lab.network().overlookReleases(true);
        start(V0_5, "old");
        assertThat(cluster("a").member("old")).isPresent();
        assertThat(lab.status("old").current()).isFalse();

        lab.network().overlookReleases(false);
        lab.pass(2_000);

        assertThat(cluster("a").standing().nodes()).containsExactly("a", "b", "c");
    }

    @Test
    void aNodeThatSkipsAReleaseWaitsForTheOthers() {
        form(V0_4, "a", "b");
        lab.create("a", "orders");
        // After a crash, b still has the unlimited lease of a pair.
        lab.kill("b");
        start(V0_6, "b");

        assertThat(cluster("b").standing().isCurrent()).isFalse();
        assertThat(lab.node("b").isReady()).isFalse();
        assertThat(lab.status("b").obstacle()).contains("'a' runs release 0.4", "cannot skip");

        start(V0_6, "a");
        lab.assertOneRegistry();
        assertLevel("0.6", "a", "b");
        assertThat(lab.at("b").list()).containsExactly("orders");
    }

    @Test
    void newNodesFoundNoRegistryBesideARefusedOne() {
        form(V0_4, "a");
        lab.network().seeds("a", "b", "c");
        start(V0_6, "b", "c");

        assertThat(lab.status("b").id()).isEmpty();
    }

    @Test
    void aRegistryOfAHigherLevelExpelsNobodyFromAHalfUpgradedCluster() {
        form(V0_5, "a", "b", "c");
        start(V0_6, "a");
        lab.network().seeds("x");
        lab.network().isolate("x");
        start(V0_6, "x");
        lab.heal();
        lab.pass(15_000);

        assertLevel("0.6", "x");
        assertLevel("0.5", "a");
        assertThat(cluster("a").refusedNodes()).containsOnlyKeys("x");
        lab.assertCanDoEverything("b");

        start(V0_6, "b", "c");
        lab.assertOneRegistry();
    }

    @Test
    void aRecoveryFromAnOlderCopyGetsTheLevelBack() {
        form(V0_5, "a", "b", "c");
        start(V0_6, "a", "b");
        lab.kill("a");
        start(V0_6, "c");
        List.of("b", "c").forEach(lab::kill);
        start(V0_6, "a");
        lab.repair("a").recover();
        assertLevel("0.5", "a");

        lab.launch("b");
        assertLevel("0.6", "b");
        lab.pass(20_000);

        lab.assertOneRegistry();
        assertLevel("0.6", "a", "b");
    }

    @Test
    void anImportKeepsTheHigherLevel() {
        var low = LevelRecord.of(V0_6, 1);
        var high = LevelRecord.of(NEXT, 1);

        assertThat(LevelRecord.KIND.merger().merge(low, high)).isEqualTo(high.value());
        assertThat(LevelRecord.KIND.merger().merge(high, low)).isEqualTo(high.value());
    }

    @Test
    void aNodeNeitherJoinsNorOpensARegistryOfALaterLevel() {
        form(NEXT, "a");
        start(V0_6, "b");
        assertThat(lab.status("b").obstacle()).contains("'b' runs release 0.6", "level 0.7");

        assertThatThrownBy(() -> start(V0_6, "a"))
                .hasMessageContainingAll("'a' runs release 0.6", "level 0.7 of its data folder");
    }
}
