package io.mpreg.engine.pubsub;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Payload;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueType;
import io.mpreg.api.schedule.ScheduleSpec;
import io.mpreg.api.spi.GapNotice;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.registry.RegistrySteps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Persistent subscriptions and schedules in a pair with a witness. */
@Tag("slow")
class PairDeliveriesTest {

    private final RegistrySteps lab = new RegistrySteps(1);
    private final List<Integer> got = new ArrayList<>();

    @BeforeEach
    void start() {
        lab.clockOffset("b", Duration.ZERO);
        lab.formPair();
    }

    @AfterEach
    void stop() {
        lab.close();
    }

    private void receive(String node, String name) {
        var subscription =
                lab.application(node)
                        .topics()
                        .<Integer>subscribe(
                                SubscriptionSpec.of(name).durable(name).persistent(true),
                                Integer.class,
                                message -> got.add(message.body()));
        lab.pass(1_000);
        subscription.close();
        lab.pass(500);
    }

    private void restart(String node) {
        lab.cutPower(node);
        lab.start(node).pass(6_000);
    }

    @ParameterizedTest
    @CsvSource({"a, b", "b, a"})
    void theSurvivorServesOldAndNewNamesAlsoAfterItsRestart(String lost, String survivor) {
        receive(lost, "old");
        lab.publish(lost, "old", 1);
        lab.cutPower(lost);
        lab.pass(6_000);
        receive(survivor, "old");
        receive(survivor, "new");
        lab.publish(survivor, "old", 2);
        restart(survivor);
        lab.publish(survivor, "new", 3);
        receive(survivor, "old");
        receive(survivor, "new");

        assertThat(got).containsExactly(1, 2, 3);
    }

    @ParameterizedTest
    @CsvSource({"a, b", "b, a"})
    void eachDueTimeIsSentOnceThroughACutAKillAndARestart(String lost, String survivor) {
        lab.at(lost).create(QueueSpec.named("jobs"));
        lab.application(lost)
                .schedules()
                .put(ScheduleSpec.of("job").every(Duration.ofSeconds(20)).queue("jobs"));
        while (lab.at(lost).browse("jobs", 9).isEmpty()) {
            lab.pass(1_000);
        }
        long first = lab.network().time().millis();
        lab.database().away(lost);
        lab.isolate(lost);
        lab.pass(16_000);
        lab.database().repair();
        lab.heal();
        lab.awaitPair();
        lab.cutPower(lost);
        lab.pass(20_000);
        restart(survivor);
        lab.pass(first + 90_000 - lab.network().time().millis());

        assertThat(lab.at(survivor).browse("jobs", 9)).hasSize(5);
    }

    private List<String> listen(String node) {
        List<String> topics = new ArrayList<>();
        String queue = lab.at(node).createTemporary(QueueType.FIFO).name();
        lab.at(node).bind(QueueBinding.of(queue, "news").all(true));
        lab.at(node)
                .consume(
                        ConsumerSpec.of(queue).group(GapNotice.GROUP).autoAck(true),
                        Payload.class,
                        delivery -> topics.add(delivery.topic().orElseThrow()));
        return topics;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyTheLoserOfACutRefusesPublicationsAndHearsOfAGap(boolean winnerRestarts) {
        List<String> atLoser = listen("a");
        List<String> atWinner = listen("b");
        lab.database().away("a");
        lab.isolate("a");
        lab.publish("b", "news", 1);
        assertThatThrownBy(() -> lab.publish("a", "news", 2)).hasMessageContaining("MPREG-1503");
        if (winnerRestarts) {
            restart("b");
        }
        lab.heal();

        assertThat(atLoser).containsOnly(GapNotice.TOPIC);
        assertThat(atWinner).containsExactly("news");
    }
}
