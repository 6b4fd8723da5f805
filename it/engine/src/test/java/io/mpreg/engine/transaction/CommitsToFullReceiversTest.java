package io.mpreg.engine.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.Subscription;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.api.transaction.TransactionWork;
import io.mpreg.engine.pubsub.spi.PubSubSettings;
import io.mpreg.engine.queue.cluster.OwnerSteps;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A stream of commits to a receiver on another node that nobody empties. */
@Tag("slow")
class CommitsToFullReceiversTest {
    private static final SubscriptionSpec NAME =
            SubscriptionSpec.of("t").durable("audit").persistent(true);

    private final DeferredOperations deferred =
            new DeferredOperations(Codecs.plain(), Clock.systemUTC());
    private final OwnerSteps lab = new OwnerSteps(1, "mpreg.pubsub.durable-messages", "3");

    @AfterEach
    void stop() {
        lab.close();
    }

    private static Publication publication(int number) {
        return Publication.on("t").payload(number).guarantee(Guarantee.AT_LEAST_ONCE);
    }

    /**
     * Commits the numbers below a limit in transactions of one size, and returns the confirmed
     * ones.
     */
    private List<Integer> commit(int limit, int size) {
        List<Integer> confirmed = new ArrayList<>();
        for (int first = 0; first < limit; first += size) {
            List<Integer> numbers = OwnerSteps.numbers(first, first + size);
            List<DeferredOperation> all =
                    numbers.stream()
                            .<DeferredOperation>map(n -> deferred.publish(publication(n)))
                            .toList();
            try {
                lab.application("a")
                        .transactions()
                        .execute(deferred.nextId(), new TransactionWork(all, List.of()));
                confirmed.addAll(numbers);
            } catch (MpregException e) {
                assertThat(e.code()).isEqualTo(ErrorCode.LIMIT_REACHED);
            }
            lab.pass(100);
        }
        return confirmed;
    }

    private void bind(int replicas) {
        lab.at("c").create(QueueSpec.builder("far").maxDepth(3).replicas(replicas).build());
        lab.at("c").bind(QueueBinding.of("far", "t"));
    }

    private long metric(String node, String name) {
        return ((Number) lab.client(node).monitor().metrics().get(name)).longValue();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void theFirstCommitToAFullQueueIsParkedAndLaterOnesAreRefused(int replicas) {
        bind(replicas);
        lab.create("b", "healthy", "t");
        lab.send("c", "far", -3, 0);
        lab.pass(2_000);
        assertThat(commit(40, 2)).containsExactly(0, 1);
        assertThat(lab.waiting("b", "healthy")).containsExactly(0, 1);
        assertThat(lab.waiting("b", "far")).hasSize(3);
        assertThat(metric("a", "queue.cluster.parked")).isEqualTo(2);

        List<Integer> got = lab.consume("c", ConsumerSpec.of("far"));
        lab.pass(1_000);
        assertThat(got).isEqualTo(OwnerSteps.numbers(-3, 2));
    }

    @Test
    void aPublicationDoesNotTakeTheRoomForWhichACommitWaits() {
        bind(1);
        commit(4, 1);
        lab.at("c").purge("far");
        lab.pass(20);
        OwnerSteps.fails(
                ErrorCode.LIMIT_REACHED,
                () -> lab.application("a").topics().publish(publication(4)));
        lab.pass(1_000);
        lab.application("a").topics().publish(publication(4));
        assertThat(lab.waiting("b", "far")).containsExactly(3, 4);
    }

    @Test
    void theCommitsOfAnOutageWaitForRoomAfterIt() {
        bind(1);
        lab.lose("c");
        assertThat(commit(40, 2)).hasSize(40);
        lab.rejoin("c");
        lab.pass(2_000);
        assertThat(lab.waiting("b", "far")).hasSize(3);
        List<Integer> got = lab.consume("c", ConsumerSpec.of("far"));
        lab.pass(10_000);
        assertThat(got).isEqualTo(OwnerSteps.numbers(0, 40));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "c"})
    void aNameTakesOneCommitBeyondItsLimitAndCountsTheExcess(String owner) {
        lab.client(owner).topics().subscribe(NAME, Integer.class, message -> {}).close();
        assertThat(commit(100, 5)).hasSize(5);
        assertThat(metric(owner, "queue.beyondLimits")).isEqualTo(2);
    }

    @Test
    void theExcessOfANameDisplacesNoPlainMessage() {
        List<Integer> got = new ArrayList<>();
        Subscription slow =
                lab.client("c")
                        .topics()
                        .<Integer>subscribe(
                                NAME.credit(0), Integer.class, message -> got.add(message.body()));
        int buffer = PubSubSettings.defaults().buffer();
        OwnerSteps.numbers(-buffer, 0).forEach(n -> lab.application("c").topics().publish("t", n));
        lab.pass(100);
        commit(5, 5);
        slow.request(2 * buffer);
        lab.pass(1_000);
        assertThat(got).hasSize(buffer + 5);
    }
}
