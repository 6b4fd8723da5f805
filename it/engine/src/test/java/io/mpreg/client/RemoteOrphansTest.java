package io.mpreg.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.declaration.DurableReceiver;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.spi.ApplicationDeclarer;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SubscriptionSpec;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The declarations and the edition of an application reach its node over a connection. */
class RemoteOrphansTest {

    private static final SubscriptionSpec NAME =
            SubscriptionSpec.of("t").durable("n").persistent(true);

    private final RecordedNodes nodes = RecordedNodes.alone(List.of());

    @AfterEach
    void stop() {
        nodes.close();
    }

    private RecordedClient connect(String edition) {
        return new RecordedClient(new Recording(""), nodes, Edition.of(edition));
    }

    private RecordedClient instance(String... receivers) {
        RecordedClient instance = connect("0.5");
        ((ApplicationDeclarer) instance.client().schedules())
                .declareReceivers("shop", List.of(receivers));
        return instance;
    }

    private boolean hasOrphanAfter(Duration time) {
        nodes.time().advance(time);
        return nodes.node().client("test", Codecs.plain()).monitor().alerts().items().stream()
                .anyMatch(alert -> alert.type().equals("orphan"));
    }

    @Test
    void aDeclarationOutlastsALostLinkAndEndsWithItsClient() {
        RecordedClient old = instance("name n");
        old.client().topics().subscribe(NAME, String.class, message -> {}).close();
        instance();
        old.cut();
        assertThat(hasOrphanAfter(Duration.ofMinutes(6))).isFalse();

        old.client().close();
        assertThat(hasOrphanAfter(Duration.ofSeconds(6))).isTrue();
    }

    @Test
    void anInstanceThatIsCutOffHasFiveMinutesToReturn() {
        RecordedClient old = instance("name n");
        old.client().topics().subscribe(NAME, String.class, message -> {}).close();
        instance();
        assertThat(hasOrphanAfter(Duration.ofSeconds(6))).isFalse();

        old.cut();
        old.client().close();

        assertThat(hasOrphanAfter(Duration.ofMinutes(4))).isFalse();
        assertThat(hasOrphanAfter(Duration.ofMinutes(2))).isTrue();
    }

    @Test
    void aConsumerLearnsOfAGapAndThenDeclaresItsGroup() {
        DurableReceiver group = DurableReceiver.group("q", "g");
        RecordedClient worker = connect("0.5");
        worker.client().queues().create(QueueSpec.named("q"));
        worker.client().declarations().declare(DurableReceiver.group("q", "other"));
        ConsumerSpec spec = ConsumerSpec.of("q").group("g");
        worker.client().queues().consume(spec, String.class, one -> {}).close();
        nodes.time().skip(Duration.ofHours(25));
        nodes.time().advance(Duration.ofMinutes(1));

        try (var pull = worker.client().queues().openPull(spec, String.class)) {
            assertThat(pull.truncated()).isTrue();
        }
        worker.client().declarations().declare(group);

        assertThat(worker.client().declarations().remove(group)).isTrue();
        assertThat(worker.client().declarations().remove(group)).isFalse();
        assertThat(hasOrphanAfter(Duration.ofSeconds(6))).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"0.5, false", "0.6, true"})
    void aRegularConsumerAdoptsOnlyTheOrphanOfAnOlderEdition(String edition, boolean stays) {
        RemoteMpregClient client = connect(edition).client();
        ApplicationDeclarer shop = (ApplicationDeclarer) client.schedules();
        client.queues().create(QueueSpec.named("q"));
        shop.declareReceivers("shop", List.of("group q g"));
        client.queues().consume(ConsumerSpec.of("q").group("g"), String.class, one -> {});
        assertThat(hasOrphanAfter(Duration.ofSeconds(6))).isFalse();

        shop.declareReceivers("shop", List.of());

        assertThat(hasOrphanAfter(Duration.ofSeconds(6))).isTrue();
        assertThat(hasOrphanAfter(Duration.ofMinutes(2))).isEqualTo(stays);
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"0.3, true", "0.4, false"})
    void theNameOfAnEarlyEditionYields(String edition, boolean yields) {
        try (RemoteMpregClient client = connect(edition).client()) {
            client.topics().subscribe(NAME, String.class, message -> {}).close();
            client.topics()
                    .publish(Publication.on("t").payload("x").guarantee(Guarantee.AT_LEAST_ONCE));
        }
        assertThat(hasOrphanAfter(Duration.ofHours(25))).isEqualTo(yields);
    }
}
