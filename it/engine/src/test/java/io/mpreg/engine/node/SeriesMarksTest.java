package io.mpreg.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Ulid;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.RecordCopy;
import io.mpreg.engine.cluster.spi.ClusterSettings;
import io.mpreg.engine.cluster.spi.WithoutMajority;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.system.NodeSettings;
import io.mpreg.engine.time.MessageSeries;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The progress of a series outlasts its messages, the window and a restart, in a real journal. */
@Tag("slow")
class SeriesMarksTest {

    private static final long SERIES = 42;

    @TempDir Path data;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRepeatIsRecognisedAfterRestarts(boolean stream) {
        try (ThreadedNode lab = ThreadedNode.secured(data)) {
            QueueClient queues = asNode(lab);
            QueueSpec.Builder spec = QueueSpec.builder("q").dedupeWindow(Duration.ofMillis(1));
            queues.create((stream ? spec.retainTime(Duration.ofDays(1)) : spec).build());
            assertThat(isDuplicate(queues, 1)).isFalse();
            assertThat(isDuplicate(queues, 3)).isFalse();
            queues.purge("q");
        }
        for (int start = 0; start < 2; start++) {
            try (ThreadedNode lab = ThreadedNode.secured(data)) {
                lab.time.advance(Duration.ofSeconds(2));
                assertThat(isDuplicate(asNode(lab), 2)).isTrue();
                assertThat(isDuplicate(asNode(lab), 3 + start)).isTrue();
                assertThat(isDuplicate(asNode(lab), 4 + start)).isFalse();
                asNode(lab).purge("q");
            }
        }
    }

    @Test
    void theSameDeduplicationIdFromAClientIsAnOrdinaryOneAlsoAfterARestart() {
        try (ThreadedNode lab = ThreadedNode.secured(data)) {
            assertThat(isDuplicate(asClient(lab), 3)).isFalse();
            assertThat(isDuplicate(asClient(lab), 2)).isFalse();
        }
        try (ThreadedNode lab = ThreadedNode.secured(data)) {
            QueueMessage again = message(3).messageId(MessageSeries.id(SERIES, 9));
            assertThat(asClient(lab).send("q", again).duplicate()).isTrue();
            assertThat(isDuplicate(asClient(lab), 1)).isFalse();
        }
    }

    @Test
    void aMergeKeepsAnEarlierMessageThatOnlyTheOtherPartHas() {
        try (SimulatedNodes nodes =
                new SimulatedNodes(1, data, SeriesMarksTest::serving)
                        .inMemory()
                        .start("a", "b", "c")) {
            nodes.network().isolate("c");
            nodes.advance(Duration.ofSeconds(6));
            for (long time : new long[] {1, 2, 3, 4}) {
                nodes.await(
                        asNode(nodes.node(time % 2 == 0 ? "a" : "c"))
                                .sendAsync("q", message(time)));
            }
            nodes.network().heal();
            nodes.advance(Duration.ofSeconds(8));

            assertThat(nodes.client("b").queues().browse("q", 9))
                    .extracting(one -> one.messageId().millis())
                    .containsExactlyInAnyOrder(1L, 2L, 3L, 4L);
        }
    }

    private static NodeSettings serving(NodeSettings all) {
        ClusterSettings cluster =
                RecordCopy.of(all.cluster()).with("withoutMajority", WithoutMajority.SERVE).build();
        return RecordCopy.of(all).with("cluster", cluster).build();
    }

    private static QueueClient asClient(ThreadedNode lab) {
        return lab.node.client(Caller.local("test"), Codecs.plain(), Runnable::run).queues();
    }

    private static QueueClient asNode(ThreadedNode lab) {
        return asNode(lab.node);
    }

    private static QueueClient asNode(LocalNode node) {
        return node.client(Caller.NODE, Codecs.plain(), Runnable::run).queues();
    }

    private static boolean isDuplicate(QueueClient queues, long time) {
        return queues.send("q", message(time)).duplicate();
    }

    private static QueueMessage message(long time) {
        Ulid id = MessageSeries.id(SERIES, time);
        return QueueMessage.of(1)
                .messageId(id)
                .dedupeId(MessageSeries.Rule.NEXT.dedupeId(id))
                .guarantee(Guarantee.EXACTLY_ONCE);
    }
}
