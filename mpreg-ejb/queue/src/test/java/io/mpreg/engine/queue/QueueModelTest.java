package io.mpreg.engine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueStats;
import io.mpreg.api.queue.QueueType;
import io.mpreg.api.queue.RedriveSpec;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.queue.WaitingMessage;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.queue.spi.client.MessageState;
import io.mpreg.engine.queue.state.QueueValidator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs random operations. After each one, the queue must be consistent and agree with a model of
 * the sends, deliveries and settlements.
 */
@Tag("slow")
class QueueModelTest {

    private static final int SEEDS = Integer.getInteger("mpreg.queue.seeds", 150);
    private static final int STEPS = 150;
    private static final String QUEUE = "q";

    @Test
    void anythingInAnyOrder() {
        for (int seed = 0; seed < SEEDS; seed++) {
            Run run = new Run(seed);
            try {
                run.run();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed + " after " + run.log, e);
            }
        }
    }

    private static final class Run {
        final Random random;
        final QueueFixture world;
        final List<String> log = new ArrayList<>();
        final List<Member> members = new ArrayList<>();

        /** The closed consumers, with their unsettled deliveries. */
        final List<Member> gone = new ArrayList<>();

        final Set<String> groups = new HashSet<>();
        final Map<Ulid, Sent> sent = new HashMap<>();
        final boolean priority;
        final int maxRetries;
        final boolean deadLetter;
        final boolean singleActive;

        /** True if consumers have selectors and key affinity. */
        final boolean choosy;

        int number;

        Run(long seed) {
            random = new Random(seed);
            world = new QueueFixture(QueueEngineSettings.defaults(), seed, new MemoryStore());
            choosy = seed % 2 == 1;
            priority = random.nextInt(4) == 0;
            maxRetries = random.nextInt(3);
            deadLetter = random.nextInt(5) > 0;
            singleActive = random.nextInt(5) == 0;
            world.client.create(
                    QueueSpec.builder(QUEUE)
                            .type(priority ? QueueType.PRIORITY : QueueType.FIFO)
                            .maxDepth(30)
                            .maxRetries(maxRetries)
                            .deadLetter(deadLetter)
                            .singleActive(singleActive)
                            .backoff(Duration.ofMillis(random.nextInt(2) * 100L))
                            .ackTimeout(Duration.ofSeconds(2))
                            .build());
        }

        void run() {
            for (int step = 0; step < STEPS; step++) {
                step();
                check();
            }
            drain();
        }

        private void step() {
            switch (random.nextInt(15)) {
                case 0, 1, 2 -> send();
                case 3 -> join();
                case 4 -> leave();
                case 5, 6 -> settleOne(true);
                case 7 -> settleOne(false);
                case 8 -> pass();
                case 9 -> {
                    log.add("settle");
                    world.runAll();
                }
                case 10 -> world.step();
                case 11 -> pauseOrPurge();
                case 12 -> redrive();
                case 13 -> repair();
                default -> extend();
            }
        }

        private void send() {
            QueueMessage message = QueueMessage.of("m" + number++).priority(random.nextInt(3));
            message = message.headers(Headers.of("colour", "c" + random.nextInt(3)));
            if (random.nextInt(choosy ? 2 : 4) == 0) {
                message = message.orderingKey("k" + random.nextInt(2));
            }
            if (random.nextInt(5) == 0) {
                message = message.delay(Duration.ofMillis(random.nextInt(1000)));
            }
            if (random.nextInt(5) == 0) {
                message = message.timeToLive(Duration.ofMillis(1 + random.nextInt(3000)));
            }
            switch (random.nextInt(8)) {
                case 0 -> message = message.guarantee(Guarantee.BROADCAST);
                case 1 ->
                        message =
                                message.guarantee(Guarantee.QUORUM)
                                        .requiredAcks(1 + random.nextInt(3));
                case 2 -> message = message.guarantee(Guarantee.EXACTLY_ONCE);
                default -> {}
            }
            log.add("send " + message.guarantee() + " " + message.payload());
            long held = world.engine.served().get(QUEUE).load();
            try {
                Ulid id = world.client.send(QUEUE, message).messageId();
                assertThat(held).isLessThan(30);
                sent.put(id, new Sent());
            } catch (MpregLimitException e) {
                assertThat(held).isEqualTo(30);
            }
        }

        private void join() {
            if (members.size() >= 6) {
                return;
            }
            String group = random.nextInt(3) == 0 ? "g" + random.nextInt(2) : "";
            groups.add(group);
            log.add("join " + group);
            members.add(
                    new Member(
                            group,
                            1 + random.nextInt(4),
                            choosy && random.nextBoolean() ? "c" + random.nextInt(3) : "",
                            choosy && random.nextBoolean()));
        }

        private void leave() {
            if (!members.isEmpty()) {
                log.add("leave");
                Member member = members.remove(random.nextInt(members.size()));
                member.consumer.close();
                gone.add(member);
            }
        }

        private Optional<Delivery<String>> any() {
            List<Delivery<String>> open = new ArrayList<>();
            members.forEach(m -> open.addAll(m.open));
            gone.forEach(m -> open.addAll(m.open));
            return open.isEmpty()
                    ? Optional.empty()
                    : Optional.of(open.get(random.nextInt(open.size())));
        }

        private void settleOne(boolean ack) {
            any().ifPresent(delivery -> settle(delivery, ack));
        }

        private void settle(Delivery<String> delivery, boolean ack) {
            members.forEach(m -> m.open.remove(delivery));
            gone.forEach(m -> m.open.remove(delivery));
            boolean counted;
            if (ack) {
                log.add("ack " + delivery.body());
                counted = delivery.ack().toCompletableFuture().join();
                if (counted) {
                    sent.get(delivery.messageId()).acks++;
                }
            } else {
                Refusal refusal =
                        switch (random.nextInt(4)) {
                            case 0 -> Refusal.deadLetter("bad");
                            case 1 -> Refusal.delay(Duration.ofMillis(random.nextInt(500)), "x");
                            default -> Refusal.requeue("no");
                        };
                log.add("nack " + refusal.action() + " " + delivery.body());
                delivery.nack(refusal);
            }
            assertThat(delivery.ack().toCompletableFuture().join()).isFalse();
        }

        private void extend() {
            any().ifPresent(d -> d.extend(Duration.ofMillis(random.nextInt(4000))));
        }

        private void pass() {
            long millis = random.nextInt(1500);
            log.add("pass " + millis);
            world.time.advance(Duration.ofMillis(millis));
        }

        private void pauseOrPurge() {
            switch (random.nextInt(5)) {
                case 0 -> world.client.pause(QUEUE);
                case 1 -> {
                    log.add("purge");
                    long depth = world.stats(QUEUE).depth();
                    assertThat(world.client.purge(QUEUE)).isEqualTo(depth);
                    assertThat(world.stats(QUEUE).depth()).isZero();
                }
                default -> world.client.resume(QUEUE);
            }
        }

        private void redrive() {
            log.add("redrive");
            long room = 30 - world.engine.served().get(QUEUE).load();
            if (room > 0) {
                world.client.redrive(QUEUE, List.of(), Optional.empty());
            }
        }

        private void repair() {
            List<WaitingMessage> waiting = world.client.browse(QUEUE, 100);
            if (waiting.isEmpty()) {
                return;
            }
            Ulid id = waiting.get(random.nextInt(waiting.size())).messageId();
            MessageAdministration messages = world.messages();
            int action = random.nextInt(4);
            log.add("repair " + action + " " + id);
            switch (action) {
                case 0 -> {
                    if (!world.client.remove(QUEUE, List.of(id)).isEmpty()) {
                        assertThat(world.client.browse(QUEUE, 100))
                                .noneMatch(one -> one.messageId().equals(id));
                    }
                }
                case 1 -> messages.release(QUEUE, List.of(id));
                case 2 -> edit(id);
                default -> {
                    world.client.create(QueueSpec.named("other"));
                    long load = world.engine.served().get(QUEUE).load();
                    int moved =
                            messages.move(
                                            QUEUE,
                                            MessageState.READY,
                                            new RedriveSpec(
                                                    List.of(id),
                                                    Optional.of("other"),
                                                    Optional.empty(),
                                                    Optional.empty(),
                                                    Map.of(),
                                                    OptionalDouble.empty()),
                                            false)
                                    .begin()
                                    .join();
                    assertThat(world.engine.served().get(QUEUE).load()).isEqualTo(load - moved);
                    assertThat(world.client.purge("other")).isEqualTo(moved);
                }
            }
        }

        /* A selector that has matched or skipped the old colour must look again. */
        private void edit(Ulid id) {
            String colour = "c" + random.nextInt(3);
            try {
                world.messages()
                        .edit(
                                QUEUE,
                                id,
                                headers -> headers.with("colour", colour),
                                Optional.empty());
                sent.get(id).colour = colour;
            } catch (MpregException e) {
                assertThat(e.code()).isEqualTo(ErrorCode.CONFLICT);
            }
        }

        private void check() {
            QueueValidator.check(world.engine.served().get(QUEUE));
        }

        /** Acknowledges every message; the queue must then be empty. */
        private void drain() {
            log.add("drain");
            world.client.resume(QUEUE);
            // A selector at the single active consumer would keep skipped messages for ever.
            members.stream()
                    .filter(member -> singleActive && !member.skips.isEmpty())
                    .forEach(member -> member.consumer.close());
            groups.add("");
            groups.forEach(group -> members.add(new Member(group, 100)));
            members.add(new Member("", 100));
            members.add(new Member("", 100));
            members.add(new Member("", 100));
            for (int round = 0; round < 60; round++) {
                world.runAll();
                for (Member member : Stream.concat(members.stream(), gone.stream()).toList()) {
                    List.copyOf(member.open).forEach(d -> settle(d, true));
                }
                world.time.advance(Duration.ofMillis(500));
                check();
            }
            QueueStats stats = world.stats(QUEUE);
            assertThat(stats.depth()).isZero();
            assertThat(stats.inFlight()).isZero();
            world.client.purgeDeadLetters(QUEUE);
            assertThat(world.store().size()).isZero();
            assertThat(world.engine.served().get(QUEUE).load()).isZero();
            long acks = sent.values().stream().mapToLong(s -> s.acks).sum();
            assertThat(stats.acknowledged()).isEqualTo(acks);
        }

        private final class Member {
            final List<Delivery<String>> open = new ArrayList<>();
            final Consumer consumer;

            /** The colour that its selector skips; empty without a selector. */
            final String skips;

            Member(String group, int prefetch) {
                this(group, prefetch, "", false);
            }

            Member(String group, int prefetch, String skips, boolean affinity) {
                this.skips = skips;
                ConsumerSpec spec =
                        ConsumerSpec.of(QUEUE)
                                .prefetch(prefetch)
                                .selector(skips.isEmpty() ? "" : "colour <> '" + skips + "'")
                                .keyAffinity(affinity);
                consumer =
                        world.client.<String>consume(
                                group.isEmpty() ? spec : spec.group(group),
                                String.class,
                                world.checked(this::delivered));
            }

            private void delivered(Delivery<String> delivery) {
                log.add("got " + delivery.body() + " #" + delivery.attempt());
                Sent message = sent.get(delivery.messageId());
                assertThat(message).isNotNull();
                assertThat(delivery.attempt()).isBetween(1, maxRetries + 1);
                assertThat(delivery.headers().values().get("colour")).isNotEqualTo(skips);
                if (message.colour != null) {
                    assertThat(delivery.headers().values()).containsEntry("colour", message.colour);
                }
                open.add(delivery);
            }
        }
    }

    private static final class Sent {
        int acks;

        /** Null unless it was edited. */
        String colour;
    }
}
