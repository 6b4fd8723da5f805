package io.mpreg.engine.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class MemoryBudgetTest {

    private final Queue<Runnable> work = new ArrayDeque<>();
    private final MemoryBudget budget = new MemoryBudget(1_000, work::add);

    @Test
    void refusesWhatDoesNotFitAndBooksNothingOfIt() {
        MemoryAccount replies = budget.account("replies");

        assertThat(replies.reserve(600)).isTrue();
        assertThat(replies.reserve(401)).isFalse();
        assertThat(replies.reserve(400)).isTrue();

        assertThat(budget.used()).isEqualTo(1_000);
        assertThat(budget.refused()).isEqualTo(1);
        assertThat(budget.usedByAccount()).containsEntry("replies", 1_000L);
        replies.release(1_000);
        assertThat(budget.used()).isZero();
        assertThat(replies.used()).isZero();
    }

    @Test
    void leavesTheLastTenthToWhatCannotBeGivenBack() {
        MemoryAccount cache = budget.account("cache", bytes -> {});
        MemoryAccount replies = budget.account("replies");

        assertThat(cache.reserve(900)).isTrue();
        assertThat(cache.reserve(1)).isFalse();
        assertThat(replies.reserve(100)).isTrue();
        assertThat(budget.isShort()).isTrue();
    }

    @Test
    void asksForMemoryBackOnceItIsShort() {
        List<Long> asked = new ArrayList<>();
        MemoryAccount[] cache = new MemoryAccount[1];
        cache[0] =
                budget.account(
                        "cache",
                        bytes -> {
                            asked.add(bytes);
                            cache[0].release(bytes);
                        });
        MemoryAccount replies = budget.account("replies");
        cache[0].add(700);
        assertThat(work).isEmpty();

        replies.add(250);
        replies.add(10);
        assertThat(work).hasSize(1);
        work.remove().run();

        assertThat(asked).containsExactly(160L);
        assertThat(budget.used()).isEqualTo(800);
        replies.add(150);
        assertThat(work).as("asks again").hasSize(1);
    }

    @Test
    void saysWhatToDoAboutARefusal() {
        assertThat(budget.refusal("the message").code()).isEqualTo(ErrorCode.LIMIT_REACHED);
        assertThat(budget.refusal("the message"))
                .hasMessageContaining("the message does not fit")
                .hasMessageContaining("mpreg.node.memory");
    }
}
