package io.mpreg.engine.pubsub.deliver;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.NodeInfo;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.monitor.MonitorSettings;
import io.mpreg.engine.monitor.NodeMonitor;
import io.mpreg.engine.pubsub.spi.PubSubSettings;
import io.mpreg.engine.pubsub.spi.SubscriptionTerms;
import io.mpreg.engine.route.UnifiedRouter;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.engine.time.VirtualTime;
import io.mpreg.wire.rpc.SignalIds;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The phases, holds and credit of a subscription. */
class SubscriberLifecycleTest {
    private final ExchangeContext shared = exchange();
    private final SubscriptionTerms terms =
            SubscriptionTerms.of(SubscriptionSpec.of("a").credit(2), shared.settings);
    private final ListenerAdapter first = listener("first");
    private final ListenerAdapter second = listener("second");
    private final SubscriberLifecycle lifecycle =
            new Subscriber(shared, terms, first, slow -> {}).lifecycle();

    private static ExchangeContext exchange() {
        NodeInfo node = new NodeInfo("n1", "c1", "test");
        VirtualTime time = new VirtualTime();
        Platform platform = new Platform(time, time, Runnable::run, Thread::new);
        UlidSource ulids = new UlidSource(time, new Random(1));
        return new ExchangeContext(
                PubSubSettings.defaults(),
                node,
                platform,
                ulids,
                new UnifiedRouter(node),
                new NodeMonitor(MonitorSettings.defaults(), node, platform, ulids),
                MemoryBudget.unlimited());
    }

    private ListenerAdapter listener(String id) {
        return new ListenerAdapter(
                shared, null, id, Object.class, false, message -> {}, SignalIds.NONE);
    }

    @Test
    void eachHoldStopsDeliveryByItself() {
        assertThat(lifecycle.delivers()).isFalse();
        lifecycle.pause(true);
        lifecycle.open(List.of());
        assertThat(lifecycle.delivers()).isFalse();
        lifecycle.pause(false);
        assertThat(lifecycle.delivers()).isTrue();
    }

    @Test
    void aSubscriptionIsNotAwayBetweenAListenerAndItsReplacement() {
        lifecycle.open(List.of());
        assertThat(lifecycle.detachForReplacement(first)).isTrue();
        assertThat(lifecycle.isAway()).isFalse();
        assertThat(lifecycle.delivers()).isFalse();

        lifecycle.attach(terms, second);
        assertThat(lifecycle.detach(first)).isFalse();
        assertThat(lifecycle.detach(second)).isTrue();
        assertThat(lifecycle.isAway()).isTrue();
    }

    @Test
    void aListenerThatAttachesAfterTheEndGetsNothingButStaysKnown() {
        lifecycle.open(List.of());
        lifecycle.drain();
        lifecycle.attach(terms, second);
        assertThat(lifecycle.delivers()).isFalse();
        assertThat(lifecycle.isFor(second)).isFalse();
        assertThat(lifecycle.stop(second)).isTrue();
        assertThat(lifecycle.isDrained()).isTrue();
    }

    @Test
    void creditBelongsToTheCurrentListener() {
        lifecycle.spend(2);
        lifecycle.detach(first);
        lifecycle.attach(terms, second);
        lifecycle.grant(first, 10);
        lifecycle.grant(second, 1);
        assertThat(lifecycle.credit()).isEqualTo(3);
    }
}
