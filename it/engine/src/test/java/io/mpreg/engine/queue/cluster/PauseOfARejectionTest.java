package io.mpreg.engine.queue.cluster;

import static io.mpreg.engine.queue.cluster.MovingQueue.SPEC;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.Refusal;
import io.mpreg.engine.journal.spi.JournalSettings;
import io.mpreg.engine.queue.FrontEnd;
import io.mpreg.engine.queue.QueueFixture;
import io.mpreg.engine.queue.cluster.MovingQueue.Holder;
import io.mpreg.engine.queue.cluster.MovingQueue.Move;
import io.mpreg.engine.queue.store.JournalStore;
import io.mpreg.engine.time.UlidSource;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A rejected message was delivered at once after a move or a restart, which used up a retry. */
class PauseOfARejectionTest {

    private static final Refusal LATER = Refusal.delay(Duration.ofSeconds(20), "later");
    private static final QueueMessage NEWS = QueueMessage.of(0).guarantee(Guarantee.BROADCAST);

    @ParameterizedTest
    @EnumSource
    void aPauseOutlastsAMoveAndKeepsItsOrderingKey(Move move) {
        try (MovingQueue lab = new MovingQueue(move)) {
            Holder holder = lab.hold("c", SPEC);
            lab.at("a").send("q", QueueMessage.of(0).orderingKey("k"));
            lab.at("a").send("q", QueueMessage.of(1).orderingKey("k"));
            lab.pass(50);
            lab.await(holder.deliveries().get(0).nack(LATER));
            lab.move();
            lab.move();
            lab.pass(10_000);
            assertThat(holder.attempts()).containsExactly("0/1");
            lab.pass(10_000);
            assertThat(holder.attempts()).containsExactly("0/1", "0/2");
            holder.deliveries().get(1).ack();
            lab.pass(50);
            assertThat(holder.attempts()).containsExactly("0/1", "0/2", "1/1");
        }
    }

    @ParameterizedTest
    @EnumSource
    void theCopyOfABroadcastKeepsItsPauseAndItsAttempts(Move move) {
        try (MovingQueue lab = new MovingQueue(move)) {
            Holder holder = lab.hold("c", SPEC.id("k"));
            lab.at("a").send("q", NEWS);
            lab.pass(50);
            lab.await(holder.deliveries().get(0).nack(LATER));
            lab.move();
            lab.move();
            assertThat(holder.attempts()).containsExactly("0/1");
            lab.pass(20_000);
            assertThat(holder.attempts()).containsExactly("0/1", "0/2");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"AT_LEAST_ONCE", "BROADCAST"})
    @Tag("slow")
    void aPauseOutlastsTheRestartOfASingleNode(Guarantee guarantee, @TempDir Path data) {
        try (QueueFixture node = QueueFixture.inOrder()) {
            Runnable restart =
                    () -> {
                        node.engine.close();
                        node.start(
                                new JournalStore(
                                        data,
                                        data.resolve("streams"),
                                        JournalSettings.defaults(),
                                        node.platform,
                                        new UlidSource(node.time, new Random(1))));
                    };
            restart.run();
            QueueFixture.Deliveries before = node.consume(SPEC.id("k"));
            node.client.send("q", QueueMessage.of(0).guarantee(guarantee));
            node.runUntil(() -> !before.got.isEmpty());
            before.last().nack(LATER);
            node.advance(Duration.ofSeconds(5));
            restart.run();
            QueueFixture.Deliveries after = node.consume(SPEC.id("k"));
            node.advance(Duration.ofSeconds(14));
            assertThat(after.got).isEmpty();
            node.advance(Duration.ofSeconds(1));
            node.runUntil(() -> !after.got.isEmpty());
            assertThat(after.last().attempt()).isEqualTo(2);
        }
    }

    @Test
    void anAddresseeThatComesBackStillPauses() {
        try (MovingQueue lab = new MovingQueue(Move.HAND_OVER)) {
            Holder first = lab.hold("c", SPEC.id("k"));
            lab.at("a").send("q", NEWS);
            lab.pass(50);
            lab.await(first.deliveries().get(0).nack(LATER));
            FrontEnd.lost(first.consumer());
            Holder second = lab.hold("b", SPEC.id("k"));
            assertThat(second.attempts()).isEmpty();
            lab.pass(20_000);
            assertThat(second.attempts()).containsExactly("0/2");
        }
    }
}
