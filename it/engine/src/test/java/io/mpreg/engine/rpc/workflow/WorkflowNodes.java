package io.mpreg.engine.rpc.workflow;

import io.mpreg.api.MpregClient;
import io.mpreg.config.NodeConfiguration;
import io.mpreg.engine.cluster.SimulatedGroup;
import io.mpreg.engine.cluster.SimulatedNetwork;
import io.mpreg.engine.consensus.HeapDisk;
import io.mpreg.engine.journal.SimJournal;
import io.mpreg.engine.node.SimulatedNodes;
import io.mpreg.engine.system.NodeStores;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.Timers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Simulated nodes whose journals and replicas lose their unforced writes in a crash. */
final class WorkflowNodes implements AutoCloseable {

    private static final Duration FORCE = Duration.ofMillis(10);

    final SimulatedNodes simulated;
    final Random random;

    private final Logger log = Logger.getLogger("io.mpreg");
    private final Map<String, SimJournal> journals = new HashMap<>();
    private final Map<String, HeapDisk> replicas = new HashMap<>();
    private final Map<String, MpregClient> clients = new TreeMap<>();
    private final Map<String, SimulatedGroup> groups = new HashMap<>();

    WorkflowNodes(long seed, Map<String, String> keys, String... ids) {
        // The faults fill the log.
        log.setLevel(Level.OFF);
        random = new Random(new SplittableRandom(seed).nextLong());
        simulated =
                new SimulatedNodes(
                        seed,
                        Path.of("unused"),
                        preset -> {
                            Map<String, String> all = new HashMap<>(keys);
                            all.put("mpreg.node.id", preset.identity().node());
                            all.put("mpreg.monitor.capacity", "2000");
                            return NodeConfiguration.read(key -> Optional.ofNullable(all.get(key)))
                                    .node();
                        });
        List.of(ids).forEach(this::start);
        pass(200);
        simulated.settle();
    }

    void start(String id) {
        SimulatedGroup group = network().group(id);
        groups.put(id, group);
        Timers timers = (delay, task) -> groups.get(id).platform().timers().schedule(delay, task);
        SimJournal journal =
                journals.computeIfAbsent(
                        id,
                        any ->
                                new SimJournal(
                                        new Platform(
                                                network().time(),
                                                timers,
                                                task -> timers.schedule(Duration.ZERO, task),
                                                Thread::new)));
        simulated.on(new NodeStores(journal.store(), Optional.of(replicas(id)))).start(group);
        clients.put(id, simulated.client(id));
        write(journal, group.platform().timers());
    }

    private static void write(SimJournal journal, Timers timers) {
        timers.schedule(
                FORCE,
                () -> {
                    write(journal, timers);
                    journal.work();
                });
    }

    /** Cuts a node's power. */
    void kill(String id) {
        clients.remove(id);
        replicas.put(id, replicas(id).afterCrash(random));
        journal(id).crashAfter(0);
        simulated.kill(id);
        journal(id).losePower(random);
    }

    void stop(String id) {
        clients.remove(id);
        simulated.stop(id);
    }

    SimJournal journal(String id) {
        return journals.get(id);
    }

    HeapDisk replicas(String id) {
        return replicas.computeIfAbsent(id, any -> new HeapDisk(32 << 10));
    }

    SimulatedNetwork network() {
        return simulated.network();
    }

    MpregClient client(String id) {
        return clients.get(id);
    }

    List<String> running() {
        return List.copyOf(clients.keySet());
    }

    void pass(long millis) {
        simulated.advance(Duration.ofMillis(millis));
    }

    @Override
    public void close() {
        simulated.close();
        log.setLevel(null);
    }
}
