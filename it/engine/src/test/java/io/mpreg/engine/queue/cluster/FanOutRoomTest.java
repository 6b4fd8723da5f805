package io.mpreg.engine.queue.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.PublishReceipt;
import io.mpreg.api.topic.SubscriptionSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A fan-out is refused as a whole, or reaches all its queues. */
@Tag("slow")
class FanOutRoomTest {

    private OwnerSteps lab = new OwnerSteps(1, "mpreg.node.memory", "32MiB");

    @AfterEach
    void stop() {
        lab.close();
    }

    private void bind(int replicas) {
        lab.create("a", "near", "t");
        lab.at("c").create(QueueSpec.builder("far").maxDepth(2).replicas(replicas).build());
        lab.at("c").bind(QueueBinding.of("far", "t"));
    }

    private CompletableFuture<PublishReceipt> publish(int number) {
        return lab.application("b")
                .topics()
                .publishAsync(
                        Publication.on("t").payload(number).guarantee(Guarantee.AT_LEAST_ONCE))
                .toCompletableFuture();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void copiesUnderWayExceedTheLimitInOrderAndLaterOnesAreRefused(int replicas) {
        bind(replicas);
        OwnerSteps.numbers(0, 9).stream().map(this::publish).toList().forEach(lab::await);

        OwnerSteps.fails(ErrorCode.LIMIT_REACHED, () -> lab.await(publish(9)));
        assertThat(List.of(lab.waiting("b", "near"), lab.waiting("b", "far")))
                .containsOnly(OwnerSteps.numbers(0, 9));
        assertThat(lab.client(lab.owner("b", "far")).monitor().metrics())
                .containsEntry("queue.beyondLimits", 7L);
    }

    @Test
    void otherNodesLearnOfAFullQueueAndOfItsNewLimit() {
        bind(1);
        lab.send("c", "far", 0, 2);
        lab.pass(1_500);
        OwnerSteps.fails(ErrorCode.LIMIT_REACHED, () -> lab.await(publish(2)));

        lab.at("c").configure(QueueSpec.builder("far").maxDepth(3).build());
        lab.pass(100);
        lab.await(publish(3));
        assertThat(lab.waiting("b", "near")).containsExactly(3);
    }

    @Test
    void aFullReceiverConfirmsTheRepetitionOfAMessageThatItHas() {
        bind(1);
        var topics = lab.application("b").topics();
        Publication once =
                Publication.on("t")
                        .payload(1)
                        .guarantee(Guarantee.EXACTLY_ONCE)
                        .messageId(new Ulid(1, 2));
        lab.await(publish(0));
        topics.publish(once);

        assertThat(topics.publish(once).duplicate()).isTrue();
        assertThat(lab.waiting("b", "far")).containsExactly(0, 1);
    }

    @Test
    void anAdmittedCopyIsParkedIfItsOwnerIsLost() {
        bind(1);
        lab.network().isolate("c");
        lab.await(publish(0));
        OwnerSteps.fails(ErrorCode.UNAVAILABLE, () -> lab.await(publish(1)));
        lab.heal();
        lab.await(publish(2));

        assertThat(List.of(lab.waiting("b", "near"), lab.waiting("b", "far")))
                .containsOnly(List.of(0, 2));
    }

    @Test
    void aCopyThatALostOwnerHasNotConfirmedReachesItsNameOnce() {
        SubscriptionSpec name =
                SubscriptionSpec.of("t").durable("audit").persistent(true).shared(true);
        lab.application("c").topics().subscribe(name, Integer.class, message -> {}).close();
        String queue = lab.at("c").list().get(0);
        CompletableFuture<PublishReceipt> sent = publish(0);
        for (int i = 0; i < 1_000 && lab.waiting("c", queue).isEmpty(); i++) {
            lab.advance(Duration.ofNanos(50_000));
        }
        assertThat(sent).isNotDone();
        lab.isolate("c");
        lab.await(sent);

        List<Integer> got = new ArrayList<>();
        lab.application("a")
                .topics()
                .<Integer>subscribe(name, Integer.class, message -> got.add(message.body()));
        lab.pass(1_000);
        lab.heal();
        lab.pass(5_000);

        assertThat(got).containsExactly(0);
    }

    @Test
    void sendsThatWaitForALeaderLeaveRoomForOtherQueues() {
        lab.at("a").create(QueueSpec.builder("led").replicas(3).build());
        String leader = lab.owner("a", "led");
        List<String> others = OwnerSteps.IDS.stream().filter(id -> !id.equals(leader)).toList();
        String sender = others.get(0);
        lab.create(others.get(1), "healthy");
        lab.kill(leader);
        for (int i = 0;
                i < 5_000 && lab.node(sender).queues().ownership().ownerless().isEmpty();
                i++) {
            lab.pass(1);
        }
        for (int i = 0; i < 100; i++) {
            var unused = lab.at(sender).sendAsync("led", QueueMessage.of("x".repeat(100_000)));
        }

        assertThat(lab.send(sender, "healthy", 0, 1)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aQueueWithAnExactDepthRefusesTheCopiesUnderWay(boolean via) {
        lab.close();
        lab = new OwnerSteps(1, "mpreg.queue.exact-depth", "true");
        bind(1);

        List<CompletableFuture<?>> sent = new ArrayList<>();
        for (int i = 0; i < 9; i++) {
            sent.add(
                    via
                            ? lab.at("b")
                                    .sendViaAsync("t", QueueMessage.of(i), SendStrategy.FANOUT_ALL)
                                    .toCompletableFuture()
                            : publish(i));
        }
        lab.pass(2_000);

        assertThat(lab.waiting("b", "far")).containsExactly(0, 1);
        assertThat(sent).filteredOn(CompletableFuture::isCompletedExceptionally).hasSize(7);
    }
}
