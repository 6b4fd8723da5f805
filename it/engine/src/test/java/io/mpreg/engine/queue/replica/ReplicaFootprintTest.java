package io.mpreg.engine.queue.replica;

import static io.mpreg.engine.queue.replica.ReplicaSteps.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Payload;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.engine.cluster.SimulatedNetwork;
import io.mpreg.engine.consensus.HeapDisk;
import io.mpreg.engine.node.ConfigKeys;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.node.SimulatedNodes;
import io.mpreg.engine.queue.MemoryStore;
import io.mpreg.engine.system.NodeIdentity;
import io.mpreg.engine.system.NodeSettings;
import io.mpreg.engine.system.NodeStores;
import java.io.File;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The classes, the heap and the files that replication takes. */
@Tag("slow")
class ReplicaFootprintTest {
    private static final int MESSAGES = 400;
    private static final int BYTES = 32 << 10;

    /**
     * The life of a node that is alone, or of a cluster, with one queue of a given number of
     * replicas.
     */
    public static final class OneQueue implements IntConsumer {
        @Override
        public void accept(int replicas) {
            if (replicas == 1) {
                try (LocalNode alone =
                        LocalNode.start(
                                NodeSettings.defaults(
                                        new NodeIdentity("a", "lab"), Path.of("unused")),
                                new SimulatedNetwork(1).group("a").platform(),
                                new NodeStores(new MemoryStore()))) {
                    alone.client("test", Codecs.plain()).queues().create(QueueSpec.named(QUEUE));
                }
                return;
            }
            try (SimulatedNodes nodes =
                    new SimulatedNodes(1, Path.of("unused")).inMemory().start("a", "b", "c")) {
                nodes.client("a")
                        .queues()
                        .create(QueueSpec.builder(QUEUE).replicas(replicas).build());
                nodes.client("b").replicas().groups();
                nodes.advance(Duration.ofSeconds(2));
                nodes.stop("c");
            }
        }
    }

