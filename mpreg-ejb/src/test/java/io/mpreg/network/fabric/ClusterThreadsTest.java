package io.mpreg.network.fabric;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.Payload;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.topic.GroupChoice;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.system.NodeIdentity;
import io.mpreg.engine.system.NodeSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two whole nodes with real threads, connected over loopback. */
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class ClusterThreadsTest {
    private static final int WORKERS = 8;
    private static final int ROUNDS = 150;

    private final FabricNodes fabrics = new FabricNodes();
    private final List<LocalNode> nodes = new ArrayList<>();
    private final List<Executor> pools = new ArrayList<>();
    private final Semaphore occupied = new Semaphore(0);
    private FabricNodes.Node second;

    @BeforeEach
    void start(@TempDir Path data) throws IOException {
        fabrics.engine =
                (node, platform) -> {
                    String id = node.self().node();
                    pools.add(platform.workers());
                    nodes.add(
                            LocalNode.start(
                                    NodeSettings.defaults(
                                            new NodeIdentity(id, "lab"), data.resolve(id)),
                                    platform,
                                    node.fabric.group()));
                };
        String least = "mpreg.node.threads=" + WORKERS;
        String most = "mpreg.node.max-threads=" + WORKERS;
        second = fabrics.start("b", least, most, fabrics.start("a", least, most).asSeed());
        for (int i = 0; i < 2; i++) {
            client(i).rpc().register(FunctionSpec.named("on" + i), call -> 1);
        }
        FabricNodes.eventually(
                () -> {
                    assertThat(client(0).rpc().functions("on1")).isNotEmpty();
                    assertThat(client(1).rpc().functions("on0")).isNotEmpty();
                });
    }

    @AfterEach
    void stop() throws IOException {
        occupied.release(2 * WORKERS);
        together(nodes.stream().<Runnable>map(node -> node::close).toList());
        fabrics.close();
    }

    private MpregClient client(int node) {
        return nodes.get(node).client("test", Codecs.plain());
    }

    private static void together(List<Runnable> tasks) {
        tasks.stream()
                .map(task -> CompletableFuture.runAsync(task, work -> new Thread(work).start()))
                .toList()
                .forEach(CompletableFuture::join);
    }

    @Test
    void theWaitsOfAStopEndAlthoughTheFabricHasClosedFirst() {
        second.fabric.close();
        try (var cluster = nodes.get(1).cluster().orElseThrow()) {
            assertThat(cluster.workers().pause(Duration.ZERO))
                    .succeedsWithin(Duration.ofSeconds(60));
        }
    }

    @Test
    void nodesAnswerEachOtherWhileApplicationsOccupyAllWorkers() {
        client(1).queues().create(QueueSpec.named("kept"));
        client(1).queues().bind(QueueBinding.of("kept", "q.#"));
        for (int i = 0; i < WORKERS; i++) {
            pools.forEach(pool -> pool.execute(occupied::acquireUninterruptibly));
        }
        Payload large = new Payload("application/octet-stream", new byte[900_000]);
        for (int i = 0; i < 3; i++) {
            assertThat(
                            client(0)
                                    .topics()
                                    .publish(
                                            Publication.on("q." + i)
                                                    .payload(large)
                                                    .guarantee(Guarantee.AT_LEAST_ONCE))
                                    .queues())
                    .containsExactly("kept");
            client(0).topics().publish("unheard." + i, large);
        }
        assertThat(client(1).topics().latest("unheard.*", 10)).hasSize(3);
        assertThat(client(0).rpc().cancel("unknown")).isFalse();
    }

    @Test
    void publicationsCallsAndRegistrationsCrossInBothDirections() {
        List<Runnable> tasks = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            MpregClient here = client(i);
            String mine = "on" + i;
            String theirs = "on" + (1 - i);
            tasks.add(
                    () -> {
                        for (int n = 0; n < ROUNDS; n++) {
                            here.topics()
                                    .publish(
                                            Publication.on(mine)
                                                    .payload(n)
                                                    .guarantee(
                                                            n % 3 == 0
                                                                    ? Guarantee.AT_LEAST_ONCE
                                                                    : Guarantee.FIRE_AND_FORGET));
                            here.rpc().call(theirs);
                        }
                    });
            tasks.add(
                    () -> {
                        for (int n = 0; n < ROUNDS; n++) {
                            here.rpc().register(FunctionSpec.named("brief"), call -> 1).close();
                            here.topics()
                                    .subscribe(
                                            SubscriptionSpec.of("*", "mpreg.#")
                                                    .group("g", GroupChoice.LEAST_LOADED),
                                            Payload.class,
                                            message -> {})
                                    .close();
                        }
                    });
            tasks.add(() -> hearsEverythingWheneverItSubscribes(here, theirs));
        }
        together(tasks);
    }

    private static void hearsEverythingWheneverItSubscribes(MpregClient client, String topic) {
        List<List<Integer>> all = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            List<Integer> heard = new CopyOnWriteArrayList<>();
            all.add(heard);
            client.topics()
                    .<Payload>subscribe(
                            SubscriptionSpec.of(topic).backlog(Duration.ofMinutes(5)),
                            Payload.class,
                            message -> heard.add(Integer.valueOf(message.body().text())));
        }
        FabricNodes.eventually(
                () -> assertThat(all).containsOnly(IntStream.range(0, ROUNDS).boxed().toList()));
    }
}
