package io.mpreg.engine.pair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.engine.cluster.spi.VoteStatus;
import io.mpreg.engine.lock.LockLoad;
import io.mpreg.engine.queue.replica.QueueLoad;
import io.mpreg.engine.witness.SimulatedDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each failure of a pair with a witness, under load. */
@Tag("slow")
class PairFailuresTest {

    @ParameterizedTest
    @EnumSource
    void thePairRecoversWithoutAnOperator(PairFailure failure) {
        try (PairRun run = new PairRun(failure.ordinal())) {
            run.withLocksAndQueue().suffer(failure, run.any());
            run.check((what, count) -> {});
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void theSurvivorConfirmsSendsWithinFiveVirtualSeconds(String victim) {
        try (PairRun run = new PairRun(1)) {
            QueueLoad queue = run.withLocks().addQueue();
            run.awaitWhole();
            run.kill(victim);
            long since = run.now();
            run.until("a confirmed send", 5, () -> queue.hasConfirmedSince(since));
        }
    }

    @Test
    void aPairWaitsForAnOperatorAfterTheSurvivorHasLostItsDisk() {
        try (PairRun run = new PairRun(1)) {
            run.withLocksAndQueue().awaitWhole();
            PairFailure.KILL.strike(run, "b", "a");
            run.kill("a");
            run.lab.wipe("a");
            PairRun.NODES.forEach(run::revive);
            run.lab.pass(30_000);

            run.expectNoService();
        }
    }

    @Test
    void nodesWithDifferentDatabasesServeOnlyTogether() {
        try (PairRun run = new PairRun(1)) {
            run.lab.database("b", new SimulatedDatabase(2, run.network.time()));
            run.lab.witness(true).start("a", "b").pass(15_000);
            run.add(new LockLoad(run.lab, run.random));
            run.expectService();
            assertThat(run.conditions()).containsOnly(VoteStatus.Condition.OTHER_DATABASE);

            run.cut();

            run.expectNoService();
        }
    }

    /* It also shows that the audits notice a split. */
    @Test
    void theOneKnownSplitEndsWhenTheNodesMeet() {
        try (PairRun run = new PairRun(1)) {
            run.withLocks().awaitWhole();
            SimulatedDatabase.Backup standby = run.database.backUp();
            run.database.away("b");
            PairFailure.CUT.strike(run, "b", "a");
            run.database.restore(standby);
            run.database.repair();
            run.database.away("a");
            run.load(15_000);
            assertThat(run.serving()).containsExactly("a", "b");

            run.network.heal();
            run.database.repair();
            run.load(10_000);

            assertThat(run.conditions()).contains(VoteStatus.Condition.OVERRULED);
            assertThat(run.serving()).containsExactly("b");
            assertThatThrownBy(() -> run.check((what, count) -> {}))
                    .hasMessageContaining("repeated");
            run.lab.log.errors.clear();
        }
    }
}
