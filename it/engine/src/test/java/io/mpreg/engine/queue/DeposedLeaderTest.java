package io.mpreg.engine.queue;

import static io.mpreg.engine.queue.replica.ReplicaSteps.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.queue.replica.ReplicaSteps;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A request that has found the leader of its queue runs just after the lead has moved. */
class DeposedLeaderTest {
    @Test
    void theQueueIsUnavailableThereAndNotMissing() {
        try (ReplicaSteps lab = new ReplicaSteps(1, Map.of("mpreg.queue.replicas", "3"))) {
            lab.start("a", "b", "c").queues("a").create(QueueSpec.named(QUEUE));
            lab.lead("a");
            QueueAdministration former =
                    lab.node("a")
                            .queues()
                            .administration(
                                    new ClientContext(
                                            new Caller("test", "", Set.of(), Caller.Origin.LOCAL),
                                            Codecs.plain(),
                                            lab.node("a").gate(),
                                            lab.platform("a").workers()));
            assertThat(former.info(QUEUE)).isPresent();

            lab.lead("b");

            assertThatThrownBy(() -> former.info(QUEUE))
                    .isInstanceOf(MpregUnavailableException.class);
            assertThatThrownBy(() -> former.pastConsumers(QUEUE))
                    .isInstanceOf(MpregUnavailableException.class);
            assertThat(former.info("other")).isEmpty();
        }
    }
}
