package io.mpreg.engine.rpc.fit;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.wire.name.VersionConstraint;
import io.mpreg.wire.rpc.JsonKind;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RemainingCallsTest {
    private final RemainingCalls all = new RemainingCalls();

    private RemainingCalls.Group join(String step) {
        return all.join(
                List.of(
                        new RemainingCall(
                                "claims",
                                step,
                                "pay",
                                VersionConstraint.parse("version", ""),
                                List.of(JsonKind.TEXT),
                                Map.of())));
    }

    @Test
    void equalWorkflowsAreCheckedAsOne() {
        assertThat(IntStream.range(0, 100_000).mapToObj(any -> join("pay")).distinct()).hasSize(1);
        assertThat(all.counts().values()).containsExactly(100_000L);
    }

    @Test
    void workflowsBeyondTheRoomAreCountedAndTheRoomReturns() {
        List<RemainingCalls.Group> groups =
                IntStream.range(0, 20_000).mapToObj(i -> join("pay-" + i)).toList();
        assertThat(all.unchecked()).isPositive().isEqualTo(20_000 - all.counts().size());
        groups.forEach(all::leave);
        join("pay");
        assertThat(all.unchecked()).isZero();
        assertThat(all.counts()).hasSize(1);
    }
}
