package io.mpreg.engine.queue.cluster;

import static io.mpreg.engine.queue.cluster.OwnerSteps.fails;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.SendStrategy;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A fan-out was confirmed although a queue whose owner was away never got its copy. */
class RoutedSendToAnAbsentQueueTest {

    @Test
    void theSendFailsAndItsRepetitionReachesEachQueueOnce() {
        try (OwnerSteps lab = new OwnerSteps(1)) {
            lab.create("a", "near", "t");
            lab.create("c", "far", "t");
            lab.isolate("c");
            QueueMessage message = QueueMessage.of(7).guarantee(Guarantee.EXACTLY_ONCE);
            MpregException failure =
                    fails(
                            ErrorCode.UNAVAILABLE,
                            () -> lab.at("b").sendVia("t", message, SendStrategy.FANOUT_ALL));
            assertThat(failure.details())
                    .containsEntry("queues", List.of())
                    .containsEntry("refused", Map.of("far", "MPREG-1503"));
            lab.heal();
            Ulid id = Ulid.parse(String.valueOf(failure.details().get("messageId")));
            lab.at("b").sendVia("t", message.messageId(id), SendStrategy.FANOUT_ALL);
            assertThat(lab.waiting("b", "near")).containsExactly(7);
            assertThat(lab.waiting("b", "far")).containsExactly(7);
        }
    }
}
