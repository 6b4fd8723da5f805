package io.mpreg.engine.queue.cluster.send;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.queue.QueueMessage;
import io.mpreg.engine.queue.cluster.OwnerSteps;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The sends that a node has under way to one queue. */
class SendWindowTest {

    @ParameterizedTest
    @CsvSource({
        "1, 300, 0, 8",
        "1, 300, 1, 1793",
        "256, 80000, 1, 8",
        "1, 100000, 1, 19",
        "1, 1000000, 1, 8"
    })
    void itClosesAtItsSendsOrBytesAndOpensWithAnAnswer(
            int sends, int bytes, int millisApart, int expected) {
        SendWindow window = new SendWindow();
        int batches = 0;
        long now = 0;
        for (; batches <= SendWindow.MAX_SENDS && window.isOpen(now); now += millisApart) {
            window.launched(sends, bytes, now);
            batches++;
        }
        assertThat(batches).isEqualTo(expected);

        window.answered(sends, bytes);
        assertThat(window.isOpen(now)).isTrue();
    }

    @Test
    void aSteadySenderDoesNotWaitForTheAnswersOfADistantOwner() {
        try (OwnerSteps lab = new OwnerSteps(1)) {
            lab.create("a", "q");
            lab.pass(100);
            lab.network().pause("a");
            long before = lab.network().bytes();
            for (int i = 0; i < 40; i++) {
                lab.at("b").sendAsync("q", QueueMessage.of(i).header("filling", "x".repeat(1000)));
                lab.pass(5);
            }
            assertThat(lab.network().bytes() - before).isGreaterThan(40_000);

            lab.network().resume("a");
            lab.pass(500);
            assertThat(lab.waiting("a", "q")).isEqualTo(OwnerSteps.numbers(0, 40));
        }
    }
}
