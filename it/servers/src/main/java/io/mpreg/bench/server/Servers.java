package io.mpreg.bench.server;

import io.mpreg.bench.Await;
import io.mpreg.bench.server.Readiness.StartLog;
import io.mpreg.bench.server.deploy.ConnectorJar;
import io.mpreg.bench.server.deploy.Deployment;
import io.mpreg.bench.server.deploy.Tool;
import io.mpreg.bench.server.tls.LoopbackTls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/** Starts servers and remembers them by their process ids, until they are stopped. */
public final class Servers {

    private static final Duration START_LIMIT = Duration.ofMinutes(3);

    private static final long POLL_MS = 200;

    private static final int CLUSTERS_AT_ONCE = 3;

    private final BuildTree tree;
    private final Map<String, String> environment;
    private final Map<Long, Integer> redeployments = new HashMap<>();

    public Servers(Path root) {
        this(root, Map.of());
    }

    /** Creates servers whose processes get further environment variables. */
    public Servers(Path root, Map<String, String> environment) {
        this.environment = environment;
        this.tree = new BuildTree(root);
    }

    /** The folder in which a node of that name lives. */
    public Path folder(String node) {
        return tree.servers().resolve(node);
    }

    /** Returns the folder of a node, emptied. */
    public Path fresh(String node) throws IOException {
        Path folder = folder(node);
        Folders.remove(folder);
        return Files.createDirectories(folder);
    }

    /** Starts a server and waits until it is ready. */
    public RunningNode start(NodeSpec spec) throws IOException, InterruptedException {
        install(spec, ServerSetup.standard(spec));
        return run(spec, List.of());
    }

    /**
     * Starts servers side by side, and waits until they are current members of one cluster. If that
     * fails, stops them again.
     */
    public List<RunningNode> startCluster(List<NodeSpec> specs)
            throws IOException, InterruptedException {
        return startCluster(specs, ServerSetup::standard);
    }

    /**
     * Starts two servers that have a database as their witness, and waits until either could take
     * over.
     */
    public List<RunningNode> startPair(List<NodeSpec> specs, Database witness)
            throws IOException, InterruptedException {
        return startPair(specs, ServerSetup::standard, witness);
    }

    /** Starts a pair with a database of its own, which {@link #stopAll} stops after the servers. */
    List<RunningNode> startPair(
            List<NodeSpec> specs, Function<NodeSpec, ServerSetup> setups, Path databaseFolder)
            throws IOException, InterruptedException {
        DatabaseProcess witness = DatabaseProcess.start(databaseFolder);
        remember(witness.process());
        System.err.println("the witness: " + witness.database().url());
        List<RunningNode> nodes;
        try {
            nodes = startPair(specs, setups, witness.database());
        } catch (IOException | InterruptedException | RuntimeException e) {
            RunningNode.stop(witness.process());
            throw e;
        } finally {
            forget(witness.process().pid());
        }
        remember(witness.process());
        return nodes;
    }

    private List<RunningNode> startPair(
            List<NodeSpec> specs, Function<NodeSpec, ServerSetup> setups, Database witness)
            throws IOException, InterruptedException {
        List<NodeSpec> keyed =
                specs.stream()
                        .map(
                                spec ->
                                        ClusterSpecs.with(
                                                spec,
                                                Map.of(
                                                        NodeSpec.WITNESS,
                                                        spec.settings()
                                                                .getOrDefault(
                                                                        NodeSpec.WITNESS,
                                                                        Database.JNDI_NAME))))
                        .toList();
        List<RunningNode> nodes =
                startCluster(keyed, spec -> setups.apply(spec).withDatabase(witness));
        try (NodeProbe probe = new NodeProbe(keyed.get(0))) {
            Await.cleared(probe::pairObstacle);
            return nodes;
        } catch (RuntimeException e) {
            discard(nodes);
            throw new IOException(e.getMessage(), e);
        }
    }

