package io.mpreg.faults.tier;

import io.mpreg.bench.Options;
import io.mpreg.bench.Workload;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.server.Product;
import io.mpreg.faults.cluster.ClusterFaultsWorkload;
import io.mpreg.faults.cluster.FaultsWorkload;
import io.mpreg.faults.cluster.ReplicatedKillWorkload;
import io.mpreg.faults.federation.CutsWorkload;
import io.mpreg.faults.fuzz.FuzzWorkload;
import io.mpreg.faults.kill.KillWorkload;
import io.mpreg.faults.ledger.LedgerWorkload;
import io.mpreg.faults.pubsub.SeamWorkload;
import io.mpreg.faults.redeploy.RedeployWorkload;
import io.mpreg.faults.restart.RestartWorkload;
import io.mpreg.faults.saga.SagasWorkload;
import io.mpreg.faults.scenario.UpgradeWorkload;
import io.mpreg.faults.transactions.RollbackWorkload;
import io.mpreg.faults.xa.JmsKillWorkload;
import io.mpreg.ledger.LedgerFault;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The checks, in sizes that fit one run of CI. A cluster has both application servers; a check of
 * one server runs on each.
 */
class ChecksIT extends FaultTier {

    @ParameterizedTest
    @ValueSource(strings = {"at-once", "node-by-node", "federated"})
    void upgradeKeepsMessagesAndDefinitions(String way) throws Exception {
        check(new UpgradeWorkload(ROOT), "from=" + lastReleaseEar(), "ways=" + way);
    }

    @Test
    void randomFaultsBreakNoGuarantee() throws Exception {
        check(new FaultsWorkload(ROOT), "restarts=0", "rounds=8", "rate=9");
    }

    @Test
    void sagasEndAsTheirScriptsDemand() throws Exception {
        check(
                new SagasWorkload(ROOT),
                "sagas=600",
                "rounds=6",
                "faults=kill,redeploy,cut,stop,redeploy-all,kill-all");
    }

    @ParameterizedTest
    @EnumSource
    void killLosesNoConfirmedMessage(Product on) throws Exception {
        check(new KillWorkload(ROOT), "on=" + on.label(), "rounds=4");
    }

    @Test
    void killOfABareNodeLosesNoConfirmedMessage() throws Exception {
        check(new KillWorkload(ROOT), "on=jvm", "rounds=10");
    }

    @Test
    void jmsKillLeavesOneRowAndOneOutputForEachInput() throws Exception {
        check(new JmsKillWorkload(ROOT), "rounds=1");
    }

    @Test
    void ledgerHasEachRowOnceAfterEachFault() throws Exception {
        check(new LedgerWorkload(ROOT), "rounds=" + LedgerFault.parse("", true).size());
    }

    @Test
    void ledgerLosesNoRowOfASilentServer() throws Exception {
        check(new LedgerWorkload(ROOT), "faults=vanish,isolate,blind", "rounds=3");
    }

    @Test
    void ledgerGoesOnAfterAFailoverOfTheDatabase() throws Exception {
        check(new LedgerWorkload(ROOT), "nodes=1", "faults=standby");
    }

    @Test
    void ledgerHasEachRowOnceAfterARollingUpgrade() throws Exception {
        check(new LedgerWorkload(ROOT), "from=" + lastReleaseEar());
    }

    @Test
    void ledgerOfAPairGoesOnWithEitherNodeAndATroubledDatabase() throws Exception {
        check(new LedgerWorkload(ROOT), "witness=true", "faults=kill,pause,cut", "rounds=4");
    }

    @ParameterizedTest
    @EnumSource
    void ledgerOfOneServerSurvivesKills(Product on) throws Exception {
        check(LedgerWorkload.kills(ROOT), "on=" + on.label(), "rounds=2");
    }

    @ParameterizedTest
    @EnumSource
    void transactionRollbackSendsNothing(Product on) throws Exception {
        check(new RollbackWorkload(ROOT), "on=" + on.label(), "transactions=200");
    }

    @Test
    void replicatedKillKeepsMessagesInOrder() throws Exception {
        check(new ReplicatedKillWorkload(ROOT), "rounds=2", "timed=false");
    }

    @Test
    void clusterFaultsEndInOneCatalog() throws Exception {
        check(new ClusterFaultsWorkload(ROOT), "timed=false");
    }

    @Test
    void federationCutsLoseAndRepeatNothing() throws Exception {
        check(new CutsWorkload(ROOT), "cuts=3");
    }

    @ParameterizedTest
    @EnumSource
    void restartBringsClientsBack(Product on) throws Exception {
        check(new RestartWorkload(ROOT), "on=" + on.label(), "rounds=1");
    }

    @ParameterizedTest
    @EnumSource
    void redeployLeaksNoClassLoader(Product on) throws Exception {
        check(new RedeployWorkload(ROOT), "on=" + on.label());
    }

    @ParameterizedTest
    @EnumSource
    void fuzzLeavesTheNodeUnharmed(Product on) throws Exception {
        check(new FuzzWorkload(ROOT), "on=" + on.label());
    }

    @Test
    void replaySeamLosesAndDoublesNothing() throws Exception {
        check(new SeamWorkload());
    }

    /** Runs a check, which throws if it finds a fault. */
    private static void check(Workload check, String... settings) throws Exception {
        Options options = options(Set.of("--quick"), settings);
        Lines lines = lines(check.getClass().getSimpleName());
        lines.progress("begins with " + options.settings());
        check.measure(options, lines);
    }
}
