package io.mpreg.engine.transaction;

import static io.mpreg.engine.transaction.Relay.xid;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.transaction.Branch;
import io.mpreg.api.transaction.BranchClient;
import io.mpreg.api.transaction.BranchState;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.api.transaction.TransactionWork;
import io.mpreg.engine.journal.SimJournal;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The recovery of a remote transaction manager while a node is away. */
@Tag("slow")
class RemoteRecoveryTest {

    private final DeferredOperations deferred =
            new DeferredOperations(Codecs.plain(), Clock.systemUTC());

    private CommitSteps lab;

    private void form(boolean pair, String replicas) {
        lab =
                new CommitSteps(
                        1, SimJournal.SEGMENT, Map.of("mpreg.queue.replicas", replicas), pair);
        lab.create("a", "out", 3);
        lab.pass(3_000);
    }

    @AfterEach
    void stop() {
        lab.close();
    }

    private BranchClient at(String node) {
        return lab.remoteClient(node).transactions().branches();
    }

    private void prepare(String node, int number, String queue) {
        at(node).prepare(
                        xid(number),
                        new TransactionWork(
                                List.of(deferred.send(queue, QueueMessage.of("m" + number))),
                                List.of()));
    }

    @ParameterizedTest
    @CsvSource({"false, a, b", "false, b, c", "true, a, b", "true, b, a"})
    void theOthersListAndDecideAllBranchesAlsoAfterARestart(
            boolean pair, String lost, String other) {
        form(pair, pair ? "auto" : "xa-branches=auto, #=auto");
        prepare(lost, 1, "out");
        prepare(lost, 2, "out");
        at(lost).prepare(
                        xid(3),
                        new TransactionWork(
                                List.of(deferred.publish(Publication.on("news").payload(1))),
                                List.of()));
        lab.crash(lost);
        lab.pass(6_000);

        assertThat(at(other).recover())
                .extracting(Branch::xid)
                .containsExactlyInAnyOrder(xid(1), xid(2), xid(3));
        at(other).commit(xid(1));
        at(other).rollback(xid(3));
        lab.crash(other);
        lab.start(other).pass(8_000);
        assertThat(at(other).recover()).extracting(Branch::xid).containsExactly(xid(2));
        at(other).commit(xid(2));
        prepare(other, 4, "out");
        at(other).commit(xid(4));

        lab.start(lost).pass(8_000);
        assertThat(at(lost).recover()).isEmpty();
        assertThat(lab.waiting(lost, "out")).containsExactly("m1", "m2", "m4");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNodeThatIsCutOffConfirmsNoCommitThatTheOthersListAsOpen(boolean pair) {
        form(pair, pair ? "auto" : "xa-branches=auto, #=auto");
        prepare("a", 1, "out");
        lab.database().away("a");
        lab.isolate("a");

        assertThatThrownBy(() -> at("a").commit(xid(1))).hasMessageContaining("commit again");
        assertThat(at("b").recover()).hasSize(1);
        assertThat(at("b").commit(xid(1))).isEqualTo(BranchState.COMMITTED);
        lab.heal();
        lab.pass(5_000);

        assertThat(at("a").commit(xid(1))).isEqualTo(BranchState.COMMITTED);
        assertThat(lab.waiting("a", "out")).containsExactly("m1");
    }

    @Test
    void aNodeWithoutThePledgeIsWaitedFor() {
        form(false, "auto");
        lab.crash("a");
        lab.pass(6_000);

        assertThatThrownBy(at("b")::recover)
                .hasMessageContainingAll("[a] may store", "xa-branches=auto");
    }

    @Test
    void aBranchFromBeforeThePledgePutsItOff() {
        Map<String, String> keys = new HashMap<>();
        lab = new CommitSteps(1, SimJournal.SEGMENT, keys);
        lab.create("b", "single", 1);
        prepare("a", 1, "single");
        keys.put("mpreg.queue.replicas", "xa-branches=3");
        lab.crash("a");
        lab.start("a").pass(8_000);
        lab.crash("a");
        lab.pass(6_000);

        assertThatThrownBy(at("b")::recover).hasMessageContaining("[a] may store");
    }
}
