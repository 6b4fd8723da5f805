package io.mpreg.engine.pubsub;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Ulid;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.pubsub.spi.PubSubSettings;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The ids of EXACTLY_ONCE publications count towards the node's memory. */
class DeduplicationMemoryTest {
    private final MemoryBudget memory = new MemoryBudget(1 << 20, Runnable::run);
    private final ExchangeFixture fixture =
            new ExchangeFixture(PubSubSettings.defaults(), 1, memory);
    private final TopicClient client = fixture.client();
    private final Publication publication =
            Publication.on("a.b").payload("x").guarantee(Guarantee.EXACTLY_ONCE);

    @Test
    void idsAreBookedOnceAndReleasedWithoutAnotherPublication() {
        Ulid id = client.publish(publication).messageId();
        long booked = memory.used("pubsub.ids");
        assertThat(booked).isPositive();
        pass(Duration.ofMinutes(4));
        assertThat(client.publish(publication.messageId(id)).duplicate()).isTrue();
        assertThat(memory.used("pubsub.ids")).isEqualTo(booked);
        pass(Duration.ofMinutes(2));
        assertThat(memory.used("pubsub.ids")).isZero();
        assertThat(fixture.exchange.statistics().evictedIds()).isZero();
    }

    @Test
    void theOldestIdsAreEvictedAndCounted() {
        Ulid oldest = client.publish(publication).messageId();
        long each = memory.used("pubsub.ids");
        Ulid newest = oldest;
        for (int i = 1; i < 3000; i++) {
            newest = client.publish(publication).messageId();
        }
        long booked = memory.used("pubsub.ids");
        assertThat(booked).isBetween(memory.limit() / 4 - each, memory.limit() / 4);
        assertThat(fixture.exchange.statistics().evictedIds()).isEqualTo(3000 - booked / each);
        assertThat(client.publish(publication.messageId(newest)).duplicate()).isTrue();
        assertThat(client.publish(publication.messageId(oldest)).duplicate()).isFalse();
    }

    private void pass(Duration time) {
        fixture.time.advance(time);
        fixture.settle();
    }
}
