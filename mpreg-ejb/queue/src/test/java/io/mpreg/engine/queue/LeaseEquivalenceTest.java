package io.mpreg.engine.queue;

import static io.mpreg.engine.queue.StreamSteps.fromFirst;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueStats;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.engine.queue.StreamTaker.Taken;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.queue.spi.QueueGauges;
import io.mpreg.engine.queue.spi.client.ConsumerEnd;
import io.mpreg.engine.queue.spi.client.NodeConsumer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs each random history of a consumer twice, with and without blocks. Nothing that it or an
 * operator sees may differ. Each step ends before the next, so the comparison can be exact.
 */
@Tag("slow")
class LeaseEquivalenceTest {

    private static final int SEEDS = Integer.getInteger("stream.seeds", 20);
    private static final int STEPS = 120;
    private static final Duration ACK_TIMEOUT = Duration.ofSeconds(30);

    @Test
    void aConsumerWithBlocksSeesTheSameHistoryAsOneWithout() {
        long leased = 0;
        long expanded = 0;
        for (long seed = 1; seed <= SEEDS; seed++) {
            History single = new History(seed, false);
            History blocks = new History(seed, true);
            for (int step = 0; step < STEPS; step++) {
                assertThat(blocks.step())
                        .as("seed %d, step %d", seed, step)
                        .isEqualTo(single.step());
            }
            assertThat(single.gauges().leased()).isZero();
            leased += blocks.gauges().leased();
            expanded += blocks.gauges().expanded();
        }
        assertThat(expanded).as("expanded deliveries").isGreaterThan(10L * SEEDS);
        assertThat(leased - expanded).as("deliveries without a copy").isGreaterThan(10L * SEEDS);
    }

    private static final class History {
        private final Random random;
        private final StreamSteps node;
        private final boolean takesBlocks;
        private final int keys;
        private final List<Taken> held = new ArrayList<>();
        private final List<String> seen = new ArrayList<>();
        private NodeConsumer consumer;
        private int sent;

        History(long seed, boolean takesBlocks) {
            this.takesBlocks = takesBlocks;
            random = new Random(seed);
            keys = List.of(0, 0, 5, 60, 2_000).get((int) (seed % 5));
            node = new StreamSteps(QueueEngineSettings.defaults(), seed);
            node.create(spec -> spec.maxRetries(2).backoff(Duration.ZERO).ackTimeout(ACK_TIMEOUT));
            send(200);
            consumer = attach();
        }

        QueueGauges.Stream gauges() {
            return node.engine.gauges().get("s").stream().orElseThrow();
        }

        /** Takes one step, and returns what was observed. */
        List<String> step() {
            seen.clear();
            act(random.nextInt(100));
            node.settle();
            QueueStats stats = node.stats("s");
            seen.add(
                    List.of(
                                    stats.delivered(),
                                    stats.acknowledged(),
                                    stats.failed(),
                                    stats.requeued(),
                                    stats.deadLettered(),
                                    stats.inFlight())
                            .toString());
            return List.copyOf(seen);
        }

        private void act(int dice) {
            if (dice < 20) {
                send(1 + random.nextInt(80));
            } else if (dice < 65) {
                acknowledgeSome();
            } else if (dice < 85) {
                answerOne();
            } else if (dice < 88) {
                node.time.advance(ACK_TIMEOUT.multipliedBy(1 + random.nextInt(2)).dividedBy(2));
            } else if (dice < 93) {
                ConsumerEnd[] ends = {ConsumerEnd.CLOSED, ConsumerEnd.LOST, ConsumerEnd.CRASHED};
                consumer.end(ends[random.nextInt(ends.length)]);
                consumer = attach();
            } else if (dice < 96) {
                node.stream().seek("g", StreamPosition.offset(random.nextInt(sent)));
            } else if (dice < 98) {
                consumer.request(1 + random.nextInt(20));
            } else {
                node.queue().pause(true);
                acknowledgeSome();
                node.settle();
                seen.add("paused");
                node.queue().pause(false);
            }
        }

        private void send(int count) {
            node.send(count, any -> message());
        }

        private QueueMessage message() {
            QueueMessage message = QueueMessage.of("m" + sent++);
            if (keys > 0 && random.nextInt(5) > 0) {
                message = message.orderingKey("k" + random.nextInt(keys));
            }
            return switch (random.nextInt(12)) {
                case 0 -> message.topic("a.b");
                case 1 -> message.header("h", "v" + random.nextInt(2));
                case 2 -> message.timeToLive(Duration.ofDays(1));
                default -> message;
            };
        }

        private NodeConsumer attach() {
            return StreamTaker.attach(
                    node,
                    fromFirst("g").prefetch(8 + random.nextInt(60)),
                    takesBlocks,
                    taken -> {
                        held.add(taken);
                        seen.add(taken.seen().toString());
                    });
        }

        private void acknowledgeSome() {
            int from = random.nextInt(4) > 0 ? 0 : random.nextInt(held.size() + 1);
            List<Taken> some = held.subList(from, Math.min(held.size(), from + random.nextInt(70)));
            List<CompletionStage<Boolean>> outcomes = Taken.ack(some);
            some.clear();
            node.settle();
            node.passMillis(10);
            outcomes.forEach(this::note);
        }

        private void answerOne() {
            if (held.isEmpty()) {
                return;
            }
            int index = random.nextInt(held.size());
            CompletionStage<Boolean> outcome =
                    switch (random.nextInt(4)) {
                        case 0 -> held.remove(index).nack(Refusal.requeue("again"));
                        case 1 -> held.remove(index).nack(Refusal.release());
                        case 2 -> held.remove(index).nack(Refusal.deadLetter("bad"));
                        default -> held.get(index).extend(ACK_TIMEOUT.multipliedBy(2));
                    };
            node.settle();
            note(outcome);
        }

        private void note(CompletionStage<Boolean> outcome) {
            seen.add("settled " + outcome.toCompletableFuture().resultNow());
        }
    }
}
