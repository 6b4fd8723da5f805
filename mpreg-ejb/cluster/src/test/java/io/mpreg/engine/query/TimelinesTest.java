package io.mpreg.engine.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregSystem;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.monitor.ClusterAnswer;
import io.mpreg.api.monitor.MonitorEvent;
import io.mpreg.api.monitor.TimelineKey;
import io.mpreg.engine.cluster.Questions;
import io.mpreg.engine.monitor.Event;
import io.mpreg.engine.monitor.MonitorSettings;
import io.mpreg.engine.monitor.NodeMonitor;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.engine.time.VirtualTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Timelines across the clusters a, b and c, each of one node. */
class TimelinesTest {

    private final Map<String, NodeMonitor> monitors = new HashMap<>();
    private final Map<String, Timelines> timelines = new HashMap<>();
    private String broken = "";

    @BeforeEach
    void start() {
        for (String cluster : List.of("a", "b", "c")) {
            VirtualTime time = new VirtualTime(1_800_000_000_000L - 3_600_000L * monitors.size());
            NodeInfo node = new NodeInfo("n", cluster, "1");
            Platform platform = new Platform(time, time, Runnable::run, Thread::new);
            NodeMonitor monitor =
                    new NodeMonitor(
                            MonitorSettings.defaults(),
                            node,
                            platform,
                            new UlidSource(time, () -> 1));
            Timelines own =
                    new Timelines(
                            monitor, node, Questions.of(Optional.empty(), "n"), Runnable::run);
            own.follow(
                    (to, question, timeout) ->
                            to.equals(broken)
                                    ? CompletableFuture.completedFuture(new byte[3])
                                    : timelines
                                            .get(to)
                                            .answer(
                                                    cluster,
                                                    question,
                                                    event -> !event.type().equals("secret")));
            monitors.put(cluster, monitor);
            timelines.put(cluster, own);
        }
    }

    private void record(String cluster, String type, String neighbour) {
        monitors.get(cluster)
                .record(
                        new Event(
                                "m",
                                "m",
                                type,
                                MpregSystem.FEDERATION,
                                null,
                                null,
                                0,
                                true,
                                Map.of("cluster", neighbour)));
    }

    private void forward(String from, String to) {
        record(from, "out", to);
        monitors.get(to).clock().observe(monitors.get(from).clock().next());
        record(to, "in", from);
    }

    private ClusterAnswer<MonitorEvent> timeline(String cluster) {
        return timelines.get(cluster).read(TimelineKey.TRACKING, "m", event -> true);
    }

    @Test
    void aPathInACircleIsShownOnceFromEachCluster() {
        forward("a", "b");
        forward("b", "c");
        forward("c", "a");
        for (String cluster : monitors.keySet()) {
            assertThat(timeline(cluster).items())
                    .extracting(event -> event.cluster() + " " + event.type())
                    .containsExactly("a out", "b in", "b out", "c in", "c out", "a in");
        }
    }

    @Test
    void aClusterWithoutAValidAnswerIsNamed() {
        forward("a", "b");
        forward("b", "c");
        broken = "c";
        assertThat(timeline("a").items()).hasSize(3);
        assertThat(timeline("a").unanswered()).containsExactly("c/*");
    }

    @Test
    void aNeighbourSeesOnlyPermittedEventsOfTimelinesThatCrossedItsLink() {
        forward("b", "c");
        record("a", "out", "b");
        assertThat(timeline("a").items()).hasSize(1);
        record("b", "secret", "a");
        assertThat(timeline("a").items())
                .extracting(MonitorEvent::type)
                .containsExactlyInAnyOrder("out", "out", "in");
    }
}
