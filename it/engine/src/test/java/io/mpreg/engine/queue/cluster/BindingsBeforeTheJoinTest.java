package io.mpreg.engine.queue.cluster;

import static io.mpreg.engine.queue.cluster.OwnerSteps.fails;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.engine.cluster.spi.DefinitionGate;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A starting node confirms no message that has missed a bound queue. */
class BindingsBeforeTheJoinTest {
    private final OwnerSteps lab = new OwnerSteps(1);

    @AfterEach
    void stop() {
        lab.close();
    }

    private static Publication kept(int n) {
        return Publication.on("t").payload(n).guarantee(Guarantee.AT_LEAST_ONCE);
    }

    @Test
    void messagesWaitInOrderForTheJoin() {
        lab.create("a", "q", "t");
        lab.launch("d");
        var topics = lab.client("d").topics();
        topics.publishAsync(kept(0));
        lab.at("d").sendViaAsync("t", QueueMessage.of(1), SendStrategy.FANOUT_ALL);
        topics.publishAsync(kept(2));
        var receipt = topics.publish(kept(3));
        assertThat(receipt.queues()).containsExactly("q");
        assertThat(receipt.matched()).as("a queue is no subscriber").isZero();
        assertThat(lab.waiting("a", "q")).containsExactly(0, 1, 2, 3);
    }

    @Test
    void anOutboxRowWaitsForTheJoin() {
        lab.create("a", "q", "t");
        lab.launch("d");
        var row = new DeferredOperations(Codecs.plain(), Clock.systemUTC()).publish(kept(1));
        assertThat(lab.client("d").transactions().deliver(List.of(row))).isEmpty();
        assertThat(lab.waiting("a", "q")).containsExactly(1);
    }

    @Test
    void aNodeThatRestartsBeforeTheOwnerRefuses() {
        lab.create("a", "q", "t");
        lab.at("a").create(QueueSpec.builder("r").replicas(3).build());
        lab.at("a").bind(QueueBinding.of("r", "t"));
        lab.pass(1_500);
        OwnerSteps.IDS.forEach(lab::kill);
        lab.rejoin("b");
        var topics = lab.client("b").topics();
        assertThat(fails(ErrorCode.UNAVAILABLE, () -> topics.publish(kept(0))))
                .hasMessageContaining("waits for its voters [a, c]");
        lab.rejoin("a");
        assertThat(topics.publish(kept(1)).queues()).containsExactlyInAnyOrder("q", "r");
    }

    @Test
    void aQueueThatWasDeletedMeanwhileIsForgotten() {
        lab.create("a", "q", "t");
        lab.pass(1_500);
        lab.lose("b");
        lab.at("a").delete("q");
        lab.launch("b");
        assertThat(lab.client("b").topics().publish(kept(0)).queues()).isEmpty();
        assertThat(lab.at("c").list()).isEmpty();
    }

    @Test
    void theWaitingMessagesAreBoundedAndFailAtAStop() {
        lab.isolate("c");
        DefinitionGate gate =
                new DefinitionGate(lab.node("c").cluster().orElseThrow().standing(), 10);
        var held = gate.pass(10, () -> CompletableFuture.completedFuture(1));
        fails(ErrorCode.LIMIT_REACHED, () -> gate.pass(10, () -> held));
        assertThat(gate.refused()).isOne();
        assertThat(held).isNotDone();

        lab.stop("c");

        fails(ErrorCode.UNAVAILABLE, () -> held.getNow(0));
    }
}
