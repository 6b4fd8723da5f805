package io.mpreg.bench.server;

import io.mpreg.bench.Options;
import io.mpreg.bench.UsageException;
import io.mpreg.bench.server.Readiness.StartLog;
import io.mpreg.bench.server.deploy.Deployment;
import io.mpreg.bench.server.deploy.DeploymentLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** {@code it/run [start|stop]}. */
public final class ServerCommand {

    private static final int FIRST_PORT = 9080;
    private static final String DEPLOY = "--deploy";
    private static final String SESSIONS = "--sessions";
    private static final String WITNESS = "--witness";
    private static final String CONFIGURE = "--configure";

    private ServerCommand() {}

    public static void main(String[] args) throws InterruptedException {
        System.exit(run(Path.of(args[0]), List.of(args).subList(1, args.length)));
    }

    private static int run(Path root, List<String> args) throws InterruptedException {
        try {
            Options options =
                    Options.parse(
                            args,
                            Set.of("--on", "--nodes", "--clusters", DEPLOY, CONFIGURE),
                            Set.of("--secure", SESSIONS, WITNESS));
            Servers servers = new Servers(root);
            switch (String.join(" ", options.words())) {
                case "", "start" -> start(servers, options, deployments(args));
                case "stop" -> stop(servers, options);
                default -> throw new UsageException("either start or stop is needed");
            }
            return 0;
        } catch (UsageException e) {
            System.err.println("it/run: " + e.getMessage());
            System.err.println("usage: see it/run --help");
            return 2;
        } catch (IOException e) {
            System.err.println("it/run: " + e.getMessage());
            return 1;
        }
    }

    /** Returns each {@code --deploy} of a valid command line, with the options that follow it. */
    private static List<Deployment> deployments(List<String> args) {
        List<Path> files = new ArrayList<>();
        List<Map.Entry<Integer, String>> options = new ArrayList<>();
        for (int i = 0; i + 1 < args.size(); i++) {
            if (args.get(i).equals(DEPLOY)) {
                files.add(Path.of(args.get(++i)));
            } else if (args.get(i).equals(CONFIGURE)) {
                if (files.isEmpty()) {
                    throw new UsageException(
                            CONFIGURE + " must follow the " + DEPLOY + " that it is for");
                }
                options.add(Map.entry(files.size() - 1, args.get(++i)));
            }
        }
        List<Deployment> all = new ArrayList<>(Deployment.of(files));
        options.forEach(
                option ->
                        all.set(option.getKey(), all.get(option.getKey()).with(option.getValue())));
        return all;
    }

    private static void stop(Servers servers, Options options)
            throws IOException, InterruptedException {
        if (options.value(DEPLOY).or(() -> options.value(CONFIGURE)).isPresent()) {
            throw new UsageException(
                    DEPLOY + " and " + CONFIGURE + " belong to start; stop ends whole servers");
        }
        System.err.println("stopped " + servers.stopAll() + " server(s)");
    }

