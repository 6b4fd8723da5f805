package io.mpreg.faults.xa;

import io.mpreg.bench.Options;
import io.mpreg.bench.UsageException;
import io.mpreg.bench.Workload;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import io.mpreg.bench.server.DatabaseServer;
import io.mpreg.bench.server.Product;
import io.mpreg.bench.server.ServerSetup;
import io.mpreg.bench.server.Servers;
import io.mpreg.faults.rig.Rig;
import io.mpreg.faults.rig.RigNode;
import io.mpreg.faults.rig.RigPlan;
import io.mpreg.faults.transactions.Polling;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The check that kills servers between prepare and commit, while a message-driven bean receives,
 * writes a row to PostgreSQL and sends. Only the servers' own recovery ends the transactions. In
 * the end each input must have one row and one output, and nothing may be left prepared.
 */
public final class JmsKillWorkload implements Workload {

    private static final int DATABASE_PORT_OFFSET = 100;
    private static final int DEBUGGER_PORT_OFFSET = 200;

    private static final Duration TRAP_PAUSE = Duration.ofMillis(50);
    private static final Duration TRAP_LIMIT = Duration.ofMinutes(2);

    /** The stopped transactions keep their threads, and Liberty adds others only slowly. */
    private static final String LIBERTY_DROP_IN =
            """
            <server>
              <transaction heuristicRetryInterval="2s"/>
              <executor coreThreads="30"/>
            </server>
            """;

    private static final List<String> WILDFLY_RECOVERY =
            List.of(
                    "-DRecoveryEnvironmentBean.periodicRecoveryPeriod=2",
                    "-DRecoveryEnvironmentBean.recoveryBackoffPeriod=1",
                    "-DJTAEnvironmentBean.orphanSafetyInterval=2000");

    private final Path root;
    private final Map<RigNode, Integer> debuggerPorts = new HashMap<>();
    private final Map<String, Object> counts = new TreeMap<>();

    public JmsKillWorkload(Path root) {
        this.root = root;
    }

    @Override
    public void measure(Options options, Lines lines) throws Exception {
        int rounds = options.number("rounds", options.quick() ? 1 : 50);
        if (rounds < 1) {
            throw new UsageException("--set rounds takes 1 or more, not " + rounds);
        }
        RigPlan plan = RigPlan.of("jms-kill", options);
        Servers servers = new Servers(root);
        Path folder = servers.fresh("jms-kill");
        boolean wipes = options.number("wipe", 0) > 0;
        if (wipes && plan.replicas() < 2) {
            throw new UsageException("--set wipe needs three nodes, for the replicas");
        }
        List<String> names =
                wipes
                        ? List.of(InputQueues.REPLICATED)
                        : InputQueues.names(plan.nodes(), plan.replicas());
        Path war = ForwardingApplication.pack(folder, names);
        try (DatabaseServer server =
                        DatabaseServer.start(
                                "postgresql",
                                root,
                                Servers.freePort(plan.port() + DATABASE_PORT_OFFSET));
                Connection database = server.database().connect();
                Statement statement = database.createStatement();
                Rig rig =
                        new Rig(
                                root,
                                plan,
                                new ServerSetup(
                                                Optional.empty(),
                                                List.of(),
                                                ServerSetup.Profile.LEAN)
                                        .withJms(List.of(war))
                                        .withDefaultDatabase(server.database()))) {
            statement.execute("CREATE TABLE forwarded (run VARCHAR(100))");
            InputQueues queues = new InputQueues(rig, names);
            start(rig, queues, Files.writeString(folder.resolve("recovery.xml"), LIBERTY_DROP_IN));
            List<RigNode> victims = victims(rig, rounds);
            long begun = System.nanoTime();
            for (int i = 0; i < victims.size(); i++) {
                long start = System.nanoTime();
                RigNode victim = victims.get(i);
                PreparedWork prepared = kill(rig, victim, queues, database);
                if (wipes) {
                    rig.wipe(List.of(victim));
                }
                rig.makeWhole();
                lines.progress(
                        "kill %d of %d, %s: %d branches prepared in MPREG, %d in the database; %.1f s"
                                .formatted(
                                        i + 1,
                                        victims.size(),
                                        victim.spec().product().label(),
                                        prepared.mpreg().size(),
                                        prepared.database().size(),
                                        secondsSince(start)));
            }
            counts.put("secondsPerKill", Math.round(secondsSince(begun) / victims.size()));
            counts.put("on", plan.on());
            audit(rig, queues, database, lines);
        }
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }

