package example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.lock.LockSpec;
import io.mpreg.api.lock.MpregDeposed;
import io.mpreg.api.lock.MpregElected;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.MpregReplicas;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.schedule.MpregSchedule;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.test.ClusterNode;
import io.mpreg.test.MpregClusterTest;
import io.mpreg.test.MpregTest;
import io.mpreg.test.TestCluster;
import io.mpreg.test.TestNode;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Singleton;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The differences between one node and three, as an application's test sees them. */
@Tag("slow")
class ClusterKitTest {
    private static final Duration FAILOVER = Duration.ofSeconds(10);

    @Singleton
    static class Desk {
        final List<String> events = new CopyOnWriteArrayList<>();

        @MpregSubscribe("news")
        void hear(String news) {
            events.add(news);
        }

        @MpregSchedule(cron = "* * * * *")
        void tick() {
            events.add("tick");
        }

        @MpregConsumer(queue = "jobs")
        @MpregReplicas(3)
        void work(Delivery<String> job) throws InterruptedException, SQLException {
            events.add(job.body());
            if ("stuck".equals(job.body()) && !job.redelivered()) {
                new CountDownLatch(1).await();
            }
            if ("outage".equals(job.body())) {
                throw new SQLException("the database is down", "08001");
            }
        }

        @MpregElected("chief")
        void begin() {
            events.add("elected");
        }

        @MpregDeposed("chief")
        void end() {
            events.add("deposed");
        }

        @PreDestroy
        void destroy() {
            events.add("destroyed");
        }
    }

    @Singleton
    static class NextDesk {
        @MpregConsumer(queue = "jobs")
        @MpregReplicas(3)
        void work(String job) {
            throw new IllegalStateException("the new version has a bug");
        }
    }

    private static List<String> events(TestCluster cluster) {
        return cluster.beans(Desk.class).stream().flatMap(desk -> desk.events.stream()).toList();
    }

    @Test
    void skippedTimeFiresTheOverdueTimers() {
        try (TestCluster cluster = TestCluster.start()) {
            cluster.client()
                    .queues()
                    .send("reminders", QueueMessage.of(17).delay(Duration.ofDays(30)));
            List<Object> seen = new CopyOnWriteArrayList<>();
            cluster.client()
                    .queues()
                    .consume(
                            ConsumerSpec.of("reminders"),
                            Integer.class,
                            delivery -> {
                                seen.add(delivery.body());
                                delivery.ack();
                            });
            cluster.skip(Duration.ofDays(29));
            assertThat(seen).isEmpty();
            cluster.skip(Duration.ofDays(1));
            assertThat(seen).containsExactly(17);
            assertThatThrownBy(() -> cluster.skip(Duration.ofDays(-1)))
                    .hasMessageContaining("must not be negative");
        }
    }

    @Test
    @MpregClusterTest(beans = Desk.class)
    void aSubscriberRunsOnEveryNodeButAScheduleAndALeaderOnOne(TestCluster cluster) {
        cluster.client().topics().publish("news", "hello");
        assertThat(events(cluster)).containsExactlyInAnyOrder("hello", "hello", "hello", "elected");
        cluster.advance(Duration.ofMinutes(1));
        assertThat(events(cluster)).containsOnlyOnce("tick");

        ClusterNode chief = cluster.holderOf("chief");
        Desk killed = chief.bean(Desk.class);
        killed.events.clear();
        chief.kill();
        cluster.advance(Duration.ofSeconds(45));
        assertThat(cluster.holderOf("chief").bean(Desk.class).events).contains("elected");
        assertThat(killed.events).isEmpty();
    }

    @Test
    @MpregClusterTest(beans = Desk.class)
    void aJobOutlivesItsNodeAndARollingDeploymentReplacesTheBeans(
            TestCluster cluster, MpregClient mpreg) {
        assertThat(mpreg.queues().info("jobs").orElseThrow().replicas())
                .containsExactlyInAnyOrder("a", "b", "c");
        mpreg.queues().send("jobs", "stuck");
        cluster.settle();
        ClusterNode busy =
                cluster.nodes().stream()
                        .filter(node -> node.bean(Desk.class).events.contains("stuck"))
                        .findFirst()
                        .orElseThrow();
        busy.kill();
        cluster.advance(FAILOVER);
        assertThat(events(cluster)).containsOnlyOnce("stuck");

        List<ClusterNode> others = cluster.running();
        List<Desk> old = cluster.beans(Desk.class);
        busy.restartWith(NextDesk.class);
        others.forEach(node -> node.restartWith(NextDesk.class));
        assertThat(old).allMatch(desk -> desk.events.contains("destroyed"));
        mpreg.queues().send("jobs", "new");
        assertThatThrownBy(cluster::close)
                .hasMessageContaining("NextDesk.work(String)")
                .hasRootCauseMessage("the new version has a bug");
    }

    @Test
    @MpregClusterTest
    void aDefaultQueueWaitsForItsKilledOwnerAndLeavesAStoppingOne(
            TestCluster cluster, MpregClient mpreg) {
        mpreg.queues().send("plain", 1);
        ClusterNode owner = cluster.ownerOf("plain");
        owner.kill();
        cluster.advance(FAILOVER);
        assertThatThrownBy(() -> mpreg.queues().send("plain", 2))
                .isInstanceOf(MpregUnavailableException.class);

        owner.restart();
        assertThat(mpreg.queues().browse("plain", 9)).hasSize(1);
        owner.stop();
        assertThat(cluster.ownerOf("plain")).isNotSameAs(owner);
        assertThat(mpreg.queues().browse("plain", 9)).hasSize(1);
    }

