package io.mpreg.engine.released;

import static io.mpreg.engine.released.DepositRecorder.ADOPTED;
import static io.mpreg.engine.released.DepositRecorder.OPEN;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.transaction.BranchClient;
import io.mpreg.api.transaction.BranchId;
import io.mpreg.api.transaction.BranchState;
import io.mpreg.engine.session.spi.SessionClient;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The transactions of {@link DepositRecorder} take effect once, with or without the disk of their
 * node. Never regenerate an archive.
 */
@ParameterizedClass
@ValueSource(strings = {"0.4.0/deposits", "0.5.0/deposits"})
@Tag("slow")
class ReleasedDepositsTest extends OpenedArchive {

    ReleasedDepositsTest(String name) {
        super(name);
    }

    @Test
    void anotherNodeCommitsTheBranchOfALostNode() throws IOException {
        openWithoutC();
        assertThat(held("input")).isOne();

        assertThat(commit("a", OPEN)).isEqualTo(BranchState.COMMITTED);

        expect("output", "passed");
        expect("input");
        assertThat(held("input")).isZero();
    }

    @Test
    void anAdoptedBranchStaysCommittedWhileItWaitsForTheQueueOfItsDelivery() throws IOException {
        openWithoutC();
        assertThat(nodes.call(nodes.node("a")::preparedTransactions)).isOne();
        assertThat(nodes.call(() -> ann.transactions().branches().rollback(ADOPTED)))
                .isEqualTo(BranchState.COMMITTED);
        expect("answers", "passed");
    }

    @Test
    void theParkedMessagesOfAForgottenNodeArrive() throws IOException {
        openWithoutC();
        nodes.run(() -> ((SessionClient) nodes.client("a")).clusterAdministration().forget("c"));
        expect("small", "1", "2", "3");
    }

    @Test
    void aNodeThatReturnsLearnsTheDecisionAndRepeatsNothing() throws IOException {
        open(SOON);
        BranchClient atC = DataRecorder.user(nodes, "c", "ann").transactions().branches();
        assertThat(nodes.call(() -> atC.rollback(ADOPTED))).isEqualTo(BranchState.COMMITTED);
        assertThat(commit("c", OPEN)).isEqualTo(BranchState.COMMITTED);

        expect("small", "1", "2", "3");
        for (String id : ids) {
            nodes.eventually(
                    () ->
                            assertThat(nodes.call(() -> nodes.client(id).monitor().metrics()))
                                    .containsEntry("transactions.open", 0L)
                                    .containsEntry("transactions.deposits", 0L));
        }
        expect("output", "passed");
        expect("answers", "passed");
        expect("mail");
        assertThat(held("mail")).isZero();
    }

    private BranchState commit(String node, BranchId xid) {
        return nodes.call(
                () -> DataRecorder.user(nodes, node, "ann").transactions().branches().commit(xid));
    }

    private long held(String queue) {
        return nodes.call(() -> queues.info(queue)).orElseThrow().stats().held();
    }
}
