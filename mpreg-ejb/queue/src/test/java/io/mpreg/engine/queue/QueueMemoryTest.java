package io.mpreg.engine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.memory.MemoryBudget;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The bookings of a queue on the node's memory budget. */
class QueueMemoryTest {

    private static final int LIMIT = 2 << 20;

    private final QueueFixture world = new QueueFixture();

    QueueMemoryTest() {
        world.engine.close();
        world.budget = new MemoryBudget(LIMIT, Runnable::run);
        world.start(new MemoryStore());
    }

    private void fill(int messages) {
        world.client.create(QueueSpec.builder("q").build());
        for (int i = 0; i < messages; i++) {
            world.client.sendAsync("q", QueueMessage.of(i));
        }
        world.settle();
    }

    private void failAll(String error) {
        world.client.consume("q", Integer.class, delivery -> delivery.nack(error));
        world.settle();
    }

    @ParameterizedTest
    @ValueSource(ints = {25, 300, 600})
    void aDeletedQueueGivesBackAllThatItHasBooked(int messages) {
        long before = world.budget.used();
        fill(messages);
        failAll("x".repeat(200));
        world.client.delete("q");
        world.settle();
        assertThat(world.budget.used()).isEqualTo(before);
    }

    @Test
    void theTextsOfErrorsAreKeptWhileTheBudgetCoversThem() {
        fill(3000);
        failAll("x".repeat(200));
        assertThat(world.budget.used()).isBetween((long) LIMIT, LIMIT + 3000 * 320L);
        assertThat(world.stats("q").depth()).isEqualTo(3000);
        assertThat(world.budget.refused()).isPositive();
    }
}
