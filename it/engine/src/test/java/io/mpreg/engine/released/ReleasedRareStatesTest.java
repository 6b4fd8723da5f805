package io.mpreg.engine.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.queue.QueueStats;
import io.mpreg.api.transaction.BranchState;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes go on from the states of {@link RareStateRecorder}. Never regenerate an archive. */
@ParameterizedClass
@ValueSource(
        strings = {
            "0.4.0/rare-states-node",
            "0.4.0/rare-states-cluster",
            "0.5.0/rare-states-node",
            "0.5.0/rare-states-cluster"
        })
@Tag("slow")
class ReleasedRareStatesTest extends OpenedArchive {

    ReleasedRareStatesTest(String name) {
        super(name);
    }

    @Test
    void anEditedMessageHasItsNewPayload() throws IOException {
        open(SOON);
        assertThat(nodes.waiting("a", "edited")).containsExactly("right");
    }

    @Test
    void aQuorumNeedsOnlyItsMissingAcknowledgement() throws IOException {
        open(SOON);
        expect("votes", "motion");
        assertThat(nodes.call(() -> queues.info("votes")).orElseThrow().stats())
                .returns(0L, QueueStats::depth)
                .returns(0L, QueueStats::inFlight);
        assertThat(nodes.call(() -> queues.deadLetters("votes", 1))).isEmpty();
    }

    @Test
    void theCommitOfAnOperatorIsReportedAsHeuristic() throws IOException {
        open(SOON);
        assertThat(nodes.call(() -> ann.transactions().branches().rollback(DataRecorder.HEURISTIC)))
                .isEqualTo(BranchState.HEURISTIC_COMMIT);
        expect("output", "forced");
    }
}
