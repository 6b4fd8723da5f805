package io.mpreg.engine.queue;

import static io.mpreg.engine.queue.StreamSteps.fromFirst;
import static io.mpreg.engine.queue.StreamSteps.group;
import static io.mpreg.engine.queue.StreamSteps.offset;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.stream.StreamInfo;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.engine.queue.StreamTaker.Taken;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.time.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs random histories of a stream with several groups against a model of their progress. */
@Tag("slow")
class StreamModelTest {

    private static final int SEEDS = Integer.getInteger("stream.seeds", 60);
    private static final int STEPS = 600;
    private static final Duration ACK_TIMEOUT = Duration.ofSeconds(30);

    @Test
    void everyGroupGetsEachOffsetInOrderAndNoneAfterItsConfirmedSettlement() {
        for (long seed = 1; seed <= SEEDS; seed++) {
            try {
                new History(seed).run();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed, e);
            }
        }
    }

    /** One group since its last seek. */
    private static final class Epoch {
        final long start;
        final long missedBefore;
        final TreeSet<Long> seen = new TreeSet<>();
        final Set<Long> confirmed = new HashSet<>();
        final Map<String, Long> newest = new HashMap<>();
        long number;

        Epoch(long start, long missedBefore) {
            this.start = start;
            this.missedBefore = missedBefore;
        }
    }

    private record Held(Epoch epoch, Taken delivery, long since) {}

    private static final class History {
        private static final List<String> GROUPS = List.of("a", "b", "c");

        private final Random random;
        private final StreamSteps node;
        private final boolean trims;
        private final boolean keyed;
        private final int keys;
        private final Map<String, Epoch> epochs = new HashMap<>();
        private final Set<Long> numbers = new HashSet<>();
        private final List<Held> held = new ArrayList<>();
        private final List<Consumer> consumers = new ArrayList<>();

        History(long seed) {
            random = new Random(seed);
            trims = seed % 2 == 0;
            keyed = seed % 3 == 0;
            keys = seed % 4 < 2 ? 3 : 100;
            node =
                    new StreamSteps(
                            seed % 5 == 0
                                    ? QueueTestSettings.cache(0)
                                    : QueueEngineSettings.defaults(),
                            seed);
            node.create(
                    spec ->
                            spec.retainBytes(trims ? 40 : 1 << 20)
                                    .maxRetries(2)
                                    .ackTimeout(ACK_TIMEOUT)
                                    .backoff(Duration.ofMillis(300))
                                    .singleActive(seed % 7 == 0));
            GROUPS.forEach(this::seek);
        }

        void run() {
            for (int i = 0; i < STEPS; i++) {
                act(random.nextInt(100));
            }
            drain();
            for (StreamInfo.Group group : node.info().groups()) {
                Epoch epoch = epochs.get(group.group());
                long unseen =
                        LongStream.range(epoch.start, node.store.next())
                                .filter(offset -> !epoch.seen.contains(offset))
                                .count();
                assertThat(group.lag()).isZero();
                assertThat(group.missed() - epoch.missedBefore)
                        .isBetween(
                                unseen,
                                trims
                                        ? node.store.next() - epoch.start - epoch.confirmed.size()
                                        : 0);
            }
            consumers.forEach(Consumer::close);
            node.pass(Duration.ofSeconds(2));
            assertThat(node.queue().load()).as("copies without consumers").isZero();
        }

        private void act(int dice) {
            String group = GROUPS.get(random.nextInt(GROUPS.size()));
            if (dice < 12) {
                send(1 + random.nextInt(random.nextInt(20) == 0 ? 300 : 6));
            } else if (dice < 45) {
                settleOne();
            } else if (dice < 60) {
                node.store.step();
            } else if (dice < 78) {
                node.step();
            } else if (dice < 83) {
                node.settle();
            } else if (dice < 89) {
                node.time.advance(Duration.ofMillis(random.nextInt(900)));
            } else if (dice < 94) {
                attach(group);
            } else if (dice < 97 && !consumers.isEmpty()) {
                consumers.remove(random.nextInt(consumers.size())).close();
            } else if (dice == 97) {
                seek(group);
            } else if (dice == 98) {
                node.crash();
                held.clear();
                consumers.clear();
            }
        }

        private void send(int count) {
            for (int i = 0; i < count; i++) {
                QueueMessage message = QueueMessage.of("m");
                var unused =
                        node.client.sendAsync(
                                "s",
                                keyed ? message.orderingKey("k" + random.nextInt(keys)) : message);
            }
        }

        private void seek(String group) {
            node.store.drive();
            long to = random.nextInt((int) node.store.next() + 1);
            long start = node.stream().seek(group, StreamPosition.offset(to)).offset();
            long missed =
                    node.info().groups().stream()
                            .filter(one -> one.group().equals(group))
                            .findAny()
                            .orElseThrow()
                            .missed();
            epochs.put(group, new Epoch(start, missed));
        }

        private void attach(String group) {
            ConsumerSpec spec = fromFirst(group).prefetch(1 + random.nextInt(40));
            consumers.add(
                    StreamTaker.attach(
                            node,
                            spec,
                            random.nextInt(3) > 0,
                            delivery -> receive(epochs.get(group), delivery)));
        }

        private void receive(Epoch epoch, Taken delivery) {
            long offset = delivery.offset();
            if (epoch.number == 0) {
                assertThat(numbers.add(delivery.seen().epoch())).as("a new epoch").isTrue();
                epoch.number = delivery.seen().epoch();
            }
            assertThat(delivery.seen().epoch()).isEqualTo(epoch.number);
            assertThat(offset).isGreaterThanOrEqualTo(epoch.start);
            assertThat(epoch.confirmed.contains(offset)).as("%d was settled", offset).isFalse();
            if (!keyed && !epoch.seen.contains(offset)) {
                long expected = epoch.seen.isEmpty() ? epoch.start : epoch.seen.last() + 1;
                assertThat(offset)
                        .as("a first delivery")
                        .isBetween(expected, Math.max(expected, node.store.first()));
            }
            delivery.seen().key().ifPresent(key -> checkKey(epoch, key, offset));
            epoch.seen.add(offset);
            held.add(new Held(epoch, delivery, node.platform.clock().millis()));
        }

        /* A crash takes back unconfirmed settlements, so only first deliveries keep the order. */
        private void checkKey(Epoch epoch, String key, long offset) {
            if (!epoch.seen.contains(offset)) {
                assertThat(epoch.newest.put(key, offset))
                        .as("the message of %s before %d", key, offset)
                        .satisfiesAnyOf(
                                before -> assertThat(before).isNull(),
                                before -> assertThat(before).isLessThan(offset));
                assertThat(held)
                        .as("the holders of %s", key)
                        .noneMatch(
                                one ->
                                        one.epoch.equals(epoch)
                                                && one.delivery
                                                        .seen()
                                                        .key()
                                                        .equals(Optional.of(key))
                                                && node.platform.clock().millis() - one.since
                                                        < ACK_TIMEOUT.toMillis());
            }
        }

        private void settleOne() {
            if (held.isEmpty()) {
                return;
            }
            Held one = held.remove(random.nextBoolean() ? 0 : random.nextInt(held.size()));
            switch (random.nextInt(10)) {
                case 0 -> one.delivery.nack(Refusal.requeue("again"));
                case 1 -> one.delivery.nack(Refusal.release());
                case 2 -> one.delivery.nack(Refusal.deadLetter("bad"));
                case 3, 4 -> {
                    List<Held> run = held.subList(0, random.nextInt(held.size() + 1));
                    acknowledge(Stream.concat(Stream.of(one), run.stream()).toList());
                    run.clear();
                }
                default -> acknowledge(List.of(one));
            }
        }

        private void acknowledge(List<Held> all) {
            List<CompletionStage<Boolean>> outcomes =
                    Taken.ack(all.stream().map(Held::delivery).toList());
            for (int i = 0; i < all.size(); i++) {
                Held one = all.get(i);
                boolean current = epochs.containsValue(one.epoch);
                var unused =
                        outcomes.get(i)
                                .thenAccept(
                                        done -> {
                                            node.expect(
                                                    current || !done, "a seek revokes a delivery");
                                            if (done) {
                                                one.epoch.confirmed.add(one.delivery.offset());
                                            }
                                        });
            }
        }

        /* Time passes only for the pauses, so that the tick cannot hide a lost wake-up. */
        private void drain() {
            GROUPS.forEach(this::attach);
            for (int round = 0; round < 3; round++) {
                node.settle();
                while (!held.isEmpty()) {
                    List<Held> all = List.copyOf(held);
                    held.clear();
                    acknowledge(all);
                    node.settle();
                    if (held.isEmpty() && node.queue().isAtWork()) {
                        // A suspect of several crashes waits for its turn.
                        node.pass(Scheduler.POLL);
                        node.settle();
                    }
                }
                if (round < 2) {
                    node.pass(Duration.ofSeconds(2));
                }
            }
        }
    }
}
