package io.mpreg.faults.rig;

import io.mpreg.bench.Await;
import io.mpreg.bench.server.Application;
import io.mpreg.bench.server.Build;
import io.mpreg.bench.server.ClusterSpecs;
import io.mpreg.bench.server.FederationSpecs;
import io.mpreg.bench.server.NodeSpec;
import io.mpreg.bench.server.Product;
import io.mpreg.bench.server.QuickStart;
import io.mpreg.bench.server.RunningNode;
import io.mpreg.bench.server.ServerSetup;
import io.mpreg.bench.server.Servers;
import io.mpreg.wire.Fields;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster of real servers whose nodes are started, stopped, killed, paused, wiped and cut one by
 * one. The nodes reach each other through a {@link ProxyNetwork}; clients reach them directly.
 *
 * <p><b>Threads.</b> One thread drives a rig.
 */
public final class Rig implements Closeable {
    /** The name of the federated cluster. */
    public static final String FAR_CLUSTER = "b";

    /** The start of the names that may cross to the federated cluster. */
    public static final String FAR_PREFIX = "far.";

    /** The start of the names that may cross from the federated cluster. */
    public static final String NEAR_PREFIX = "near.";

    private final Set<RigNode> outdated = ConcurrentHashMap.newKeySet();
    private final DiskFaults disks = new DiskFaults();

    private final Servers servers;
    private final RigPlan plan;
    private final ServerSetup setup;
    private final @Nullable RigDatabase database;
    private final Map<RigNode, List<String>> jvmOptions = new HashMap<>();
    private final ProxyNetwork network = new ProxyNetwork();
    private final List<RigNode> nodes = new ArrayList<>();
    private final List<ProxyNetwork.Proxy> proxies = new ArrayList<>();
    private final List<RigNode> far = new ArrayList<>();
    private boolean archiving;
    private int replacements;

    /** Installs the servers with empty data folders, and starts none. */
    public Rig(Path root, RigPlan plan) throws IOException {
        this(root, plan, List.of());
    }

    /** Installs the servers, each with these applications beside MPREG. */
    public Rig(Path root, RigPlan plan, List<Path> wars) throws IOException {
        this(
                root,
                plan,
                new ServerSetup(Optional.empty(), List.copyOf(wars), ServerSetup.Profile.LEAN));
    }

    /** Installs the servers, each with this setup. */
    public Rig(Path root, RigPlan plan, ServerSetup setup) throws IOException {
        this(root, plan, setup, false);
    }

