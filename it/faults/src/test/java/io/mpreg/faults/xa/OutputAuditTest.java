package io.mpreg.faults.xa;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class OutputAuditTest {

    @Test
    void findsNoFaultOnlyIfEachInputHasRowAndOutputOfOneRun() {
        assertThat(faults(List.of("a 1", "b 2"), List.of("b 2", "a 1"))).isEmpty();
        assertThat(faults(List.of("a 1", "b 2"), List.of("a 1", "a 1")))
                .isEqualTo(Map.of("inputs_without_output", 1L, "surplus_outputs", 1L));
        assertThat(faults(List.of("a 1", "b 2", "b 3", "c 4"), List.of("a 1", "b 3")))
                .isEqualTo(Map.of("surplus_rows", 2L));
        assertThat(faults(List.of("a 1"), List.of("a 5", "b 2")))
                .isEqualTo(Map.of("inputs_without_row", 1L, "outputs_of_a_run_without_row", 2L));
    }

    private static Map<String, Long> faults(List<String> rows, List<String> outputs) {
        Map<String, Long> faults = new OutputAudit(Set.of("a", "b"), rows, outputs).faults();
        faults.values().removeIf(count -> count == 0);
        return faults;
    }
}
