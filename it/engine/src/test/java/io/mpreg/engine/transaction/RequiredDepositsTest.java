package io.mpreg.engine.transaction;

import static io.mpreg.engine.transaction.Relay.xid;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregLimitException;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.transaction.BranchClient;
import io.mpreg.api.transaction.BranchState;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.api.transaction.TransactionWork;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node confirms work for a replicated queue while the registry has no leader or no room. */
@Tag("slow")
class RequiredDepositsTest {
    private final DeferredOperations deferred =
            new DeferredOperations(Codecs.plain(), Clock.systemUTC());
    private final CommitSteps lab =
            new CommitSteps(
                    1, 4 << 20, Map.of("mpreg.node.cluster", "lab", "mpreg.node.memory", "32MiB"));

    @AfterEach
    void stop() {
        lab.close();
    }

    private BranchClient branches(String node) {
        return lab.at(node).transactions().branches();
    }

    private TransactionWork sends(int count, String text) {
        return new TransactionWork(
                Stream.<DeferredOperation>generate(
                                () -> deferred.send("out", QueueMessage.of(text)))
                        .limit(count)
                        .toList(),
                List.of());
    }

    /* The queue keeps two of its three replicas, and the registry two of its five voters. */
    private void loseTheRegistry() {
        lab.start("d", "e").pass(20_000);
        List.of("c", "d", "e").forEach(lab::crash);
        lab.pass(8_000);
        lab.at("a").queues().send("out", "direct");
    }

    @Test
    void aBranchIsRefusedWithoutALeaderWhileSendsAndSimpleCommitsGoOn() {
        lab.create("b", "out", 3);
        loseTheRegistry();

        assertThatThrownBy(() -> branches("a").prepare(xid(1), sends(1, "branch")))
                .isInstanceOf(MpregUnavailableException.class)
                .hasMessageContaining("copy in the registry");

        lab.at("a").transactions().execute(deferred.nextId(), sends(1, "simple"));
        assertThat(lab.waiting("b", "out")).containsExactly("direct", "simple");
        assertThat(lab.at("a").monitor().metrics()).containsEntry("transactions.open", 0L);
    }

    @Test
    void aBranchWaitsForAnElection() {
        lab.create("b", "out", 3);
        loseTheRegistry();
        List.of("c", "d", "e").forEach(lab::launch);

        branches("a").prepare(xid(1), sends(1, "branch"));
        lab.crash("a");
        lab.pass(8_000);

        lab.eventually(() -> branches("b").commit(xid(1)));
        assertThat(lab.waiting("b", "out")).containsExactly("direct", "branch");
    }

    @Test
    void aParkedCommitIsDepositedWhenTheLeaderIsBack() {
        lab.at("b").queues().create(QueueSpec.builder("out").replicas(3).maxDepth(1).build());
        loseTheRegistry();
        lab.at("a").transactions().execute(deferred.nextId(), sends(1, "parked"));
        lab.start("c", "d", "e").pass(10_000);

        lab.crash("a");
        lab.wipe("a");
        lab.pass(8_000);
        lab.launch("a");
        lab.at("b").queues().purge("out");

        lab.eventually(() -> assertThat(lab.waiting("b", "out")).containsExactly("parked"));
    }

    @Test
    void aBranchLargerThanTheRoomIsDepositedAndRefusesOthersUntilItEnds() {
        lab.create("b", "out", 3);
        branches("a").prepare(xid(1), sends(43, "x".repeat(100_000)));
        lab.crash("a");
        lab.pass(8_000);

        assertThatThrownBy(() -> branches("b").prepare(xid(2), sends(1, "next")))
                .isInstanceOf(MpregLimitException.class)
                .hasMessageContaining("in the registry");
        assertThat(lab.at("b").monitor().metrics()).containsEntry("transactions.notDeposited", 1L);

        assertThat(branches("c").rollback(xid(1))).isEqualTo(BranchState.ROLLED_BACK);
        branches("b").prepare(xid(3), sends(1, "next"));
    }
}
