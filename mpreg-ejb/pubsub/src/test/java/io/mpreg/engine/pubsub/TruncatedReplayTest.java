package io.mpreg.engine.pubsub;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Ulid;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.engine.pubsub.spi.PubSubSettings;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A replay says whether the backlog has lost any of the messages that it asks for. */
class TruncatedReplayTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration HOUR = Duration.ofHours(1);
    private static final int KEPT = 5;

    /** An id from the hash of a key, whose time is in the year 7591. */
    private static final Ulid HASH = new Ulid(177_400_000_000_000L << 16, 1);

    private ExchangeFixture fixture = keeping(KEPT, 1 << 20);

    private static ExchangeFixture keeping(int messages, long bytes) {
        return new ExchangeFixture(
                PubSubTestSettings.backlog(PubSubSettings.defaults(), HOUR, messages, bytes), 1);
    }

    private List<Ulid> publish(String topic, int count) {
        TopicClient client = fixture.client();
        return IntStream.range(0, count)
                .mapToObj(n -> client.publish(topic, n).messageId())
                .toList();
    }

    private boolean truncated(SubscriptionSpec spec) {
        return new ExchangeFixture.Inbox().on(fixture.client(), spec).truncated();
    }

    private boolean truncated(String pattern, Duration backlog) {
        return truncated(SubscriptionSpec.of(pattern).backlog(backlog));
    }

    @Test
    void onlyTheTopicsThatHaveLostMessagesAreTruncated() {
        publish("q.full", KEPT);
        publish("q.over", KEPT + 1);
        assertThat(truncated("q.full", MINUTE)).isFalse();
        assertThat(truncated("q.over", MINUTE)).isTrue();
        assertThat(truncated("q.*", MINUTE)).isTrue();
        assertThat(truncated("r.*", MINUTE)).isFalse();
        assertThat(truncated(SubscriptionSpec.of("q.over"))).isFalse();
    }

    @Test
    void aLossBeforeTheRequestedTimeDoesNotCount() {
        publish("q", 3);
        fixture.time.advance(MINUTE.multipliedBy(2));
        publish("q", KEPT);
        assertThat(truncated("q", MINUTE)).isFalse();
        assertThat(truncated("q", MINUTE.multipliedBy(3))).isTrue();
    }

    @Test
    void aWeekIsTruncatedOnlyIfItHadMessagesBeyondTheBacklogsTime() {
        publish("old", 1);
        fixture.time.advance(HOUR.multipliedBy(2));
        publish("new", 1);
        assertThat(truncated("new", Duration.ofDays(7))).isFalse();
        assertThat(truncated("old", Duration.ofDays(7))).isTrue();
        assertThat(truncated("old", HOUR)).isFalse();
    }

    @Test
    void sinceIsWholeWhileItsMessageIsKept() {
        List<Ulid> ids = publish("q", KEPT + 3);
        assertThat(truncated(SubscriptionSpec.of("q").since(ids.get(3)))).isFalse();
        assertThat(truncated(SubscriptionSpec.of("q").since(ids.get(1)))).isTrue();
    }

    @Test
    void sinceIsTruncatedByALaterLossOnAnotherTopic() {
        publish("q.busy", KEPT + 1);
        fixture.time.advance(MINUTE);
        SubscriptionSpec resumed = SubscriptionSpec.of("q.*").since(publish("q.rare", 1).get(0));
        publish("q.busy", KEPT);
        assertThat(truncated(resumed)).isFalse();
        publish("q.busy", 1);
        assertThat(truncated(resumed)).isTrue();
    }

    @Test
    void sinceAMessageFromBeforeTheStartIsTruncated() {
        Ulid earlier = new Ulid((fixture.time.millis() - 1) << 16, 0);
        publish("q", 1);
        assertThat(truncated(SubscriptionSpec.of("q").since(earlier))).isTrue();
    }

    @Test
    void sinceAnUnknownIdFromTheFutureReplaysAllThatIsKept() {
        publish("q", 3);

        var resumed =
                new ExchangeFixture.Inbox()
                        .on(fixture.client(), SubscriptionSpec.of("q").since(HASH));

        assertThat(resumed.replayed()).isEqualTo(3);
        assertThat(resumed.truncated()).isTrue();
    }

    @Test
    void aMessageWithAChosenIdFollowsAnUnknownOneByItsTimestamp() {
        TopicClient client = fixture.client();
        client.publish(Publication.on("q").payload("before").messageId(HASH));
        fixture.time.advance(MINUTE);
        Ulid unknown = publish("other", 1).getFirst();
        fixture.time.advance(MINUTE);
        client.publish(Publication.on("q").payload("after").messageId(new Ulid(0, 17)));

        ExchangeFixture.Inbox inbox = new ExchangeFixture.Inbox();
        inbox.on(client, SubscriptionSpec.of("q").since(unknown));
        fixture.settle();

        assertThat(inbox.bodies()).containsExactly("after");
    }

    @Test
    void aTopicThatWasEvictedWholeIsTruncated() {
        fixture = keeping(1_000, 4_096);
        publish("first", 1);
        publish("second", 100);
        assertThat(fixture.client().latest("first", 1)).isEmpty();
        assertThat(truncated("first", MINUTE)).isTrue();
    }

    @Test
    void withoutABacklogEveryReplayIsTruncated() {
        fixture = keeping(0, 0);
        assertThat(truncated("q", MINUTE)).isTrue();
    }
}
