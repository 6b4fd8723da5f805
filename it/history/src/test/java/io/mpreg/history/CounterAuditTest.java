package io.mpreg.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The audit accepts exactly the histories of one counter that loses and invents nothing. */
class CounterAuditTest {
    private final CounterAudit audit = new CounterAudit();

    private List<String> kinds() {
        return audit.check().violations().stream().map(text -> text.split(":", 2)[0]).toList();
    }

    @Test
    void overlappingAdditionsMayCountInEitherOrder() {
        var second = audit.adding(5);
        var first = audit.adding(2);
        second.returned(7L);
        first.returned(2L);
        audit.reading().returned(7L);
        assertThat(audit.check()).isEqualTo(new AuditResult(2, 0, List.of()));
    }

    @Test
    void aValueThatIsGivenTwiceIsRejected() {
        audit.adding(1).returned(1L);
        audit.adding(1).returned(1L);
        assertThat(kinds()).containsExactly("repeated");
    }

    @Test
    void aReadOfHalfAnAdditionIsRejected() {
        audit.adding(1);
        var addition = audit.adding(2);
        audit.reading().returned(1L);
        addition.returned(2L);
        assertThat(kinds()).containsExactly("repeated");
    }

    @Test
    void aStaleReadIsRejected() {
        audit.adding(1).returned(1L);
        audit.reading().returned(0L);
        assertThat(kinds()).containsExactly("fell");
    }

    @Test
    void anUncertainAdditionCountsLateOrNeverButNotTwice() {
        audit.adding(1);
        audit.adding(1).returned(1L);
        audit.adding(1).returned(3L);
        assertThat(audit.check()).isEqualTo(new AuditResult(2, 1, List.of()));
        audit.adding(1).returned(5L);
        assertThat(kinds()).containsExactly("unexplained");
    }

    @Test
    void neitherARefusedNorALaterAdditionExplainsAGap() {
        audit.adding(1).refused();
        audit.reading().returned(1L);
        audit.adding(1);
        assertThat(kinds()).containsExactly("unexplained");
    }

    @Test
    void oneFaultInALongHistoryIsFound() {
        for (long value = 1; value <= 100_000; value++) {
            var call = audit.adding(1);
            if (value % 10 != 1) {
                call.returned(value);
            }
        }
        assertThat(audit.check()).isEqualTo(new AuditResult(90_000, 10_000, List.of()));
        audit.reading().returned(99_999L);
        assertThat(kinds()).containsExactly("fell");
    }

    @Test
    void theAuditAgreesWithTheSearchOnRandomHistories() {
        int accepted = 0;
        for (int seed = 0; seed < 3000; seed++) {
            CounterAudit sorted = new CounterAudit();
            History<Long, Long> searched = new History<>();
            record(new Random(seed), sorted, searched);
            boolean linearizable = Linearizability.check(new Sum(), searched).linearizable();
            assertThat(sorted.check().violations().isEmpty())
                    .as("seed %d", seed)
                    .isEqualTo(linearizable);
            accepted += linearizable ? 1 : 0;
        }
        assertThat(accepted).isBetween(300, 2700);
    }

    private static void record(Random random, CounterAudit sorted, History<Long, Long> searched) {
        List<Runnable> returns = new ArrayList<>();
        long sum = 0;
        for (int i = 0; i < 6; i++) {
            long by = random.nextInt(3);
            var one = by == 0 ? sorted.reading() : sorted.adding(by);
            var other = searched.invoke(by);
            sum += by;
            long value = sum + (random.nextInt(5) == 0 ? random.nextInt(5) - 2 : 0);
            if (by == 2 || random.nextInt(3) > 0) {
                returns.add(() -> List.of(one, other).forEach(call -> call.returned(value)));
            }
            while (!returns.isEmpty() && (i == 5 || random.nextBoolean())) {
                returns.remove(random.nextInt(returns.size())).run();
            }
        }
    }

    private static final class Sum implements Model<Long, Long, Long> {
        @Override
        public Long initial() {
            return 0L;
        }

        @Override
        public List<Long> step(Long state, Long by, Optional<Long> output) {
            return output.orElse(state + by) == state + by ? List.of(state + by) : List.of();
        }
    }
}