    @Test
    void microRaftIsLoadedOnlyInACluster() throws Exception {
        Set<String> asked = ConcurrentHashMap.newKeySet();
        String[] classPath = System.getProperty("java.class.path").split(File.pathSeparator);
        URL[] engine = new URL[classPath.length];
        for (int i = 0; i < engine.length; i++) {
            engine[i] = Path.of(classPath[i]).toUri().toURL();
        }
        try (URLClassLoader fresh =
                new URLClassLoader(engine, getClass().getClassLoader()) {
                    @Override
                    protected synchronized Class<?> loadClass(String name, boolean resolve)
                            throws ClassNotFoundException {
                        asked.add(name);
                        Class<?> known = findLoadedClass(name);
                        return known != null
                                ? known
                                : name.matches("io\\.mpreg\\.(engine|test)\\..*")
                                        ? findClass(name)
                                        : super.loadClass(name, resolve);
                    }
                }) {
            IntConsumer cluster =
                    (IntConsumer)
                            fresh.loadClass(OneQueue.class.getName())
                                    .getConstructor()
                                    .newInstance();
            cluster.accept(1);
            assertThat(asked)
                    .noneMatch(
                            name ->
                                    name.startsWith("io.microraft")
                                            || name.startsWith("org.slf4j"));
            cluster.accept(3);
            assertThat(asked).contains("io.microraft.RaftNode");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSendCostsOneForceOnEachDiskAtAnyRate(boolean pair) {
        try (ReplicaSteps lab = new ReplicaSteps(1, Map.of("mpreg.queue.replicas", "3"))) {
            var unused = pair ? lab.formPair() : lab.start("a", "b", "c");
            lab.queues("a").create(QueueSpec.named(QUEUE));
            lab.lead("a");
            for (int pause : List.of(1_000, 100, 10)) {
                long before = forces(lab);
                for (int i = 0; i < 8; i++) {
                    lab.await(lab.queues("a").sendAsync(QUEUE, QueueMessage.of(i)));
                    lab.pass(pause);
                }
                assertThat(forces(lab) - before).isEqualTo(8L * lab.running().size());
            }
        }
    }

    private static long forces(ReplicaSteps lab) {
        return lab.disks().replicas.values().stream().mapToLong(HeapDisk::flushes).sum();
    }

    @Test
    void aDeepQueueLivesInTheJournals(@TempDir Path data) {
        try (SimulatedNodes nodes =
                new SimulatedNodes(
                                1,
                                data,
                                ConfigKeys.settings(
                                        Map.of(
                                                "mpreg.journal.segment-size",
                                                "1MiB",
                                                "mpreg.queue.memory",
                                                "0")))
                        .start("a", "b", "c")) {
            assertThat(data.resolve("a/replicas")).doesNotExist();
            QueueClient queues = nodes.client("a").queues();
            queues.create(QueueSpec.builder(QUEUE).replicas(3).build());
            nodes.stop("c");
            List<WeakReference<byte[]>> bodies = new ArrayList<>();
            while (bodies.size() < MESSAGES) {
                Stream.generate(() -> send(queues, bodies))
                        .limit(40)
                        .toList()
                        .forEach(nodes::await);
            }
            nodes.start("c").advance(Duration.ofSeconds(5));
            System.gc();
            assertThat(bodies.stream().filter(body -> body.get() != null).count())
                    .isLessThan(MESSAGES / 10);

            nodes.client("a").replicas().place(QUEUE, List.of("a", "b", "c"), Optional.of("c"));
            List.of("a", "b", "c").forEach(nodes::kill);
            nodes.start("b", "c").advance(Duration.ofSeconds(6));
            List<Integer> numbers = new ArrayList<>();
            nodes.client("c")
                    .queues()
                    .<Payload>consume(
                            ConsumerSpec.of(QUEUE).autoAck(true),
                            Payload.class,
                            delivery ->
                                    numbers.add(
                                            ByteBuffer.wrap(delivery.payload().bytes()).getInt()));
            nodes.advance(Duration.ofSeconds(2));
            assertThat(numbers).isEqualTo(IntStream.range(0, MESSAGES).boxed().toList());
        }
    }

    @Test
    void aStreamLivesInTheFilesOfEachReplica(@TempDir Path data) {
        try (SimulatedNodes nodes =
                new SimulatedNodes(
                                1,
                                data,
                                ConfigKeys.settings(Map.of("mpreg.journal.segment-size", "1MiB")))
                        .start("a", "b", "c")) {
            QueueClient queues = nodes.client("a").queues();
            queues.create(QueueSpec.builder(QUEUE).replicas(3).retainBytes(1 << 30).build());
            nodes.stop("c");
            List<WeakReference<byte[]>> bodies = new ArrayList<>();
            Stream.generate(() -> send(queues, bodies)).limit(120).toList().forEach(nodes::await);
            nodes.advance(Duration.ofSeconds(12));
            nodes.start("c").advance(Duration.ofSeconds(5));
            assertThat(data.resolve("c/replicas/streams")).isNotEmptyDirectory();

            List.of("a", "b", "c").forEach(nodes::stop);
            nodes.start("a", "b", "c").advance(Duration.ofSeconds(6));
            nodes.client("a").replicas().place(QUEUE, List.of("a", "b", "c"), Optional.of("c"));
            nodes.advance(Duration.ofSeconds(3));
            QueueClient filled = nodes.client("c").queues();
            assertThat(filled.info(QUEUE).orElseThrow().leader()).contains("c");
            assertThat(filled.read(QUEUE, StreamPosition.offset(110), 20).messages())
                    .extracting(one -> ByteBuffer.wrap(one.payload().bytes()).getInt())
                    .isEqualTo(IntStream.range(110, 120).boxed().toList());
        }
    }

    private static CompletionStage<SendReceipt> send(
            QueueClient queues, List<WeakReference<byte[]>> bodies) {
        Payload payload =
                new Payload(
                        "application/octet-stream",
                        ByteBuffer.allocate(BYTES).putInt(bodies.size()).array());
        bodies.add(new WeakReference<>(payload.bytes()));
        return queues.sendAsync(QUEUE, QueueMessage.of(payload));
    }
}
