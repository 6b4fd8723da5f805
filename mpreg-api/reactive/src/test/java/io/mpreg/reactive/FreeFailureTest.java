package io.mpreg.reactive;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregLimitException;
import io.mpreg.api.queue.QueueSpec;
import java.util.List;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.junit.jupiter.api.Test;

/** A channel whose method fails for a cause outside the message. */
class FreeFailureTest {

    @Test
    void aMessageThatWaitsForRoomLetsOthersPass() throws Exception {
        try (ApplicationRig rig = new ApplicationRig().startNode()) {
            rig.other().queues().create(QueueSpec.builder("orders").maxRetries(0).build());
            List.of(1, 2).forEach(order -> rig.other().queues().send("orders", order));
            Downstream method =
                    Downstream.of(
                            rig.channels(int.class)
                                    .incoming(ChannelConfig.of("in", "queue=orders", "prefetch=1")),
                            99);
            Message<?> next = method.arrived.take();
            for (int i = 0; i < 6 && next.getPayload().equals(1); i++) {
                var unused = next.nack(MpregLimitException.refusal("full", 1, 1000));
                next = method.arrived.take();
            }
            assertThat(next.getPayload()).isEqualTo(2);
            var unused = next.ack();
            assertThat(method.acknowledge(1)).containsExactly(1);
        }
    }
}
