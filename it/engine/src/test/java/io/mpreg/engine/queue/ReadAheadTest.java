package io.mpreg.engine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.spi.DistantConsumer;
import io.mpreg.engine.queue.replica.ReplicaSteps;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The deliveries that a consumer on another node than its queue asks for in advance. */
class ReadAheadTest {

    @Test
    void theOwnerKeepsAsManyUnsettledAsWereLastAskedFor() {
        try (ReplicaSteps lab = new ReplicaSteps(1, Map.of()).start("a", "b")) {
            lab.queues("a").create(QueueSpec.builder("jobs").replicas(1).build());
            IntStream.range(0, 20).forEach(job -> lab.queues("a").send("jobs", job));
            List<Delivery<Integer>> got = new ArrayList<>();
            Consumer consumer =
                    lab.queues("b")
                            .<Integer>consume(
                                    ConsumerSpec.of("jobs").prefetch(1), Integer.class, got::add);
            DistantConsumer distant = (DistantConsumer) consumer;
            lab.pass(500);
            assertThat(got).hasSize(1);
            assertThat(distant.isDistant()).isTrue();

            assertThat(lab.await(distant.readAhead(4))).isTrue();
            lab.pass(500);
            assertThat(got).extracting(Delivery::body).containsExactly(0, 1, 2, 3, 4);

            assertThat(lab.await(distant.readAhead(0))).isTrue();
            List.copyOf(got).forEach(job -> lab.await(job.ack()));
            lab.pass(500);
            assertThat(got).hasSize(6);
        }
    }
}
