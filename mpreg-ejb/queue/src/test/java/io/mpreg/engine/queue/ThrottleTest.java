package io.mpreg.engine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Guarantee;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.Refusal;
import io.mpreg.engine.queue.QueueFixture.Inbox;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The limits of one node's deliveries. */
public class ThrottleTest {
    private static final ConsumerSpec Q = ConsumerSpec.of("q").prefetch(1000);

    private QueueFixture world =
            new QueueFixture(QueueEngineSettings.defaults(), 1, new MemoryStore());
    private final List<Long> times = new ArrayList<>();

    /** Returns the most of some ascending times, in nanoseconds, that lie within one second. */
    public static int busiestSecond(List<Long> times) {
        int most = 0;
        for (int from = 0, to = 0; to < times.size(); to++) {
            while (times.get(to) - times.get(from) >= 1_000_000_000) {
                from++;
            }
            most = Math.max(most, to - from + 1);
        }
        return most;
    }

    private static QueueSpec spec(UnaryOperator<QueueSpec.Builder> more) {
        return more.apply(QueueSpec.builder("q").ackTimeout(Duration.ofHours(1))).build();
    }

    private void create(UnaryOperator<QueueSpec.Builder> more) {
        world.client.create(spec(more));
    }

    private void send(int count, Guarantee guarantee) {
        for (int i = 0; i < count; i++) {
            var unused = world.client.sendAsync("q", QueueMessage.of("m").guarantee(guarantee));
        }
        world.settle();
    }

    private void send(int count) {
        send(count, Guarantee.AT_LEAST_ONCE);
    }

    private Inbox consume(ConsumerSpec spec, boolean acks) {
        Inbox inbox = new Inbox();
        inbox.acks = acks;
        world.client.<String>consume(
                spec,
                String.class,
                delivery -> {
                    times.add(world.time.nanos());
                    inbox.onDelivery(delivery);
                });
        world.settle();
        return inbox;
    }