    /**
     * Installs the servers, each with this setup.
     *
     * @param proxiedDatabase whether the nodes reach the setup's database through proxies, as they
     *     always reach a witness
     */
    public Rig(Path root, RigPlan plan, ServerSetup setup, boolean proxiedDatabase)
            throws IOException {
        database =
                proxiedDatabase || plan.hasWitness()
                        ? new RigDatabase(root, plan, setup.database())
                        : null;
        this.setup = setup;
        this.servers = new Servers(root);
        // An open breaker would keep the load away from a node for a minute after each fault.
        this.plan = plan.withDefault("mpreg.transport.breaker", "false");
        try {
            install();
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private void install() throws IOException {
        List<NodeSpec> specs =
                ClusterSpecs.of(
                        servers,
                        plan.name() + "-n",
                        plan.on(),
                        plan.nodes(),
                        plan.port(),
                        plan.settings(),
                        Set.of(Application.MPREG));
        List<String> urls = new ArrayList<>();
        for (NodeSpec spec : specs) {
            ProxyNetwork.Proxy proxy = network.member(spec.node(), spec.port());
            proxies.add(proxy);
            urls.add(ClusterSpecs.url(proxy.port()));
        }
        Map<String, String> own = new HashMap<>();
        own.put("mpreg.cluster.seeds", String.join(",", urls));
        if (plan.federated()) {
            own.put(FederationSpecs.LINK + FAR_CLUSTER, "incoming");
            own.put(FederationSpecs.RULE + "far", FAR_PREFIX + "# to=" + FAR_CLUSTER);
            far.add(install(farSpec(specs)));
        }
        for (NodeSpec spec : specs) {
            own.put("mpreg.cluster.url", urls.get(nodes.size()));
            nodes.add(install(ClusterSpecs.with(spec, own)));
        }
    }

    private NodeSpec farSpec(List<NodeSpec> near) throws IOException {
        String id = plan.name() + "-far";
        String cluster = near.get(0).cluster();
        List<String> urls = new ArrayList<>();
        for (NodeSpec spec : near) {
            urls.add(FederationSpecs.url(network.link(id, spec.node(), spec.port()).port()));
        }
        return new NodeSpec(
                near.get(0).product(),
                id,
                FAR_CLUSTER,
                Servers.freePort(near.get(near.size() - 1).port() + 1),
                servers.folder(id),
                servers.folder(id).resolve("data"),
                Map.of(
                        FederationSpecs.LINK + cluster,
                        String.join(",", urls),
                        FederationSpecs.RULE + "near",
                        NEAR_PREFIX + "# to=" + cluster),
                Set.of(Application.MPREG));
    }

    private RigNode install(NodeSpec spec) throws IOException {
        servers.install(
                spec, database == null ? setup : setup.withDatabase(database.forNode(spec.node())));
        if (plan.build().isPresent()) {
            servers.deploy(spec, plan.build().get());
        }
        return new RigNode(spec);
    }

    /**
     * Lets an orderly stop record the classes of each application server, if this project has no
     * archive of them yet. That takes some seconds once, and shortens all later starts.
     */
    public void archiveClasses() {
        archiving = true;
    }

    /** Gives the later starts of a node more options. */
    public void addJvmOptions(RigNode node, List<String> options) {
        jvmOptions.computeIfAbsent(node, first -> new ArrayList<>()).addAll(options);
    }

    /** Delays the bytes between the nodes. The first call must precede their start. */
    public void delay(Duration oneWay) {
        network.delay(oneWay);
    }

    /** Adds these faults in turn to the awaited takeovers, if the rig has a witness. */
    public void troubleDatabase(List<DatabaseFault> faults, Consumer<String> progress) {
        if (plan.hasWitness()) {
            database().plan(faults, progress);
        }
    }

    /** Returns the number of takeovers so far at which the database was slow or away. */
    public int databaseDelays() {
        return database == null ? 0 : database.delays();
    }

    public RigPlan plan() {
        return plan;
    }

    /** Returns the nodes of the cluster, whether they run or not. */
    public List<RigNode> nodes() {
        return List.copyOf(nodes);
    }

    /** Returns the node after another, which for the last is the first. */
    public RigNode next(RigNode node) {
        return nodes.get((nodes.indexOf(node) + 1) % nodes.size());
    }

    public List<RigNode> others(RigNode node) {
        return nodes.stream().filter(other -> !other.equals(node)).toList();
    }

    /** Returns the only node of the federated cluster, if the plan has one. */
    public Optional<RigNode> far() {
        return far.stream().findFirst();
    }

    private List<RigNode> all() {
        return Stream.concat(nodes.stream(), far.stream()).toList();
    }

    /** Starts nodes side by side, and returns as soon as all accept clients. */
    public void start(List<RigNode> some) throws IOException, InterruptedException {
        Map<NodeSpec, List<String>> options = new HashMap<>();
        for (RigNode node : some) {
            if (node.stopping) {
                awaitEnd(node);
            }
            Path archive = servers.archive(node.spec.product());
            List<String> own =
                    new ArrayList<>(
                            archiving && !Files.exists(archive) && isFirstOfItsProduct(node)
                                    ? QuickStart.recording(recording(node))
                                    : QuickStart.using(archive));
            own.addAll(jvmOptions.getOrDefault(node, List.of()));
            options.put(node.spec, own);
        }
        List<RunningNode> running =
                servers.run(
                        some.stream().map(RigNode::spec).toList(),
                        spec -> Objects.requireNonNull(options.get(spec)));
        for (int i = 0; i < some.size(); i++) {
            some.get(i).process = running.get(i);
        }
    }

    public void start(RigNode node) throws IOException, InterruptedException {
        start(List.of(node));
    }

    /** Starts a node that reaches no other one until the rig heals. */
    public void startCutOff(RigNode node) throws IOException, InterruptedException {
        if (node.stopping) {
            awaitEnd(node);
        }
        strike(Fault.CUT, node);
        start(node);
    }

    private boolean isFirstOfItsProduct(RigNode node) {
        Product product = node.spec.product();
        return nodes.stream()
                .filter(other -> other.spec.product() == product)
                .limit(1)
                .anyMatch(node::equals);
    }

    private static Path recording(RigNode node) {
        return node.spec.folder().resolve("classes.jsa");
    }

    /** Stops nodes in order and at the same time, and waits for the end of their processes. */
    public void stop(List<RigNode> some) throws IOException, InterruptedException {
        some.forEach(Rig::beginStop);
        for (RigNode node : some) {
            awaitEnd(node);
        }
    }

    public void stop(RigNode node) throws IOException, InterruptedException {
        stop(List.of(node));
    }

    private static void beginStop(RigNode node) {
        node.disconnect();
        node.stopping = true;
        ProcessHandle.of(process(node).pid()).ifPresent(ProcessHandle::destroy);
    }

    /** Kills those of the nodes that run, and waits for the end of their processes. */
    public void kill(List<RigNode> some) throws IOException, InterruptedException {
        List<RigNode> running = some.stream().filter(node -> node.process != null).toList();
        for (RigNode node : running) {
            node.stopping = false;
            servers.kill(process(node));
        }
        for (RigNode node : running) {
            awaitEnd(node);
        }
    }

    public void kill(RigNode node) throws IOException, InterruptedException {
        kill(List.of(node));
    }

    private void awaitEnd(RigNode node) throws IOException, InterruptedException {
        RunningNode process = process(node);
        try {
            Await.until(
                    () ->
                            "the end of "
                                    + node
                                    + ", see "
                                    + node.spec.log()
                                    + " and threads.txt in its folder",
                    () -> ProcessHandle.of(process.pid()).filter(ProcessHandle::isAlive).isEmpty());
        } catch (IllegalStateException hangs) {
            new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "jstack").toString(),
                            Long.toString(process.pid()))
                    .redirectOutput(node.spec.folder().resolve("threads.txt").toFile())
                    .start()
                    .waitFor(1, TimeUnit.MINUTES);
            throw hangs;
        }
        servers.stop(process);
        if (node.stopping && Files.exists(recording(node))) {
            Files.move(
                    recording(node),
                    servers.archive(node.spec.product()),
                    StandardCopyOption.REPLACE_EXISTING);
        }
        node.disconnect();
        node.process = null;
        node.stopping = false;
        node.paused = false;
    }

