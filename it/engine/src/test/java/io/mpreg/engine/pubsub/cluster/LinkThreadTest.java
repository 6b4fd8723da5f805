package io.mpreg.engine.pubsub.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.concurrent.SerialExecutor;
import io.mpreg.engine.pubsub.Burst;
import io.mpreg.engine.route.InterestKind;
import io.mpreg.engine.route.RouteReceiver;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.topic.TopicPattern;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The thread of a link also reads the frames of replicas, so publications must not keep it. */
class LinkThreadTest extends ThreeNodes {
    private final List<Boolean> onWorker = new ArrayList<>();

    @BeforeEach
    void watchArrivals() {
        listen("b", "t");
        nodes.node("b")
                .router()
                .add(
                        TopicPattern.of("t"),
                        new RouteReceiver() {
                            @Override
                            public InterestKind kind() {
                                return InterestKind.SUBSCRIPTION;
                            }

                            @Override
                            public String id() {
                                return "watch";
                            }

                            @Override
                            public void accept(UnifiedMessage message) {
                                // The simulation has only one thread, so the stack tells who
                                // delivers.
                                onWorker.add(
                                        StackWalker.getInstance()
                                                .walk(
                                                        frames ->
                                                                frames.anyMatch(
                                                                        frame ->
                                                                                frame.getClassName()
                                                                                        .equals(
                                                                                                SerialExecutor
                                                                                                        .class
                                                                                                        .getName()))));
                            }
                        });
        settle();
    }

    private void send(int bytes) {
        on("a").publish("t", "x".repeat(bytes));
        settle();
    }

    @Test
    void onlyALargeBatchGoesToAWorker() {
        send(10);
        send(5_000);

        assertThat(onWorker).containsExactly(false, true);
    }

    @Test
    void aSmallBatchGoesToAWorkerWhileAPublisherHasTheLock() {
        Burst busy = nodes.node("b").exchange().burst();
        busy.begin();
        send(10);
        assertThat(busy.end()).isEmpty();

        assertThat(onWorker).containsExactly(true);
    }
}