    private List<RunningNode> startCluster(
            List<NodeSpec> specs, Function<NodeSpec, ServerSetup> setups)
            throws IOException, InterruptedException {
        for (NodeSpec spec : specs) {
            System.err.println(
                    "starting " + spec.product().label() + " at " + spec.http() + " ...");
            install(spec, setups.apply(spec));
        }
        List<RunningNode> nodes = run(specs, spec -> List.of());
        try {
            if (specs.size() > 1) {
                NodeProbe.awaitCluster(specs);
            }
            return nodes;
        } catch (IOException | RuntimeException e) {
            for (RunningNode node : nodes) {
                stop(node);
            }
            throw e;
        }
    }

    /** Starts the servers of several clusters side by side. If one fails, stops them all again. */
    public List<RunningNode> startClusters(List<NodeSpec> specs)
            throws IOException, InterruptedException {
        return startClusters(specs, ServerSetup::standard);
    }

    List<RunningNode> startClusters(List<NodeSpec> specs, Function<NodeSpec, ServerSetup> setups)
            throws IOException, InterruptedException {
        ExecutorService threads = Executors.newFixedThreadPool(CLUSTERS_AT_ONCE);
        List<Future<List<RunningNode>>> starts = new ArrayList<>();
        for (String cluster : specs.stream().map(NodeSpec::cluster).distinct().toList()) {
            List<NodeSpec> members =
                    specs.stream().filter(spec -> spec.cluster().equals(cluster)).toList();
            starts.add(threads.submit(() -> startCluster(members, setups)));
        }
        threads.shutdown();
        List<RunningNode> nodes = new ArrayList<>();
        Throwable failure = null;
        for (Future<List<RunningNode>> start : starts) {
            try {
                nodes.addAll(start.get());
            } catch (ExecutionException e) {
                failure = e.getCause();
            }
        }
        if (failure != null) {
            for (RunningNode node : nodes) {
                stop(node);
            }
            throw new IOException(failure.getMessage(), failure);
        }
        return nodes;
    }

    /** Lays out a server in a fresh folder. */
    public void install(NodeSpec spec, ServerSetup setup) throws IOException {
        Folders.remove(spec.folder());
        Files.createDirectories(spec.folder());
        Files.createDirectories(spec.data());
        Launcher.of(spec.product(), tree).install(spec, setup);
        if (!spec.has(Application.MPREG)) {
            Files.delete(Launcher.of(spec.product(), tree).applications(spec).resolve("mpreg.ear"));
        }
        if (spec.hasLoopbackTls()) {
            configure(
                    spec,
                    new LoopbackTls(tree.servers())
                            .configuration(spec.product() == Product.LIBERTY, spec.folder()));
        }
        if (setup.jms().isPresent()) {
            installJms(spec, setup.jms().get());
        }
    }

    /** Takes the steps of the manual, with the shipped files and the command line. */
    private void installJms(NodeSpec spec, List<Deployment> applications) throws IOException {
        Launcher launcher = Launcher.of(spec.product(), tree);
        Path written = Files.createDirectories(spec.folder().resolve("jms"));
        Path log = spec.folder().resolve("jms-configure.out");
        for (Deployment application : applications) {
            Path archive = launcher.applications(spec).resolve(application.fileName());
            Files.copy(application.file(), archive);
            if (application.hasChannels()) {
                ConnectorJar.add(tree.connector(), archive);
            }
            List<String> command =
                    new ArrayList<>(List.of(tree.commandLine().toString(), "jms", "configure"));
            command.addAll(
                    List.of(
                            archive.toString(),
                            "--server",
                            spec.product().label(),
                            "--out",
                            written.toString()));
            command.addAll(application.options());
            try {
                Tool.run(
                        "mpreg jms configure " + application.file(),
                        new ProcessBuilder(command),
                        log);
            } catch (IOException e) {
                throw new IOException(
                        e.getMessage()
                                + "\nit/run passes on options such as: --deploy APP.war --configure --queue=JNDI",
                        e);
            }
            Files.readAllLines(log).stream()
                    .filter(line -> line.startsWith("Note: "))
                    .forEach(System.err::println);
        }
        launcher.installJms(spec, applications, written);
    }

