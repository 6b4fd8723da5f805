package io.mpreg.engine.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.mpreg.api.MpregLimitException;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.api.transaction.TransactionWork;
import java.time.Clock;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Node a sends to a queue of node b, for which it has parked a commit. */
class SendsBehindCommitsTest {
    private final DeferredOperations deferred =
            new DeferredOperations(Codecs.plain(), Clock.systemUTC());
    private final CommitSteps lab = new CommitSteps(1, 1 << 20);

    @AfterEach
    void stop() {
        lab.close();
    }

    private void commit(List<String> texts) {
        lab.at("a")
                .transactions()
                .execute(
                        deferred.nextId(),
                        new TransactionWork(
                                texts.stream()
                                        .<DeferredOperation>map(
                                                text -> deferred.send("out", QueueMessage.of(text)))
                                        .toList(),
                                List.of()));
    }

    @ParameterizedTest
    @CsvSource({"1,false", "3,false", "1,true"})
    void aSendDoesNotTakeTheRoomThatTheCommitWaitsFor(int replicas, boolean park) {
        lab.at("b")
                .queues()
                .create(QueueSpec.builder("out").replicas(replicas).maxDepth(2).build());
        commit(List.of("1", "2", "3"));
        lab.at("b").queues().purge("out");

        Runnable send = () -> lab.at("a").queues().send("out", QueueMessage.of("4").park(park));
        if (!park) {
            assertThatThrownBy(send::run).isInstanceOf(MpregLimitException.class);
            lab.pass(500);
        }
        send.run();

        lab.pass(500);
        assertThat(lab.waiting("b", "out")).containsExactly("3", "4");
    }

    @Test
    void afterARestartASendFollowsTheCommitButNotTheParkedSendsBehindIt() {
        lab.at("b").queues().create(QueueSpec.builder("out").maxDepth(1).build());
        commit(List.of("1", "2"));
        lab.at("a").queues().send("out", QueueMessage.of("parked").park(true));
        lab.crash("a");
        lab.start("a").pass(2_000);

        lab.at("b").queues().purge("out");
        assertThatThrownBy(() -> lab.at("a").queues().send("out", "early"))
                .isInstanceOf(MpregLimitException.class);
        lab.pass(600);
        assertThat(lab.waiting("b", "out")).containsExactly("2");

        lab.at("b").queues().purge("out");
        lab.at("a").queues().send("out", "direct");
        assertThat(lab.waiting("b", "out")).containsExactly("direct");
    }

    @Test
    void aSendWaitsForTheCommitWhenTheOwnerReturns() {
        lab.create("b", "out", 1);
        lab.crash("b");
        lab.pass(8_000);
        commit(Collections.nCopies(900, "committed"));
        lab.launch("b");

        for (int i = 0;
                i < 5_000
                        && catchThrowable(() -> lab.at("a").queues().send("out", "direct")) != null;
                i++) {
            lab.pass(2);
        }

        lab.pass(500);
        assertThat(lab.waiting("b", "out").indexOf("direct")).isEqualTo(900);
    }
}
