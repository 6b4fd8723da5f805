package io.mpreg.engine.federation;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.queue.spi.ReplicaSettings;
import io.mpreg.engine.witness.SimulatedDatabase;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Links from and to cluster a, which is a pair with a witness. */
@Tag("slow")
class PairFederationTest extends FederationFixture {

    private final SimulatedDatabase database = world.witness();

    @BeforeEach
    void form() {
        world.replicate("#", ReplicaSettings.AUTO);
        start("a-1", "b", QUAKES);
        start("a-2", "b", QUAKES);
        start("b", "a-1 a-2", QUAKES);
        world.advance(15_000);
    }

    private void publish(String node, int from, int to) {
        for (int i = from; i < to; i++) {
            world.await(world.client(node).topics().publishAsync(sure(i)));
        }
    }

    private void restart(String node) {
        world.kill(node);
        start(node, "b", QUAKES);
        world.advance(6_000);
    }

    @ParameterizedTest
    @CsvSource({"a-1, a-2", "a-2, a-1"})
    void theSurvivorSendsTheMessagesOfBothAlsoAfterItsRestart(String lost, String survivor) {
        List<Integer> got = subscribe("b", "quakes.#");
        world.cut("a", "b");
        publish(lost, 0, 5);
        world.kill(lost);
        world.heal();
        world.until(() -> got.size() >= 5);
        world.cut("a", "b");
        publish(survivor, 5, 10);
        restart(survivor);
        world.heal();
        publish(survivor, 10, 15);

        world.until(() -> got.contains(14));
        assertThat(got).isEqualTo(upTo(15));
    }

    @ParameterizedTest
    @CsvSource({"a-1, a-2", "a-2, a-1"})
    void theSurvivorTakesEachMessageOnceAlsoAfterItsRestart(String lost, String survivor) {
        bind(lost, "jobs", "quakes.#");
        publish("b", 0, 5);
        world.until(() -> !waiting(survivor, "jobs").isEmpty());
        world.kill(lost);
        publish("b", 5, 10);
        world.until(() -> queued("b", "a") == 0);
        restart(survivor);
        publish("b", 10, 15);
        world.until(() -> queued("b", "a") == 0);

        assertThat(waiting(survivor, "jobs")).isEqualTo(upTo(15));
    }

    @ParameterizedTest
    @CsvSource({"a-1, a-2", "a-2, a-1"})
    void theWinnerOfACutTakesEachMessageOnceAlthoughBothAreGateways(String loser, String winner) {
        bind(loser, "jobs", "quakes.#");
        database.away(loser);
        world.network().cut(loser, winner);
        for (int i = 0; i < 10; i++) {
            publish("b", i, i + 1);
            world.advance(1_000);
        }
        world.until(() -> queued("b", "a") == 0);

        assertThat(waiting(winner, "jobs")).isEqualTo(upTo(10));

        world.network().heal();
        publish("b", 10, 11);
        world.advance(20_000);
        assertThat(waiting(loser, "jobs")).isEqualTo(upTo(11));
    }
}