    private static RunningNode process(RigNode node) {
        return Objects.requireNonNull(node.process, () -> node + " does not run");
    }

    /** Kills nodes if they run, and empties their data folders. */
    public void wipe(List<RigNode> some) throws IOException, InterruptedException {
        kill(some);
        for (RigNode node : some) {
            servers.wipe(node.spec);
        }
    }

    /** Gives a node that does not run a new id and an empty disk, like a pod that is replaced. */
    public void replace(RigNode node) throws IOException {
        NodeSpec old = node.spec;
        String id = plan.name() + "-p" + ++replacements;
        Path folder = servers.folder(id);
        node.spec =
                install(
                                new NodeSpec(
                                        old.product(),
                                        id,
                                        old.cluster(),
                                        old.port(),
                                        folder,
                                        folder.resolve("data"),
                                        old.settings(),
                                        old.applications()))
                        .spec;
        proxies.get(nodes.indexOf(node)).rename(id);
    }

    /** Gives a node that does not run another build, or without one that of the plan. */
    public void deploy(RigNode node, Optional<Build> build) throws IOException {
        servers.deploy(node.spec, build.or(plan::build).orElseGet(servers::build));
    }

    /** Gives the nodes another build until each has its first {@link Fault#STOP}. */
    public void beginWith(Build older) throws IOException {
        for (RigNode node : nodes) {
            deploy(node, Optional.of(older));
            outdated.add(node);
        }
    }