    @Test
    @MpregClusterTest
    void aCrashOfAllNodesLosesOnlyUnforcedWrites(TestCluster cluster, MpregClient mpreg) {
        mpreg.queues().create(QueueSpec.builder("safe").replicas(3).build());
        mpreg.queues().create(QueueSpec.builder("quick").durability(Durability.OS).build());
        mpreg.queues().send("safe", 1);
        String workflow =
                mpreg.rpc()
                        .submit(
                                RpcRequest.of(
                                        Command.of(
                                                "sum",
                                                "mpreg.add",
                                                1,
                                                Ref.event("paid").within(Duration.ofHours(1)))));
        cluster.settle();
        mpreg.queues().send("quick", 1);
        cluster.nodes().forEach(ClusterNode::kill);
        cluster.nodes().forEach(ClusterNode::restart);

        assertThat(mpreg.queues().browse("safe", 9)).hasSize(1);
        assertThat(mpreg.queues().browse("quick", 9)).isEmpty();
        assertThat(mpreg.rpc().status(workflow).orElseThrow().state())
                .isEqualTo(WorkflowState.WAITING);
    }

    @Test
    @MpregClusterTest
    void anIsolatedNodeRefusesUntilItIsBackAndAKilledOneFailsItsCalls(TestCluster cluster) {
        ClusterNode node = cluster.node("c");
        MpregClient client = node.client();
        QueueClient queues = client.queues();
        queues.create(QueueSpec.builder("safe").replicas(3).build());
        node.isolate();
        cluster.advance(FAILOVER);
        assertThatThrownBy(() -> queues.send("safe", 1))
                .isInstanceOf(MpregUnavailableException.class);
        cluster.client().queues().send("safe", 2);
        cluster.heal();
        assertThat(queues.browse("safe", 9)).hasSize(1);

        node.isolate();
        List<CompletionStage<?>> pending =
                List.of(
                        queues.sendAsync("safe", QueueMessage.of(3)),
                        client.rpc().callAsync("mpreg.sleep", 20_000),
                        client.locks().acquireAsync(LockSpec.of("lock")));
        node.kill();
        assertThat(pending).allSatisfy(stage -> assertThat(stage).isCompletedExceptionally());
        assertThatThrownBy(() -> queues.send("safe", 4))
                .hasMessageContaining("node 'c' was killed");
        assertThatThrownBy(() -> node.bean(Desk.class)).hasMessageContaining("node 'c' was killed");
    }

    @Test
    void aClosedClusterLeavesNoThreadsAndNoFiles() throws InterruptedException {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        try (TestCluster cluster = TestCluster.start(Desk.class)) {
            cluster.client().queues().send("jobs", "stuck");
            cluster.node("a").kill();
            cluster.node("b").kill();
        }
        for (Thread thread : Thread.getAllStackTraces().keySet()) {
            if (!before.contains(thread) && thread.getName().matches("(mpreg|weld).*")) {
                thread.join(30_000);
                assertThat(thread.getStackTrace()).as(thread.getName()).isEmpty();
            }
        }
        assertThat(Path.of("mpreg-data")).doesNotExist();
    }

    @Test
    @MpregTest(beans = Desk.class)
    void aStoppingApplicationWaitsForAPausedDeliveryInVirtualTime(TestNode node) {
        node.client().queues().send("jobs", "outage");
        assertThat(node.takeFailures()).hasSize(1);
        Instant before = node.now();
        node.close();
        assertThat(node.now()).isAfter(before);
    }

    @Test
    void theAnnotationFixesTheReplicasOfAQueueThatAutoHasMade() {
        try (TestCluster cluster = TestCluster.start(3, Map.of("mpreg.queue.replicas", "auto"))) {
            cluster.client().queues().create(QueueSpec.named("jobs"));
            cluster.node("c").restartWith(NextDesk.class);
            cluster.node("c").stop();
            cluster.skip(Duration.ofMinutes(11));
            cluster.advance(FAILOVER);
            cluster.node("b").stop();
            cluster.advance(FAILOVER);
            assertThatThrownBy(() -> cluster.node("a").client().queues().send("jobs", "one"))
                    .isInstanceOf(MpregUnavailableException.class);
        }
    }

    @Test
    void mistakesAreNamed() {
        assertThatThrownBy(() -> TestCluster.start(8, Map.of())).hasMessageContaining("1 to 7");
        for (String key : List.of("mpreg.node.id", "mpreg.cluster.failure-timeout")) {
            assertThatThrownBy(() -> TestCluster.start(3, Map.of(key, "1s")))
                    .hasMessageContaining(key + " cannot be set");
        }
        try (TestCluster cluster =
                TestCluster.start(
                        2, Map.of("mpreg.cluster.gossip-interval", "2s"), NextDesk.class)) {
            assertThat(cluster.takeFailures().toString()).contains("cannot get 3 replicas");
            assertThatThrownBy(() -> cluster.node("c")).hasMessageContaining("[a, b]");
            assertThatThrownBy(() -> cluster.ownerOf("none")).hasMessageContaining("create it");
            assertThatThrownBy(() -> cluster.holderOf("none")).hasMessageContaining("nobody holds");
        }
    }
}
