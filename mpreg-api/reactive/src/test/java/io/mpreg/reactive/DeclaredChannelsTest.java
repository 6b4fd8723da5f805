package io.mpreg.reactive;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.monitor.Alert;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.topic.Publication;
import io.mpreg.client.Receivers;
import io.mpreg.test.TestCluster;
import io.mpreg.test.TestNode;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.eclipse.microprofile.config.Config;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The groups and durable names of channels, over the deployments of their application. */
@Tag("slow")
class DeclaredChannelsTest {

    /** Wires the channels before the application starts, as a server does. */
    private static void wire(MpregClient client, Receivers receivers, String name) {
        Channels channels =
                new Channels(client, any -> Set.of(int.class), new ChannelMethods(), receivers);
        channels.incoming(ChannelConfig.of("orders", "group=" + name));
        channels.incoming(ChannelConfig.of("events", "topic=events", "durable=" + name));
        channels.incoming(ChannelConfig.of("kept"));
    }

    @Singleton
    static class Old {
        void start(
                @Observes @Priority(1) @Initialized(ApplicationScoped.class) Object event,
                MpregClient client,
                Receivers receivers) {
            wire(client, receivers, "old");
        }
    }

    @Singleton
    static class Renamed {
        void start(
                @Observes @Priority(1) @Initialized(ApplicationScoped.class) Object event,
                MpregClient client,
                Receivers receivers) {
            wire(client, receivers, "new");
        }
    }

    /** Sends while its channels have their subscribers, but have yet to attach to the node. */
    @Singleton
    static class Early {
        void start(
                @Observes @Priority(1) @Initialized(ApplicationScoped.class) Object event,
                MpregClient client,
                Receivers receivers) {
            Channels channels =
                    new Channels(client, any -> Set.of(int.class), new ChannelMethods(), receivers);
            for (Config channel :
                    List.of(
                            ChannelConfig.of("orders", "group=billing"),
                            ChannelConfig.of("orders", "group=archive"),
                            ChannelConfig.of("events", "topic=placed", "durable=audit"))) {
                channels.incoming(channel).subscribe(new Downstream());
            }
            client.queues().send("orders", 1);
            client.topics()
                    .publish(
                            Publication.on("placed").payload(2).guarantee(Guarantee.AT_LEAST_ONCE));
        }
    }

    @Test
    void theyExistBeforeTheFirstMessageOfTheirApplication() {
        try (TestNode node = TestNode.start(Early.class)) {
            for (ConsumerSpec reader :
                    List.of(
                            ConsumerSpec.of("orders").group("billing"),
                            ConsumerSpec.of("orders").group("archive"),
                            ConsumerSpec.of("audit"))) {
                try (var source = node.client().queues().openPull(reader, Integer.class)) {
                    assertThat(source.take(Duration.ofSeconds(1))).as("%s", reader).isPresent();
                }
            }
        }
    }

    private static List<String> orphans(TestCluster cluster) {
        cluster.advance(Duration.ofSeconds(6));
        return cluster.client().monitor().alerts().items().stream()
                .filter(alert -> alert.type().equals("orphan"))
                .map(Alert::subject)
                .toList();
    }

    @Test
    void theyStayWhileTheApplicationIsAwayAndAreOrphansWhenItRunsWithoutThem() {
        try (TestCluster cluster =
                TestCluster.start(1, Map.of("mpreg.client.compatibility", "0.5"), Old.class)) {
            var queues = cluster.client().queues();
            List.of("orders", "old", "kept")
                    .forEach(queue -> queues.create(QueueSpec.named(queue)));
            for (String group : List.of("old", "other")) {
                queues.consume(
                                ConsumerSpec.of("orders").group(group),
                                Integer.class,
                                delivery -> {})
                        .close();
            }

            cluster.node("a").restartWith();
            cluster.advance(Duration.ofMinutes(6));
            assertThat(orphans(cluster)).isEmpty();

            cluster.node("a").restartWith(Renamed.class);
            assertThat(orphans(cluster)).containsExactlyInAnyOrder("orders", "old");
        }
    }
}