    /**
     * Adds configuration to an installed server that does not run.
     *
     * @param file a drop-in of Open Liberty, or a script for WildFly's embedded server
     */
    public void configure(NodeSpec spec, Path file) throws IOException {
        Launcher.of(spec.product(), tree).configure(spec, file);
    }

    /** Returns how many archives a start waits for: all of a server with the resource adapter. */
    private long awaitedArchives(NodeSpec spec) throws IOException {
        Launcher launcher = Launcher.of(spec.product(), tree);
        if (!Files.exists(launcher.adapter(spec))) {
            return 0;
        }
        try (Stream<Path> files = Files.list(launcher.applications(spec))) {
            return files.filter(file -> file.toString().matches(".*\\.[we]ar")).count();
        }
    }

    /** Returns the build of this project. */
    public Build build() {
        return new Build(tree.ear(), tree.api());
    }

    /** Replaces MPREG in an installed server that does not run. */
    public void deploy(NodeSpec spec, Build build) throws IOException {
        Launcher.of(spec.product(), tree).deploy(spec, build);
    }

    /** Replaces a web application in one step. A running server redeploys it within seconds. */
    public void replaceApplication(NodeSpec spec, Path war) throws IOException {
        Path copy = spec.folder().resolve(war.getFileName());
        Folders.replace(war, copy);
        Path folder = Launcher.of(spec.product(), tree).applications(spec);
        Files.move(copy, folder.resolve(war.getFileName()), StandardCopyOption.ATOMIC_MOVE);
    }

    /** Empties the data folder of a server that does not run. */
    public void wipe(NodeSpec spec) throws IOException {
        Folders.remove(spec.data());
        Files.createDirectories(spec.data());
    }

    /** Returns the archive of an application server's classes, which may not exist yet. */
    public Path archive(Product product) throws IOException {
        return QuickStart.archive(tree, product);
    }

    /** Returns whether the server's readiness check says {@code UP}. */
    public boolean isReady(NodeSpec spec) throws InterruptedException {
        return new Readiness().status(Launcher.of(spec.product(), tree).readiness(spec)) == 200;
    }

    /** Starts an installed server, which may have run before, and waits until it answers. */
    public RunningNode run(NodeSpec spec, List<String> jvmOptions)
            throws IOException, InterruptedException {
        return run(List.of(spec), any -> jvmOptions).get(0);
    }

    /**
     * Starts installed servers, and waits until all answer. None is awaited before all are started,
     * because the applications of a fresh member wait for a majority of its cluster. If one fails,
     * stops them all again.
     */
    public List<RunningNode> run(List<NodeSpec> specs, Function<NodeSpec, List<String>> jvmOptions)
            throws IOException, InterruptedException {
        List<Process> processes = new ArrayList<>();
        List<StartLog> logs = new ArrayList<>();
        try {
            for (NodeSpec spec : specs) {
                List<String> options =
                        new ArrayList<>(
                                QuickStart.complete(tree, spec.product(), jvmOptions.apply(spec)));
                if (spec.hasLoopbackTls()) {
                    options.addAll(new LoopbackTls(tree.servers()).jvmOptions());
                }
                logs.add(StartLog.fromNow(spec, awaitedArchives(spec)));
                Process process =
                        Launcher.of(spec.product(), tree).launch(spec, options, environment);
                processes.add(process);
                remember(process.toHandle());
            }
            Readiness readiness = new Readiness();
            for (int i = 0; i < specs.size(); i++) {
                readiness.await(specs.get(i), processes.get(i).toHandle(), logs, START_LIMIT);
            }
        } catch (IOException | InterruptedException | RuntimeException e) {
            for (Process process : processes) {
                RunningNode.stop(server(process));
                RunningNode.stop(process.toHandle());
                forget(process.pid());
            }
            throw e;
        }
        List<RunningNode> nodes = new ArrayList<>();
        for (Process process : processes) {
            // A script that stays in between does not pass on the signal that stops a server.
            ProcessHandle server = server(process);
            if (server.pid() != process.pid()) {
                remember(server);
                forget(process.pid());
            }
            nodes.add(new RunningNode(specs.get(nodes.size()), server.pid()));
        }
        return nodes;
    }