    private void pass(int millis) {
        for (int i = 0; i < millis; i++) {
            world.time.advance(Duration.ofMillis(1));
            world.runAll();
        }
        world.settle();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 7, 20, 300})
    void noSecondSeesMoreThanTheRateAlsoAfterIdleTime(int rate) {
        create(q -> q.ratePerSecond(rate));
        consume(Q, true);
        consume(Q, false);
        world.passMillis(60_000);
        send(5 * rate);
        pass(2_999);
        assertThat(busiestSecond(times)).isBetween(rate, rate + rate / 25);
        assertThat(times.size()).isBetween(3 * rate, 3 * rate + rate / 25);
    }

    @Test
    void aFractionSpacesRedeliveriesToo() {
        create(q -> q.ratePerSecond(0.5).backoff(Duration.ZERO));
        Inbox inbox = consume(Q, false);
        send(1);
        inbox.last().nack(Refusal.requeue("no"));
        pass(1_999);
        assertThat(inbox.all).hasSize(1);
        pass(1);
        assertThat(inbox.last().attempt()).isEqualTo(2);
    }

    @Test
    void groupsShareTheRateEquallyWhateverTheirConsumers() {
        create(q -> q.ratePerSecond(10));
        Inbox alone = consume(Q.group("a").prefetch(1), true);
        for (int i = 0; i < 4; i++) {
            consume(Q.group("b"), true);
        }
        send(50);
        pass(1_999);
        assertThat(times).hasSize(20);
        assertThat(alone.all).hasSize(10);
    }

    @Test
    void aGroupThatSettlesNothingKeepsOnlyItsShareOfThePlaces() {
        create(q -> q.maxInFlight(4));
        Inbox slow = consume(Q.group("slow"), false);
        Inbox fast = consume(Q.group("fast"), false);
        world.client.pause("q");
        send(30);
        world.client.resume("q");
        world.settle();
        for (int i = 0; i < 28; i++) {
            assertThat(world.stats("q").inFlight()).isEqualTo(4);
            fast.all.get(i).ack();
            world.settle();
        }
        assertThat(slow.all).hasSize(2);
        fast.all.forEach(Delivery::ack);
        world.settle();
        assertThat(slow.all).as("places that nobody else can use").hasSize(4);
        send(1);
        slow.last().ack();
        world.settle();
        assertThat(fast.all).as("the first lent place returns").hasSize(31);
    }

    @Test
    void broadcastsUrgentMessagesAndStreamsAreLimitedToo() {
        create(q -> q.ratePerSecond(5));
        consume(Q, true);
        consume(Q, true);
        send(3, Guarantee.BROADCAST);
        send(4, Guarantee.FIRE_AND_FORGET);
        pass(2_000);
        world.client.configure(spec(q -> q.retainTime(Duration.ofDays(1))));
        send(10);
        pass(2_000);
        assertThat(times).hasSize(20);
        assertThat(busiestSecond(times)).isEqualTo(5);
    }

    @Test
    void limitsCanBeAddedChangedAndRemoved() {
        create(q -> q);
        send(100);
        world.client.configure(spec(q -> q.ratePerSecond(0.001).maxInFlight(3)));
        consume(Q, false);
        assertThat(times).hasSize(1);
        assertThat(world.client.configure(spec(q -> q.ratePerSecond(10))).maxInFlight())
                .hasValue(3);
        pass(1_000);
        assertThat(times).hasSize(3);
        world.client.configure(spec(q -> q.maxInFlight(0)));
        pass(999);
        assertThat(times).hasSize(13);
        assertThat(world.client.configure(spec(q -> q.ratePerSecond(0))).isThrottled()).isFalse();
        world.settle();
        assertThat(times).hasSize(100);
    }

    @Test
    void aConsumerWithoutAThreadLosesItsTurnAndSavesNothingUp() {
        create(q -> q.ratePerSecond(10));
        List<Runnable> jammed = new ArrayList<>();
        world.client(jammed::add)
                .<String>consume(Q, String.class, any -> times.add(world.time.nanos()));
        send(100);
        jammed.remove(0).run();
        Inbox other = consume(Q, true);
        pass(2_000);
        assertThat(other.all).hasSizeGreaterThanOrEqualTo(19);
        jammed.remove(0).run();
        assertThat(busiestSecond(times)).isEqualTo(10);
    }

    @Test
    void aQueueWhosePlacesAreNeverFreedStandsStill() {
        create(q -> q.maxInFlight(1));
        Inbox inbox = consume(Q, false);
        send(3);
        world.passMillis(9_000);
        inbox.last().ack();
        world.settle();
        world.passMillis(2_000);
        assertThat(world.engine.gauges().get("q").throttling())
                .hasValueSatisfying(
                        figures -> {
                            assertThat(figures.standstillMs()).isEqualTo(2_000);
                            assertThat(figures.heldMs()).isEqualTo(11_000);
                        });
    }

    @Test
    void wrongValuesAreRefusedByTheirField() {
        for (double rate : new double[] {-1, 1e-9, 1e7, Double.NaN, Double.POSITIVE_INFINITY}) {
            assertThatThrownBy(() -> create(q -> q.ratePerSecond(rate)))
                    .hasMessageStartingWith("ratePerSecond: ");
        }
        assertThatThrownBy(() -> create(q -> q.maxInFlight(-1)))
                .hasMessageStartingWith("maxInFlight: ");
        assertThat(world.client.list()).isEmpty();
    }

    @Test
    @Tag("slow")
    void aRandomHistoryKeepsBothLimitsAndLeavesNothingBehind() {
        for (int seed = 0; seed < 30; seed++) {
            world = new QueueFixture(QueueEngineSettings.defaults(), seed, new MemoryStore());
            times.clear();
            Random random = new Random(seed);
            int rate = random.nextInt(3) * 60;
            int places = 1 + random.nextInt(6);
            create(
                    q ->
                            q.ratePerSecond(rate)
                                    .maxInFlight(places)
                                    .maxRetries(999)
                                    .backoff(Duration.ZERO));
            List<Inbox> inboxes = new ArrayList<>();
            for (int i = 0; i < 5; i++) {
                inboxes.add(consume(Q.group("g" + i % 3).prefetch(1 + random.nextInt(4)), false));
            }
            for (int round = 0; round < 150; round++) {
                Inbox one = inboxes.get(random.nextInt(5));
                switch (random.nextInt(12)) {
                    case 0 -> send(2);
                    case 1 -> send(1, Guarantee.BROADCAST);
                    case 2 -> world.client.pause("q");
                    case 3, 4 -> world.client.resume("q");
                    case 5 -> one.all.forEach(delivery -> delivery.nack("no"));
                    default -> one.all.forEach(Delivery::ack);
                }
                pass(random.nextInt(10));
                assertThat(world.stats("q").inFlight())
                        .as("seed %d", seed)
                        .isLessThanOrEqualTo(places);
            }
            world.client.resume("q");
            for (Inbox inbox : inboxes) {
                inbox.acks = true;
                inbox.all.forEach(Delivery::ack);
            }
            pass(4_000);
            assertThat(world.stats("q").depth()).as("seed %d", seed).isZero();
            if (rate > 0) {
                assertThat(busiestSecond(times))
                        .as("seed %d", seed)
                        .isLessThanOrEqualTo(rate + rate / 25);
            }
        }
    }
}
