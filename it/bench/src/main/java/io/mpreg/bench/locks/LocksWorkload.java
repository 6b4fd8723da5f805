package io.mpreg.bench.locks;

import io.mpreg.api.lock.FencedLock;
import io.mpreg.bench.Options;
import io.mpreg.bench.UsageException;
import io.mpreg.bench.Workload;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.server.Application;
import io.mpreg.bench.server.ClusterSpecs;
import io.mpreg.bench.server.RunningNode;
import io.mpreg.bench.server.Servers;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.client.RemoteOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Locks and counters on three nodes beside those of Hazelcast, and the lateness of schedules. */
public final class LocksWorkload implements Workload {
    private static final int PORT = 9440;
    private static final Duration WAIT = Duration.ofSeconds(20);

    private final Path root;

    public LocksWorkload(Path root) {
        this.root = root;
    }

    @Override
    public void measure(Options options, Lines lines) throws Exception {
        List<String> parts = options.choices("parts", "locks", "schedules");
        String on = options.settings().getOrDefault("on", "liberty");
        int rounds = positive("rounds", options.number("rounds", options.quick() ? 2 : 5));
        int callers = positive("callers", options.number("callers", 64));
        int schedules =
                positive("schedules", options.number("schedules", options.quick() ? 500 : 10_000));
        int period = positive("period", options.number("period", options.quick() ? 2 : 20));
        if (ScheduleLateness.MINUTE % period != 0) {
            throw new UsageException(
                    "--set period takes seconds that divide a minute, not " + period);
        }
        Map<String, String> configuration = new HashMap<>(options.settings());
        configuration.keySet().removeIf(key -> !key.startsWith("mpreg."));
        Servers servers = new Servers(root);
        List<RunningNode> nodes =
                servers.startCluster(
                        ClusterSpecs.of(
                                servers,
                                "locks",
                                on,
                                LockSubject.NODES,
                                options.number("port", PORT),
                                configuration,
                                Set.of(Application.MPREG)));
        List<RemoteMpregClient> clients = new ArrayList<>();
        try {
            for (RunningNode node : nodes) {
                clients.add(MpregClients.connect(RemoteOptions.to(node.spec().webSocket())));
            }
            if (parts.contains("locks")) {
                compare(subject(clients, on), callers, rounds, options, lines);
            }
            if (parts.contains("schedules")) {
                ScheduleLateness lateness = new ScheduleLateness(clients, schedules, period);
                lateness.measure("spread", period, rounds, Map.of("on", on), lines);
                lateness.measure("together", 1, rounds, Map.of("on", on), lines);
            }
        } finally {
            clients.forEach(RemoteMpregClient::close);
            for (RunningNode node : nodes) {
                servers.stop(node);
            }
        }
    }

    private static int positive(String setting, int value) {
        if (value < 1) {
            throw new UsageException("--set " + setting + " takes 1 or more, not " + value);
        }
        return value;
    }

    private static LockSubject subject(List<RemoteMpregClient> clients, String on) {
        return new LockSubject(
                "mpreg",
                (client, name, action) -> {
                    try (FencedLock unused = clients.get(client).locks().acquire(name, WAIT)) {
                        action.run();
                    }
                },
                Optional.of(client -> clients.get(client).counters().addAsync("bench", 1)),
                Map.of("on", on, "durability", "forced to the disks of a majority"));
    }

    private void compare(LockSubject own, int callers, int rounds, Options options, Lines lines)
            throws Exception {
        boolean wanted = options.measures("hazelcast");
        Optional<LockPeer> peer = wanted ? LockPeer.hazelcast(root) : Optional.empty();
        if (wanted && peer.isEmpty()) {
            lines.skipped("hazelcast", "Maven cannot fetch it");
        }
        try (LockPeer unused = peer.orElse(null)) {
            List<LockSubject> subjects = new ArrayList<>(List.of(own));
            if (peer.isPresent()) {
                lines.progress("starting three members of Hazelcast");
                subjects.addAll(peer.get().start());
            }
            try (LockRounds turns = new LockRounds(subjects, callers)) {
                lines.progress("warming up");
                turns.warmUp(options.seconds("warm-up", options.quick() ? 2 : 60));
                for (int round = 1; round <= rounds; round++) {
                    lines.progress("round " + round + " of " + rounds);
                    turns.round(options.seconds("seconds", options.quick() ? 0.3 : 3));
                }
                turns.print(lines);
            }
        }
    }
}