    private static ProcessHandle server(Process script) {
        return script.descendants()
                .filter(p -> p.info().command().orElse("").endsWith("/java"))
                .findFirst()
                .orElse(script.toHandle());
    }

    /** Deploys the EAR once more on a running server, and waits until the node answers again. */
    public void redeploy(RunningNode node) throws IOException, InterruptedException {
        redeploy(node, "mpreg.ear");
    }

    /** Deploys an installed archive once more, and waits until the server is ready again. */
    public void redeploy(RunningNode node, String fileName)
            throws IOException, InterruptedException {
        Launcher launcher = Launcher.of(node.spec().product(), tree);
        int times = redeployments.merge(node.pid(), 1, Integer::sum);
        StartLog log = StartLog.fromNow(node.spec(), 0);
        launcher.redeploy(node.spec(), fileName);
        long end = System.nanoTime() + START_LIMIT.toNanos();
        while (!launcher.redeployed(node.spec(), times)) {
            log.check();
            if (System.nanoTime() > end) {
                throw new IOException(
                        "the server has not taken up the redeployment, see "
                                + node.spec().folder());
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
        }
        new Readiness()
                .await(
                        node.spec(),
                        ProcessHandle.of(node.pid()).orElseThrow(),
                        List.of(log),
                        START_LIMIT);
    }

    /**
     * Stops a server that this started. A quick run kills it; {@link RunningNode#stop} is always
     * orderly.
     */
    public void stop(RunningNode node) throws IOException, InterruptedException {
        if (QuickStart.isEnabled()) {
            kill(node);
        }
        node.stop();
        forget(node.pid());
    }

    /**
     * Kills a server that this started, as a loss of its machine would; it still counts as started.
     */
    public void kill(RunningNode node) {
        ProcessHandle.of(node.pid()).ifPresent(ProcessHandle::destroyForcibly);
    }

    /** Kills servers whose data is of no further use, and waits for their end. */
    public void discard(List<RunningNode> nodes) throws IOException {
        nodes.forEach(this::kill);
        try {
            for (RunningNode node : nodes) {
                stop(node);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while the servers stop", e);
        }
    }

    /** Stops everything that was started and not stopped, and returns how many there were. */
    public int stopAll() throws IOException, InterruptedException {
        int stopped = 0;
        for (String line : remembered()) {
            Optional<ProcessHandle> running = running(line);
            if (running.isPresent()) {
                RunningNode.stop(running.get());
                stopped++;
            }
        }
        Files.deleteIfExists(record());
        return stopped;
    }

    /** A free port, beginning the search at a wanted one. */
    public static int freePort(int wanted) throws IOException {
        for (int port = wanted; port < wanted + 100; port++) {
            try (ServerSocket probe = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                return probe.getLocalPort();
            } catch (java.net.BindException e) {
                // The port is taken; try the next one.
            }
        }
        throw new IOException("no free port from " + wanted + " to " + (wanted + 99));
    }

    private Path record() {
        return tree.servers().resolve("pids");
    }

    private List<String> remembered() throws IOException {
        return Files.exists(record())
                ? new ArrayList<>(Files.readAllLines(record()))
                : new ArrayList<>();
    }

    private synchronized void remember(ProcessHandle process) throws IOException {
        List<String> lines = remembered();
        lines.add(process.pid() + " " + startOf(process));
        Files.createDirectories(record().getParent());
        Files.write(record(), lines);
    }

    private synchronized void forget(long pid) throws IOException {
        List<String> lines = remembered();
        lines.removeIf(line -> line.startsWith(pid + " "));
        Files.write(record(), lines);
    }

    /*
     * Process ids are reused, so the start time has to match as well.
     */
    private static Optional<ProcessHandle> running(String line) {
        String[] parts = line.split(" ", 2);
        return ProcessHandle.of(Long.parseLong(parts[0]))
                .filter(process -> parts.length == 2 && startOf(process).equals(parts[1]));
    }

    private static String startOf(ProcessHandle process) {
        return process.info().startInstant().map(Instant::toString).orElse("");
    }
}
