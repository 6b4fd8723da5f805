package io.mpreg.engine.federation;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.topic.Publication;
import io.mpreg.engine.queue.spi.ReplicaSettings;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The active gateway of three nodes loses the other two, and still reaches its neighbour. */
@Tag("slow")
class CutOffGatewayTest extends FederationFixture {

    private void form(String dialledByA, String dialledByB) {
        List.of("a-1", "a-2", "a-3").forEach(node -> start(node, dialledByA, QUAKES));
        start("b", dialledByB, QUAKES);
        world.advance(15_000);
        bind("a-1", "jobs", "quakes.#");
    }

    private void publish(int number) {
        var unused = world.client("b").topics().publishAsync(sure(number));
        world.advance(1_000);
    }

    @ParameterizedTest
    @CsvSource({"b, a-1 a-2 a-3", "b, a-absent", "b-absent, a-1 a-2 a-3"})
    void theMajorityGetsTheLink(String dialledByA, String dialledByB) {
        world.replicate("#", ReplicaSettings.AUTO);
        form(dialledByA, dialledByB);
        world.network().isolate("a-1");
        upTo(10).forEach(this::publish);

        for (int i = 0; i < 60 && queued("b", "a") > 0; i++) {
            world.advance(1_000);
        }
        assertThat(waiting("a-2", "jobs")).isEqualTo(upTo(10));
        world.network().heal();
        publish(10);
        world.advance(20_000);
        assertThat(waiting("a-1", "jobs")).isEqualTo(upTo(11));
    }

    @Test
    void theLastNodeKeepsTheLink() {
        form("b", "a-1 a-2 a-3");
        List<Integer> got = subscribe("a-1", "quakes.#");
        world.kill("a-2");
        world.kill("a-3");
        world.advance(20_000);

        var unused =
                world.client("b").topics().publishAsync(Publication.on("quakes.weak").payload(1));
        world.advance(1_000);

        assertThat(got).containsExactly(1);
        assertThat(world.port("b").status().links().get(0).connects()).isOne();
    }
}
