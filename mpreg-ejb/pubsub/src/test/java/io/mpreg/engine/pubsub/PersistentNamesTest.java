package io.mpreg.engine.pubsub;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Message;
import io.mpreg.api.MpregException;
import io.mpreg.api.topic.SlowConsumerPolicy;
import io.mpreg.api.topic.Subscription;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.engine.pubsub.ExchangeFixture.Inbox;
import io.mpreg.engine.pubsub.spi.PubSubSettings;
import io.mpreg.engine.queue.cluster.HeapQueueDisk;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class PersistentNamesTest {

    private static final SubscriptionSpec SPEC =
            SubscriptionSpec.of("a.#").durable("d").persistent(true);

    private final HeapQueueDisk store = new HeapQueueDisk();
    private ExchangeFixture fixture = new ExchangeFixture(PubSubSettings.defaults(), 1, store);
    private final Inbox inbox = new Inbox();

    private void restart() {
        fixture.close();
        fixture = new ExchangeFixture(PubSubSettings.defaults(), 1, store);
    }

    @Test
    void pendingMessagesSurviveARestart() {
        Subscription first = inbox.on(fixture.client(), SPEC);
        fixture.client().publish("a.x", "delivered");
        fixture.settle();
        first.close();
        fixture.client().publish("a.x", "1");
        fixture.client().publish("b", "other");
        restart();
        fixture.client().publish("a.y", "2");
        Inbox later = new Inbox();
        Subscription second = later.on(fixture.client(), SPEC);
        fixture.client().publish("a.z", "3");
        fixture.settle();
        assertThat(second.replayed()).isEqualTo(2);
        assertThat(later.bodies()).containsExactly("1", "2", "3");
        assertThat(later.messages).extracting(Message::replayed).containsExactly(true, true, false);
        assertThat(store.size()).isZero();
    }

    @Test
    void undeliveredMessagesArriveAfterARestart() {
        inbox.on(fixture.client(), SPEC);
        fixture.client().publish("a", "1");
        fixture.client().publish("a", "2");
        restart();
        Inbox later = new Inbox();
        later.on(fixture.client(), SPEC);
        fixture.settle();
        assertThat(inbox.messages).isEmpty();
        assertThat(later.bodies()).containsExactly("1", "2");
    }

    @Test
    void aNodeWithoutAStoreRefuses() {
        TopicClient plain = new ExchangeFixture().client();
        for (SubscriptionSpec spec : List.of(SPEC, SubscriptionSpec.of("a").persistent(true))) {
            assertThatThrownBy(() -> inbox.on(plain, spec))
                    .isInstanceOfSatisfying(
                            MpregException.class,
                            e -> assertThat(e.code()).isEqualTo(ErrorCode.BAD_REQUEST))
                    .hasMessageContaining("persistent");
        }
        assertThat(plain.publish("a", 1).matched()).isZero();
    }

    @Test
    void aNameThatExpiresIsForgotten() {
        inbox.on(fixture.client(), SPEC).close();
        fixture.client().publish("a", "1");
        assertThat(store.size()).isOne();
        restart();
        fixture.time.advance(Duration.ofHours(25));
        fixture.settle();
        assertThat(fixture.queueNames()).isEmpty();
        assertThat(store.size()).isZero();
        assertThat(fixture.exchange.statistics().subscriptions()).isZero();
    }

    @Test
    void aNameMayBecomePersistentAndCeaseToBe() {
        SubscriptionSpec inMemory = SPEC.persistent(false);
        inbox.on(fixture.client(), inMemory).close();
        fixture.client().publish("a", "1");
        assertThat(store.size()).isZero();
        inbox.on(fixture.client(), SPEC.credit(0)).close();
        assertThat(store.size()).isOne();
        inbox.on(fixture.client(), inMemory.credit(0)).close();
        assertThat(store.size()).isZero();
        assertThat(fixture.queueNames()).isEmpty();
        inbox.on(fixture.client(), inMemory);
        fixture.settle();
        assertThat(inbox.bodies()).containsExactly("1");
    }

    @Test
    void aMessageThatTheDiskRefusesIsCounted() {
        inbox.on(fixture.client(), SPEC).close();
        store.capacity = 0;
        fixture.client().publish("a", "1");
        store.capacity = 1;
        fixture.client().publish("a", "2");
        inbox.on(fixture.client(), SPEC);
        fixture.settle();

        assertThat(inbox.bodies()).containsExactly("2");
        assertThat(fixture.exchange.statistics().unsaved()).isOne();
    }

    @Test
    @Tag("slow")
    void nothingIsLostNorLeftWhateverThePolicy() {
        for (long seed = 0; seed < 100; seed++) {
            Random random = new Random(seed);
            HeapQueueDisk kept = new HeapQueueDisk();
            PubSubSettings settings = PubSubTestSettings.buffer(1 + random.nextInt(8));
            ExchangeFixture node = new ExchangeFixture(settings, seed, kept);
            SlowConsumerPolicy policy =
                    random.nextBoolean()
                            ? SlowConsumerPolicy.DROP_OLDEST
                            : SlowConsumerPolicy.DROP_NEWEST;
            List<String> got = new ArrayList<>();
            Subscription there = null;
            int number = 0;
            long dropped = 0;
            for (int step = 0; step < 60; step++) {
                switch (random.nextInt(6)) {
                    case 0 -> {
                        if (there == null) {
                            there =
                                    node.client()
                                            .<String>subscribe(
                                                    SPEC.onSlow(policy),
                                                    String.class,
                                                    m -> got.add(m.body()));
                        } else {
                            there.close();
                            there = null;
                        }
                    }
                    case 1 -> {
                        dropped += drops(node);
                        node.close();
                        node = new ExchangeFixture(settings, seed + step, kept);
                        there = null;
                    }
                    case 2 -> node.step();
                    default -> {
                        if (!node.queueNames().isEmpty()) {
                            node.client().publish("a." + step % 3, number++);
                        }
                    }
                }
            }
            if (there != null) {
                there.close();
            }
            node.client().<String>subscribe(SPEC, String.class, m -> got.add(m.body()));
            node.settle();
            dropped += drops(node);
            assertThat(got).as("seed %d", seed).doesNotHaveDuplicates();
            assertThat(got.size() + dropped).as("seed %d", seed).isEqualTo(number);
            assertThat(kept.size()).as("seed %d", seed).isZero();
        }
    }

    private static long drops(ExchangeFixture node) {
        return node.exchange.statistics().dropped().values().stream()
                .mapToLong(Long::longValue)
                .sum();
    }
}