    private static void start(Servers servers, Options options, List<Deployment> archives)
            throws IOException, InterruptedException {
        boolean samples = archives.isEmpty();
        List<String> clusters = clusters(options.value("--clusters").orElse("a"));
        int nodes = nodes(options.value("--nodes").orElse("1"));
        boolean witness = options.flags().contains(WITNESS);
        if (witness && (nodes != 2 || clusters.size() > 1)) {
            throw new UsageException(WITNESS + " is for one cluster with --nodes 2");
        }
        Map<String, String> settings = new LinkedHashMap<>(options.settings());
        String data = settings.remove("data");
        int wanted = options.number("port", FIRST_PORT);
        settings.remove("port");
        for (String key : settings.keySet()) {
            if (!key.startsWith("mpreg.")) {
                throw new UsageException(
                        "--set takes data, port and keys that begin with 'mpreg.', not '"
                                + key
                                + "'");
            }
        }
        if (options.flags().contains("--secure")) {
            settings.put(NodeSpec.SECURED, "true");
        }
        String on = options.value("--on").orElse("liberty");
        boolean sessions = options.flags().contains(SESSIONS);
        if (sessions && ClusterSpecs.product(on, 1) != Product.LIBERTY) {
            throw new UsageException(SESSIONS + " is for Open Liberty only; leave out --on " + on);
        }
        Set<Application> applications =
                samples ? Set.of(Application.MPREG, Application.SAMPLE) : Set.of(Application.MPREG);
        boolean federated = clusters.size() > 1;
        Map<String, Integer> sizes = new LinkedHashMap<>();
        clusters.forEach(cluster -> sizes.put(cluster, nodes));
        List<NodeSpec> members =
                federated
                        ? FederationSpecs.chain(
                                servers, sizes, on, wanted, withQuakeRules(settings), applications)
                        : ClusterSpecs.of(servers, "n", on, nodes, wanted, settings, applications);
        List<NodeSpec> specs = new ArrayList<>();
        for (NodeSpec member : members) {
            Path own =
                    data == null
                            ? member.data()
                            : Path.of(data, members.size() == 1 ? "" : member.node())
                                    .toAbsolutePath();
            specs.add(
                    new NodeSpec(
                            member.product(),
                            member.node(),
                            federated ? member.cluster() : clusters.get(0),
                            member.port(),
                            member.folder(),
                            own,
                            members.size() == 1 ? settings : member.settings(),
                            samples && specs.isEmpty()
                                    ? Set.of(
                                            Application.MPREG,
                                            Application.SAMPLE,
                                            Application.ORDERS)
                                    : member.applications()));
        }
        Function<NodeSpec, ServerSetup> setups =
                spec ->
                        samples
                                ? ServerSetup.standard(spec).withSessions(sessions)
                                : new ServerSetup(
                                        Optional.empty(),
                                        List.of(),
                                        ServerSetup.Profile.STANDARD,
                                        Optional.of(archives),
                                        Optional.of(Database.embeddedDefault(spec)),
                                        sessions);
        List<RunningNode> running =
                witness
                        ? servers.startPair(
                                specs,
                                setups,
                                (data == null ? servers.fresh("witness") : Path.of(data, "witness"))
                                        .toAbsolutePath())
                        : servers.startClusters(specs, setups);
        if (federated && !FederationSpecs.awaitPaths(specs)) {
            System.err.println(
                    "not all clusters reach each other; federation.status has the reasons");
        }
        for (RunningNode node : running) {
            System.out.println(node.line());
            if (samples) {
                System.err.println("the earthquake desk: " + node.spec().http() + "/desk/");
            } else {
                printApplications(node.spec());
            }
        }
        if (samples) {
            System.err.println("the order desk: " + specs.get(0).http() + "/orders/");
        }
        System.err.println("the console: " + specs.get(0).http() + "/mpreg/");
        System.err.println("stop with: it/run stop");
    }

    private static void printApplications(NodeSpec spec) throws IOException {
        String output = new StartLog(spec.node(), spec.log(), 0, 0).read();
        for (String root : new DeploymentLog(output).contextRoots()) {
            System.err.println("deployed: " + spec.http() + root.replace(" ", "%20"));
        }
    }

    private static int nodes(String text) {
        if (!text.matches("[1-9][0-9]?")) {
            throw new UsageException("--nodes takes a number from 1 to 99, not '" + text + "'");
        }
        return Integer.parseInt(text);
    }

    private static List<String> clusters(String text) {
        List<String> names = Options.items(text);
        if (Set.copyOf(names).size() < names.size()
                || !names.stream().allMatch(name -> name.matches("[\\w-]{1,60}"))) {
            throw new UsageException(
                    "--clusters takes different names of letters, digits, '_' and '-', not '"
                            + text
                            + "'");
        }
        return names;
    }

    private static Map<String, String> withQuakeRules(Map<String, String> settings) {
        Map<String, String> all = new LinkedHashMap<>(settings);
        for (String strength : List.of("strong", "major", "great")) {
            all.putIfAbsent(
                    FederationSpecs.RULE + strength, "quake.*." + strength + " kinds=pubsub");
        }
        return all;
    }
}