    private void start(Rig rig, InputQueues queues, Path dropIn)
            throws IOException, InterruptedException {
        int port = rig.plan().port() + DEBUGGER_PORT_OFFSET;
        for (RigNode node : rig.nodes()) {
            port = Servers.freePort(port + 1);
            debuggerPorts.put(node, port);
            List<String> jvmOptions = new ArrayList<>(List.of(CommitTrap.jvmOption(port)));
            if (node.spec().product() == Product.LIBERTY) {
                new Servers(root).configure(node.spec(), dropIn);
            } else {
                jvmOptions.addAll(WILDFLY_RECOVERY);
            }
            rig.addJvmOptions(node, jvmOptions);
        }
        rig.makeWhole();
        queues.create();
        rig.makeWhole();
    }

    /** Returns the nodes to kill: each product in each round, and its nodes by turns. */
    private static List<RigNode> victims(Rig rig, int rounds) {
        Map<Product, List<RigNode>> products =
                rig.nodes().stream()
                        .collect(
                                Collectors.groupingBy(
                                        node -> node.spec().product(),
                                        TreeMap::new,
                                        Collectors.toList()));
        List<RigNode> victims = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            for (List<RigNode> nodes : products.values()) {
                victims.add(nodes.get(round % nodes.size()));
            }
        }
        return victims;
    }

    /** Kills a node once both resources confirm the places of its stopped transactions. */
    private PreparedWork kill(Rig rig, RigNode victim, InputQueues queues, Connection database)
            throws Exception {
        CommitTrap trap = new CommitTrap(Objects.requireNonNull(debuggerPorts.get(victim)));
        long end = System.nanoTime() + TRAP_LIMIT.toNanos();
        while (!queues.names().stream().allMatch(trap::isFull)) {
            if (System.nanoTime() - end > 0) {
                throw new IllegalStateException(
                        "%s has reached only %s, see %s"
                                .formatted(victim, trap.caught(), victim.spec().log()));
            }
            for (String queue : queues.names()) {
                if (!trap.isFull(queue) && queues.isDrained(victim, queue)) {
                    queues.send(victim, queue);
                }
            }
            trap.work(TRAP_PAUSE);
        }
        PreparedWork prepared = PreparedWork.read(victim, database);
        String product = victim.spec().product().label();
        for (CommitTrap.Caught caught : trap.caught()) {
            if (prepared.resources(caught.globalId()) != caught.point().prepared) {
                throw new IllegalStateException(
                        "%s of %s does not fit %s".formatted(caught, victim, prepared));
            }
            if (prepared.mpreg().contains(caught.globalId())) {
                count(
                        product
                                + (caught.queue().equals(InputQueues.REPLICATED)
                                        ? "Replicated"
                                        : "Ordinary")
                                + "Branches");
            }
        }
        rig.kill(victim);
        count(product + "Kills");
        return prepared;
    }

    private void count(String name) {
        counts.merge(name, 1, (old, one) -> (int) old + 1);
    }

    private void audit(Rig rig, InputQueues queues, Connection database, Lines lines)
            throws Exception {
        RigNode node = rig.nodes().get(0);
        lines.progress("waiting for the servers' recovery");
        boolean idle =
                Polling.reaches(
                        () ->
                                PreparedWork.read(node, database).isEmpty()
                                        && queues.unfinished() == 0
                                        && queues.parked() == 0);
        PreparedWork left = PreparedWork.read(node, database);
        Map<String, Long> faults =
                new OutputAudit(
                                queues.sent(),
                                OutputAudit.column(database, "SELECT run FROM forwarded"),
                                queues.outputs())
                        .faults();
        faults.put("branches_left", (long) left.mpreg().size());
        faults.put("holds_left", queues.held());
        faults.put("prepared_in_database", (long) left.database().size());
        faults.put("never_idle", idle ? 0L : 1L);
        counts.put("inputs", queues.sent().size());
        faults.forEach((metric, count) -> lines.result(metric, Series.of(count), counts));
        if (faults.values().stream().anyMatch(count -> count != 0)) {
            throw new IllegalStateException(
                    "not exactly once: %s; left is %s; see %s"
                            .formatted(faults, left, rig.keepLogs("jms-kill")));
        }
    }
}
