package io.mpreg.engine.pubsub;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.Message;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.Payload;
import io.mpreg.api.Priority;
import io.mpreg.api.Ulid;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.pubsub.ExchangeFixture.Inbox;
import io.mpreg.engine.pubsub.backlog.Backlog;
import io.mpreg.engine.pubsub.backlog.BacklogReplay;
import io.mpreg.engine.pubsub.deliver.ExchangeContext;
import io.mpreg.engine.pubsub.spi.PubSubSettings;
import io.mpreg.engine.pubsub.spi.SubscriptionTerms;
import io.mpreg.engine.route.InterestKind;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.Provenance;
import io.mpreg.engine.route.RouteReceiver;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The seam between replayed and live messages. */
class ReplayTest {

    private final ExchangeFixture fixture = new ExchangeFixture();
    private final TopicClient client = fixture.client(Runnable::run);
    private final Inbox inbox = new Inbox();

    @Test
    @Timeout(60)
    void subscribingDuringADispatchGetsTheMessageOnce() throws InterruptedException {
        Gatekeeper keeper = new Gatekeeper();
        fixture.router.add(TopicPattern.of("a.#"), keeper);
        client.publish("b", 0);
        Thread publisher =
                new Thread(
                        () -> {
                            client.publish("a.1", 1);
                            client.publish("b", 2);
                        });
        publisher.start();
        keeper.asked.await();
        Thread subscriber =
                new Thread(
                        () ->
                                inbox.on(
                                        client,
                                        SubscriptionSpec.of("#").backlog(Duration.ofMinutes(1))));
        subscriber.start();
        keeper.open.countDown();
        publisher.join();
        subscriber.join();
        client.publish("a.1", 3);
        assertThat(inbox.bodies()).containsExactly("0", "1", "2", "3");
        assertThat(inbox.messages.get(3)).extracting(Message::replayed).isEqualTo(false);
    }

    @Test
    void theReplayEndsAtTheRegistration() {
        Platform platform = new Platform(fixture.time, fixture.time, Runnable::run, Thread::new);
        ExchangeContext shared =
                new ExchangeContext(
                        PubSubSettings.defaults(),
                        ExchangeFixture.NODE,
                        platform,
                        new UlidSource(fixture.time, fixture.random),
                        fixture.router,
                        fixture.monitor,
                        MemoryBudget.unlimited());
        Backlog backlog =
                new Backlog(
                        shared.settings, fixture.time, shared.sequencer, MemoryBudget.unlimited());
        SubscriptionSpec spec = SubscriptionSpec.of("a").backlog(Duration.ofMinutes(1));
        BacklogReplay replay =
                new BacklogReplay(backlog, spec, SubscriptionTerms.of(spec, shared.settings));
        backlog.add(message("1"), 0);
        replay.register(() -> {});
        backlog.add(message("2"), 0);
        assertThat(replay.messages())
                .extracting(kept -> kept.payload().text())
                .containsExactly("1");
    }

    private UnifiedMessage message(String body) {
        return new UnifiedMessage(
                new Ulid(1, Long.parseLong(body)),
                TopicName.of("a"),
                MessageKind.PUBSUB,
                Guarantee.AT_LEAST_ONCE,
                Priority.NORMAL,
                Payload.json(body),
                Headers.NONE,
                Provenance.local(MpregSystem.PUBSUB, ExchangeFixture.NODE.cluster()),
                fixture.time.millis(),
                UnifiedMessage.NO_DEADLINE);
    }

    /** A receiver that blocks the dispatch until it is opened. */
    private static final class Gatekeeper implements RouteReceiver {
        final CountDownLatch asked = new CountDownLatch(1);
        final CountDownLatch open = new CountDownLatch(1);

        @Override
        public InterestKind kind() {
            return InterestKind.SUBSCRIPTION;
        }

        @Override
        public String id() {
            return "gatekeeper";
        }

        @Override
        public void accept(UnifiedMessage message) {
            asked.countDown();
            try {
                open.await();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
