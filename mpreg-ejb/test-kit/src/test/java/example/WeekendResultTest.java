package example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mpreg.api.workflow.Flow;
import io.mpreg.api.workflow.Signal;
import io.mpreg.test.TestNode;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A workflow that fails while nobody looks. */
class WeekendResultTest {
    @ParameterizedTest
    @CsvSource({"0.5, 1d, true", "0.5, 2h, false", "0.4, 1d, false"})
    void aFailureIsKeptForAWeekByDefault(String edition, String resultTime, boolean onMonday) {
        try (TestNode node =
                TestNode.start(
                        Map.of(
                                "mpreg.client.compatibility",
                                edition,
                                "mpreg.rpc.durable-result-time",
                                resultTime))) {
            Flow flow = node.client().workflows().define("shipping", "order");
            flow.await(Signal.of("paid", String.class), Duration.ofHours(1));
            flow.start();

            node.advance(Duration.ofHours(60));
            assertEquals(onMonday, node.client().rpc().result("order").isPresent());

            node.advance(Duration.ofDays(5));
            assertEquals(Optional.empty(), node.client().rpc().status("order"));
        }
    }
}
