package io.mpreg.reactive;

import static io.mpreg.reactive.ChannelCase.await;
import static io.mpreg.reactive.ChannelCase.numbers;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.client.ApplicationRuntime;
import io.mpreg.client.Receivers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Channels whose node starts later than their application, or restarts. */
@Timeout(60)
class NodeOutageTest {

    @Test
    void channelsAreWiredWithoutANodeAndHearTheirOwnFirstPublication() throws Exception {
        try (ApplicationRig rig = new ApplicationRig()) {
            Channels channels =
                    new Channels(
                            rig.bean(MpregClient.class),
                            name -> Set.of(int.class),
                            new ChannelMethods(),
                            new Receivers());
            Upstream out = new Upstream(channels.outgoing(ChannelConfig.of("out", "topic=a")));
            Downstream plain =
                    Downstream.of(channels.incoming(ChannelConfig.of("in", "topic=a")), 1);
            Downstream durable =
                    Downstream.of(
                            channels.incoming(ChannelConfig.of("kept", "topic=a", "durable=kept")),
                            1);
            channels.start(rig.bean(ApplicationRuntime.class));
            CompletableFuture<Void> sent = out.send(1);

            rig.startNode();

            sent.get();
            assertThat(plain.acknowledge(1)).containsExactly(1);
            assertThat(durable.acknowledge(1)).containsExactly(1);
            channels.stop(Duration.ZERO);
        }
    }

    @Test
    void allChannelsGoOnAfterARestartOfTheNode(@TempDir Path folder) throws Exception {
        try (ApplicationRig rig = new ApplicationRig().storingIn(folder).startNode()) {
            Channels channels = rig.channels(int.class);
            Upstream out = new Upstream(channels.outgoing(ChannelConfig.of("out", "queue=q")));
            Downstream queue = Downstream.of(channels.incoming(ChannelConfig.of("q")), 100);
            Downstream topic =
                    Downstream.of(
                            channels.incoming(ChannelConfig.of("in", "topic=a", "prefetch=4")),
                            100);
            out.send(0).get();
            var unsettled = queue.next();
            await().until(() -> !channels.missesPublications());
            rig.other().topics().publish("a", -1);
            topic.acknowledge(1);

            rig.stopNode();
            unsettled.ack();
            CompletableFuture<Void> meanwhile = out.send(1);
            rig.startNode();

            meanwhile.get();
            assertThat(queue.acknowledge(2)).containsExactly(0, 1);
            await().until(() -> rig.other().topics().publish("a", 0).matched() == 1);
            numbers(1, 50).forEach(number -> rig.other().topics().publish("a", number));
            assertThat(topic.acknowledge(50)).isEqualTo(numbers(0, 50));
            channels.stop(Duration.ZERO);
        }
    }
}