    /** Returns whether a node still has the build of {@link #beginWith}. */
    public boolean hasOutdatedNodes() {
        return !outdated.isEmpty();
    }

    /** Stops a node if it runs, and gives it the build of the plan. */
    public void upgrade(RigNode node) throws IOException, InterruptedException {
        if (node.process != null) {
            stop(node);
        }
        deploy(node, Optional.empty());
        outdated.remove(node);
    }

    private static void suspend(RigNode node, boolean paused)
            throws IOException, InterruptedException {
        String command = "kill " + (paused ? "-STOP " : "-CONT ") + process(node).pid();
        if (new ProcessBuilder("sh", "-c", command).start().waitFor() != 0) {
            throw new IOException(command + " failed");
        }
        node.paused = paused;
    }

    /** Begins a fault. A cut replaces the cut before it; an orderly stop is not awaited. */
    public void strike(Fault fault, RigNode node) throws IOException, InterruptedException {
        if (database != null) {
            database.beforeStrike();
        }
        String id = node.id();
        switch (fault) {
            case KILL -> kill(node);
            case STOP -> {
                if (outdated.contains(node)) {
                    upgrade(node);
                } else {
                    beginStop(node);
                }
            }
            case PAUSE -> suspend(node, true);
            case WIPE -> wipe(List.of(node));
            case DAMAGE -> disks.damage(node.spec.data());
            case DAMAGE_DOWN -> {
                kill(node);
                disks.damage(node.spec.data());
            }
            case OLD_COPY -> {
                suspend(node, true);
                DiskFaults.copy(node.spec.data());
                suspend(node, false);
                TimeUnit.SECONDS.sleep(8);
                kill(node);
                DiskFaults.restore(node.spec.data());
            }
            case CUT -> isolate(node, (from, to) -> from.equals(id) || to.equals(id));
            case CUT_OUT -> isolate(node, (from, to) -> from.equals(id));
            case CUT_IN -> isolate(node, (from, to) -> to.equals(id));
            case CUT_PAIR -> {
                Set<String> pair = Set.of(id, next(node).id());
                cut((from, to) -> pair.contains(from) && pair.contains(to));
            }
            case CUT_LINK -> {
                String gateway = far().orElseThrow().id();
                cut((from, to) -> from.equals(gateway) || to.equals(gateway));
            }
        }
    }

    /** Cuts some nodes off from all others. */
    public void partition(List<RigNode> side) {
        Set<String> ids = side.stream().map(RigNode::id).collect(Collectors.toSet());
        cut((from, to) -> ids.contains(from) != ids.contains(to));
    }

    /** Holds back the bytes between a node and its proxied database, until the rig heals. */
    public void cutDatabase(RigNode node) {
        database().cut(node.id());
    }

    /**
     * Kills a node without a sign to the others or to its proxied database. The database keeps the
     * node's sessions until {@link #endSessions}, even after a restart of the node.
     */
    public void vanish(RigNode node) throws IOException, InterruptedException {
        partition(List.of(node));
        cutDatabase(node);
        kill(node);
        database().abandonSessions(node.id());
    }

    /** Ends the sessions of vanished nodes. */
    public void endSessions() throws IOException {
        database().endAbandonedSessions();
    }

    private RigDatabase database() {
        return Objects.requireNonNull(database, "the rig's database has no proxies");
    }

    private void isolate(RigNode node, BiPredicate<String, String> directions) {
        cut(directions);
        // Either node of a pair with a witness may win.
        if (!plan.hasWitness()) {
            node.isolation = new Object();
        }
    }

    private void cut(BiPredicate<String, String> directions) {
        for (RigNode node : all()) {
            node.isolation = null;
        }
        network.cut(directions);
    }

