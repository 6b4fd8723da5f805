package io.mpreg.engine.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.microraft.model.log.LogEntry;
import io.microraft.model.message.AppendEntriesRequest;
import io.mpreg.engine.consensus.spi.Placement;
import io.mpreg.engine.consensus.spi.ReplicaId;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReplicaInboxTest {
    private final ReplicaInbox inbox = new ReplicaInbox();

    private void arrive(int term, long index) {
        inbox.add(
                new RaftFrame(
                        false,
                        false,
                        false,
                        false,
                        index,
                        0,
                        index,
                        RaftCodec.MODELS
                                .createAppendEntriesRequestBuilder()
                                .setGroupId("g")
                                .setSender(new RaftMember(new ReplicaId("a", 1)))
                                .setTerm(term)
                                .setPreviousLogIndex(index - 1)
                                .setCommitIndex(index - 2)
                                .setFlowControlSequenceNumber(index)
                                .setLogEntries(
                                        List.of(
                                                RaftCodec.entry(
                                                        index,
                                                        term,
                                                        RaftCodec.handle(Placement.NONE),
                                                        new byte[0])))
                                .build(),
                        List.of()),
                6 << 20);
    }

    private AppendEntriesRequest take() {
        return (AppendEntriesRequest) inbox.take().message();
    }

    @Test
    void requestsThatPiledUpShareOneForceAndAnswerTheLast() {
        arrive(1, 5);
        arrive(1, 6);
        arrive(1, 7);
        assertThat(inbox.isFull()).isTrue();

        AppendEntriesRequest all = take();
        assertThat(all.getLogEntries()).extracting(LogEntry::getIndex).containsExactly(5L, 6L, 7L);
        assertThat(
                        List.of(
                                all.getPreviousLogIndex(),
                                all.getCommitIndex(),
                                all.getFlowControlSequenceNumber()))
                .containsExactly(4L, 5L, 7L);
        assertThat(inbox.take()).isNull();
        assertThat(inbox.isFull()).isFalse();
    }

    @Test
    void aGapARepetitionAndANewTermStayApart() {
        arrive(1, 5);
        arrive(1, 7);
        arrive(1, 7);
        arrive(2, 8);

        for (int i = 0; i < 4; i++) {
            assertThat(take().getLogEntries()).hasSize(1);
        }
    }
}