    /**
     * Waits until one node of a struck pair serves alone, makes the database's fault, and returns
     * that node.
     */
    public RigNode awaitTakeover() throws IOException, InterruptedException {
        List<RigNode> holders = new ArrayList<>();
        Await.until(
                () -> "a takeover",
                () -> holders.addAll(nodes.stream().filter(Rig::servesAlone).toList()));
        RigNode holder = holders.get(0);
        RigNode loser = next(holder);
        if (isAwake(loser)) {
            loser.isolation = new Object();
        }
        database().afterTakeover(holder);
        if (servesAlone(loser)) {
            throw new IllegalStateException("both nodes have taken over");
        }
        return holder;
    }

    private static boolean isAwake(RigNode node) {
        return node.process != null && !node.stopping && !node.paused;
    }

    private static boolean servesAlone(RigNode node) {
        return isAwake(node) && node.probe().hasTakenOver();
    }

    /** Ends all cuts and pauses. */
    public void heal() throws IOException, InterruptedException {
        cut((from, to) -> false);
        if (database != null) {
            database.heal();
        }
        for (RigNode node : nodes) {
            if (node.paused) {
                suspend(node, false);
            }
        }
    }

    /** Ends all cuts and pauses, and starts all servers that do not run. */
    public void mend() throws IOException, InterruptedException {
        heal();
        start(all().stream().filter(node -> node.process == null || node.stopping).toList());
    }

    /** Mends the rig, and waits until the next node may fail without harm. */
    public void makeWhole() throws IOException, InterruptedException {
        mend();
        Await.cleared(disks::unhealed);
        awaitCurrent(nodes);
        Await.cleared(() -> nodes.stream().flatMap(Rig::unhealthyGroups).findFirst());
        if (plan.hasWitness()) {
            Await.cleared(
                    () ->
                            nodes.stream()
                                    .flatMap(node -> node.probe().pairObstacle().stream())
                                    .findFirst());
        }
    }

    /** Waits until nodes have each other in their views, and are current. */
    public void awaitCurrent(List<RigNode> some) throws InterruptedException {
        Set<String> ids = some.stream().map(RigNode::id).collect(Collectors.toSet());
        Await.cleared(
                () -> some.stream().flatMap(node -> obstacle(node, ids).stream()).findFirst());
    }

    /* A node that wakes from a pause may drop its clients. */
    private static Optional<String> obstacle(RigNode node, Set<String> ids) {
        try {
            return node.probe().obstacle(ids);
        } catch (IllegalStateException | CompletionException e) {
            return Optional.of(node + " does not answer: " + e.getMessage());
        }
    }

    private static Stream<String> unhealthyGroups(RigNode node) {
        return node.ask("cluster.replicas", Map.of()).objects("groups").stream()
                .filter(group -> !isHealthy(group))
                .map(group -> node + " has the replicas " + group.fields());
    }

    private static boolean isHealthy(Fields group) {
        return !group.text("leader", "").isEmpty()
                && group.items("nodes").size() == group.integer("size")
                && group.items("behind").isEmpty()
                && group.items("movingTo").isEmpty();
    }

    /** Waits until the nodes and the federated cluster reach each other. */
    public void awaitLink() throws InterruptedException {
        Await.until(
                () -> "the link to the federated cluster",
                () -> all().stream().allMatch(RigNode::isLinked));
    }

    /** Waits until nodes no longer have another in their views. */
    public void awaitExclusion(RigNode gone, List<RigNode> from) throws InterruptedException {
        Await.until(
                () -> "the exclusion of " + gone,
                () -> from.stream().noneMatch(node -> node.probe().members().contains(gone.id())));
    }

    /** Returns whether the server's readiness check says {@code UP}. */
    public boolean isReady(RigNode node) throws InterruptedException {
        return servers.isReady(node.spec);
    }

    /** Copies the servers' output to a folder that outlives the rig, and returns that folder. */
    public Path keepLogs(String name) throws IOException {
        Path folder = servers.fresh("failed-" + name);
        for (RigNode node : all()) {
            if (Files.exists(node.spec.log())) {
                Files.copy(node.spec.log(), folder.resolve(node.id() + ".log"));
            }
        }
        return folder;
    }

    @Override
    public void close() throws IOException {
        try (network;
                database) {
            kill(all());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
